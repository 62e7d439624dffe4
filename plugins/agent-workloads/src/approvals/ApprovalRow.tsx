import { Fragment, useRef } from 'react';
import Checkbox from '@material-ui/core/Checkbox';
import { makeStyles } from '@material-ui/core/styles';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { PAPER } from '../files/ArtifactImage';
import { useThumbnail, useWaitingFiles, useWaitingGate } from './useGates';
import { useInView } from '../shared/hooks/useInView';
import { useLinks } from '../shared/hooks/useLinks';
import { type Approvable, fitsRow, needsPage } from './approvable';
import { Clipped } from '../shared/components/Clipped';
import { EntityLink } from '../shared/components/EntityLink';
import { GateChip, type WaitingGate } from '../list/GateChip';
import { ListRow, useListStyles } from '../list/ListRow';
import { TargetName } from '../list/TargetName';
import { draftName, readDraft } from '../gate/decision/keptDrafts';
import { formatActions } from './formatActions';
import { formatReasons } from './formatReasons';
import { formatValue } from './formatValue';
import { keptText } from '../shared/keptTexts';
import { useMe } from '../shared/hooks/usePeople';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  box: { padding: theme.spacing(0.25) },
  // Reserves its line, so that the row doesn't grow when the details load.
  facts: { minHeight: '1.5em' },
  end: {
    display: 'flex',
    alignItems: 'flex-end',
    gap: theme.spacing(0.5),
    [theme.breakpoints.up('sm')]: { flexDirection: 'column' },
  },
  picture: {
    width: 72,
    height: 36,
    objectFit: 'cover',
    objectPosition: 'top',
    borderRadius: theme.shape.borderRadius,
  },
}));

/** What a gate waits for, with enough facts for a simple decision. Loads them when the row is in view. */
export const ApprovalRow = (props: {
  workload: WorkloadSummary;
  waiting: WaitingGate;
  isChosen: boolean;
  /** Undefined if the user can't decide here. */
  onChoose?(gate: Approvable | undefined): void;
}) => {
  const { workload, waiting, isChosen, onChoose } = props;
  const t = useText();
  const classes = useStyles();
  const { quiet } = useListStyles();
  const links = useLinks();
  const row = useRef<HTMLLIElement>(null);
  const seen = useInView(row);
  const dossier = useWaitingGate(workload, waiting, seen);
  const files = useWaitingFiles(workload, waiting, seen);
  const picture = useThumbnail(workload, files.data);
  const me = useMe();
  // Somebody who excluded an action on the gate's page must not approve it here.
  const hasDraft =
    me &&
    dossier &&
    readDraft(keptText(draftName(me, workload, dossier.gate))) !== undefined;
  const isLoaded = dossier && (files.data || files.error);
  const reason = isLoaded
    ? needsPage(dossier, files.data) ?? (hasDraft ? 'draft' : undefined)
    : undefined;
  const to = links.gate(workload, waiting);
  const actions = dossier?.actions.flatMap(({ runs }) => runs ?? []);
  const what = actions
    ? formatActions(t, actions)
    : waiting.actions !== undefined &&
      t('approvals.actions', { count: waiting.actions });
  const why = dossier && formatReasons(t, dossier);
  // Titles aren't unique, and a run can wait at several gates.
  const id =
    workload.gates.length > 1
      ? `${workload.name}, ${waiting.name}`
      : workload.name;
  const label = `${workload.objective} (${id})`;
  return (
    <ListRow
      rowRef={row}
      title={workload.objective}
      to={to}
      start={
        onChoose && (
          <Checkbox
            color="primary"
            className={classes.box}
            checked={isChosen}
            disabled={!me || !isLoaded || reason !== undefined}
            inputProps={{ 'aria-label': t('control.choose', { name: label }) }}
            onChange={(_, is) =>
              onChoose(
                is && dossier && actions
                  ? { label, workload, gate: dossier.gate, actions }
                  : undefined,
              )
            }
          />
        )
      }
      end={
        <div className={classes.end}>
          <GateChip gate={waiting} to={to} />
          {picture && (
            <img
              src={picture}
              alt=""
              className={classes.picture}
              style={PAPER}
            />
          )}
        </div>
      }
    >
      <div className={classes.facts}>
        <TargetName of={workload} />
        {me && dossier?.gate.claimedBy === me && (
          <strong>{t('approvals.yours')} · </strong>
        )}
        {what}
        {onChoose && reason && (
          <span className={quiet}> · {t(`approvals.needsPage.${reason}`)}</span>
        )}
      </div>
      {/* These can be approved from the list, so nothing is clipped. */}
      {actions &&
        fitsRow(actions) &&
        actions.map(({ id: key, title, kind, use, parameters = {} }) => (
          <div key={key}>
            <bdi>{title}</bdi>
            {kind && !use && ` · ${t('gate.actions.kind', { kind })}`}
            {Object.entries(parameters).map(([name, value]) => (
              <Fragment key={name}>
                {' · '}
                <span className={quiet}>{name}</span>{' '}
                <bdi>{formatValue(value)}</bdi>
              </Fragment>
            ))}
          </div>
        ))}
      <div className={quiet}>
        {workload.requester && (
          <>
            <EntityLink entityRef={workload.requester} /> ·{' '}
          </>
        )}
        {workload.pipeline.title ?? workload.pipeline.name} · {id}
        {why && <Clipped text={why} lines={2} />}
      </div>
    </ListRow>
  );
};
