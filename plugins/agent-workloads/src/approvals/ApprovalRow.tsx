import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import Checkbox from '@material-ui/core/Checkbox';
import { makeStyles } from '@material-ui/core/styles';
import { getActionTotals } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RowFacts } from '../list/RowFacts';
import { Muted } from '../shared/components/Muted';
import { TimeLeft } from '../shared/components/Times';
import { toHeadline } from '../shared/format/headline';
import { toneColor } from '../shared/theme/toneColors';
import { ApprovableDetails } from './ApprovableDetails';
import { formatTotal } from './formatTotal';
import { useLinks } from '../shared/hooks/useLinks';
import { type ChosenGate, getReasonToOpenGate } from './approvable';
import { formatGateLabel } from '../gate/gates';
import { OutsideLauncher } from '../list/formatLauncher';
import { GateChip } from '../list/GateChip';
import { ListRowFrame } from '../list/ListRow';
import { RowLines } from '../list/RowLines';
import { formatPipeline, getRunTitle } from '../list/runTitle';
import { TitleLink } from '../shared/components/TitleLink';
import { getDraftKey, parseDraft } from '../gate/decision/draftStorage';
import { getStoredItem } from '../shared/browserStorage';
import { useUserEntityRef } from '../shared/hooks/usePeople';
import { useText } from '../shared/hooks/useText';
import type { InboxRow } from './inboxRows';
import { NewerRunsNote } from './NewerRunsNote';
import { PreviousAttemptsLine } from './PreviousAttemptsLine';
import { ValueFacts } from '../list/ValueFacts';

const useStyles = makeStyles(theme => ({
  box: { padding: 0, marginRight: theme.spacing(1.5) },
  warning: { color: toneColor(theme, 'waiting') },
  danger: { color: toneColor(theme, 'failed'), fontWeight: 600 },
}));

/** What a gate waits for, with enough facts for a simple decision. */
export const ApprovalRow = (props: {
  row: InboxRow;
  /** Only if another row has the same title. */
  id?: string;
  isChosen: boolean;
  /** Undefined if the user can't decide here. */
  onChoose?(gate: ChosenGate | undefined): void;
}) => {
  const { row, isChosen, onChoose } = props;
  const { workload, waiting, dossier, files, problem, values } = row;
  const t = useText();
  const classes = useStyles();

  const links = useLinks();
  const isConnected = workload.connection !== undefined;
  const me = useUserEntityRef();
  // Somebody who excluded an action on the gate's page must not approve it here.
  const hasDraft =
    me &&
    dossier &&
    parseDraft(getStoredItem(getDraftKey(me, workload, dossier.gate))) !==
      undefined;
  const reason = dossier
    ? (getReasonToOpenGate(dossier, files) ?? (hasDraft ? 'draft' : undefined))
    : 'details';
  const to = links.gate(workload, waiting);
  const actions = dossier?.actions.flatMap(({ runs }) => runs ?? []);
  const isApprovable = Boolean(onChoose && me && !reason);
  const isSelectable =
    isApprovable || (isConnected && dossier?.gate.viewer.mayDecide);
  const totals = dossier && getActionTotals(dossier);
  const destructive = totals?.destructive ?? 0;
  const warning =
    onChoose &&
    reason &&
    !(destructive && reason === 'destructive') &&
    (problem
      ? t('approvals.unread', { problem })
      : t(`approvals.needsPage.${reason}`));
  const isPlain = isConnected || (dossier && !dossier.gate.proposalDigest);
  const count = isPlain ? undefined : (totals?.actions ?? waiting.actions);
  // A change is always one action, so only its summary says how large it is.
  const size =
    workload.target && dossier?.summary ? (
      <bdi>{toHeadline(dossier.summary)}</bdi>
    ) : (
      count !== undefined && t('approvals.actions', { count })
    );
  const isNamed = waiting.title || workload.gates.length > 1 || isConnected;
  const gateLabel = dossier?.context?.suspend?.isRetry
    ? t('gate.start.retryLabel')
    : isNamed && formatGateLabel(t, waiting);
  const id = [workload.target, props.id, gateLabel].filter(Boolean).join(', ');
  const title = getRunTitle(workload);
  const label = toHeadline(title) + (id && ` (${id})`);
  const facts = [
    me && dossier?.gate.claimedBy === me && (
      <strong>{t('approvals.yours')}</strong>
    ),
    workload.requester && (
      <EntityDisplayName
        entityRef={workload.requester}
        hideIcon
        disableTooltip
      />
    ),
    workload.external && <OutsideLauncher run={workload} />,
    formatPipeline(workload),
    gateLabel,
    props.id,
    size,
    totals && formatTotal(t, totals),
    Boolean(totals?.failedChecks) && (
      <span className={classes.danger}>{t('gate.checkFailed')}</span>
    ),
    dossier?.gate.nobodyLeft && (
      <span className={classes.danger}>{t('gate.nobodyLeft')}</span>
    ),
    destructive > 0 && (
      <span className={classes.danger}>
        {t('approvals.destructive', { number: String(destructive) })}
      </span>
    ),
  ];
  const warningText = warning && (
    <span className={classes.warning}>{warning}</span>
  );
  const newerRuns = dossier?.context?.newerRuns ?? [];
  const newerNote = newerRuns.length > 0 && <NewerRunsNote runs={newerRuns} />;
  return (
    <ListRowFrame
      start={
        onChoose && (
          <Checkbox
            color="primary"
            className={classes.box}
            checked={isChosen}
            disabled={!isSelectable}
            // Hidden instead of removed, so that the titles stay aligned.
            style={{ visibility: isSelectable ? undefined : 'hidden' }}
            inputProps={{ 'aria-label': t('control.choose', { name: label }) }}
            onChange={(_, is) =>
              onChoose(
                is && dossier && actions
                  ? {
                      label,
                      workload,
                      gate: dossier.gate,
                      actions,
                      values,
                      isApprovable,
                    }
                  : undefined,
              )
            }
          />
        )
      }
      end={
        onChoose ? (
          <Muted>
            <TimeLeft deadline={waiting.deadline} openedAt={waiting.openedAt} />
          </Muted>
        ) : (
          <GateChip gate={waiting} to={to} />
        )
      }
    >
      {values.size > 0 ? (
        <>
          <RowLines
            title={title}
            to={to}
            facts={
              <RowFacts as="span" target={workload.target} items={facts} />
            }
            details={<ValueFacts values={values} />}
            note={newerNote}
          />
          {/* Every gate with values must be opened, so that is no news. */}
          {(problem || reason !== 'details') && <div>{warningText}</div>}
        </>
      ) : (
        // These facts may be all that an approver reads, so they are never cut off.
        <>
          <TitleLink title={title} to={to} />
          <RowFacts
            target={workload.target}
            items={[...facts, warningText, newerNote]}
          />
        </>
      )}
      <PreviousAttemptsLine row={row} />
      {isApprovable && dossier && actions && (
        <ApprovableDetails dossier={dossier} actions={actions} />
      )}
    </ListRowFrame>
  );
};
