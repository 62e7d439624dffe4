import { Fragment, useRef } from 'react';
import { Link } from '@backstage/core-components';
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
import { GateChip } from '../list/GateChip';
import type { WaitingGate } from '../list/GateChip';
import { draftName, readDraft } from '../gate/decision/keptDrafts';
import { valueText } from '../gate/proposal/parameters';
import { sayActions } from './sayActions';
import { keptText } from '../shared/keptTexts';
import { useMe } from '../shared/hooks/usePeople';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'flex-start',
    gap: theme.spacing(0.5, 1.5),
    padding: theme.spacing(1.25, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  box: { padding: theme.spacing(0.25) },
  words: { flex: '1 1 200px', minWidth: 0, overflowWrap: 'anywhere' },
  // It has its place from the start, so that the row does not grow.
  facts: { minHeight: '1.5em' },
  picture: {
    flexShrink: 0,
    width: 72,
    height: 48,
    overflow: 'hidden',
    borderRadius: theme.shape.borderRadius,
    '& img': {
      width: '100%',
      height: '100%',
      objectFit: 'cover',
      objectPosition: 'top',
    },
  },
  name: { fontWeight: 600 },
  quiet: { color: theme.palette.text.secondary },
  // Most rows have no picture. Its empty place is invisible beside the words.
  left: { flexShrink: 0, [theme.breakpoints.up('sm')]: { order: 1 } },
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
    ? sayActions(t, actions)
    : waiting.actions !== undefined &&
      t('approvals.actions', { count: waiting.actions });
  const why = dossier?.gate.policy?.reasons[0]?.message;
  return (
    <li ref={row} className={classes.row}>
      {onChoose && (
        <Checkbox
          color="primary"
          className={classes.box}
          checked={isChosen}
          disabled={!me || !isLoaded || reason !== undefined}
          inputProps={{
            'aria-label': t('control.choose', {
              name: `${workload.name}, ${waiting.name}`,
            }),
          }}
          onChange={(_, is) =>
            onChoose(
              is && dossier && actions
                ? { workload, gate: dossier.gate, actions }
                : undefined,
            )
          }
        />
      )}
      <div className={classes.words}>
        {/* The title must not change when the rest is loaded. */}
        <Clipped text={workload.objective}>
          <Link to={to} className={classes.name}>
            {workload.objective}
          </Link>
        </Clipped>
        {/* The list knows how many. The rest follows on the same line. */}
        <div className={classes.facts}>
          {me && dossier?.gate.claimedBy === me && (
            <strong>{t('approvals.yours')} </strong>
          )}
          {what}
        </div>
        {/* People approve this here, so nothing is clipped. */}
        {actions &&
          fitsRow(actions) &&
          actions.map(({ id, title, parameters = {} }) => (
            <div key={id}>
              <bdi>{title}</bdi>
              {Object.entries(parameters).map(([name, value]) => (
                <Fragment key={name}>
                  {' · '}
                  <span className={classes.quiet}>{name}</span>{' '}
                  <bdi>{valueText(value)}</bdi>
                </Fragment>
              ))}
            </div>
          ))}
        <div className={classes.quiet}>
          {t('approvals.gate', { gate: waiting.name })}
          {' · '}
          {workload.pipeline.title ?? workload.pipeline.name}
          {` · ${workload.name}`}
          {workload.requester && (
            <>
              {' · '}
              <EntityLink entityRef={workload.requester} />
            </>
          )}
          {onChoose && reason && ` · ${t(`approvals.needsPage.${reason}`)}`}
          {why && <Clipped text={why} />}
        </div>
      </div>
      <span className={classes.left}>
        <GateChip gate={waiting} to={to} />
      </span>
      <div className={classes.picture}>
        {picture && <img src={picture} alt="" style={PAPER} />}
      </div>
    </li>
  );
};
