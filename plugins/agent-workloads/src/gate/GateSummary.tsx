import type { ReactNode } from 'react';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useNow } from '../shared/hooks/useNow';
import { useTimeWords } from '../shared/hooks/useTimeWords';
import { timeLeft } from '../shared/format/time';
import { ApproverProblems } from './decision/ApproverProblems';
import { approvalComments, sayGateEnd } from './gates';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { GateStateLabel } from '../shared/components/PhaseLabel';
import { Objective } from '../shared/components/Objective';
import { QuotingText, RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { toneColor } from '../shared/theme/toneColors';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles<Theme, { short: boolean }>(theme => ({
  feedback: {
    margin: theme.spacing(0.5, 0, 1.5),
    paddingLeft: theme.spacing(1.5),
    borderLeft: `3px solid ${theme.palette.divider}`,
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  end: { whiteSpace: 'pre-line', overflowWrap: 'anywhere' },
  left: {
    fontWeight: 700,
    fontVariantNumeric: 'tabular-nums',
    color: ({ short }) =>
      short ? toneColor(theme, 'failed') : theme.palette.text.primary,
  },
}));

const SHORT_MS = 5 * 60_000;

/** The question of the gate and its deadline. */
export const GateSummary = (props: {
  gate: GateView;
  workload: Pick<WorkloadDetail, 'objective' | 'feedback'>;
  /** Changes that were sent back with the feedback. */
  requested?: ReactNode;
}) => {
  const { gate, workload } = props;
  const t = useText();
  const say = useTimeWords();
  const now = useNow();
  const left = timeLeft(gate.deadline, now);
  const open = gate.state === 'Waiting';
  const classes = useStyles({ short: (left ?? 0) < SHORT_MS });
  const closedAt = gate.resolvedAt ?? gate.openedAt;
  return (
    <Section
      title={t(open ? 'gate.asked' : 'gate.askedDone')}
      aside={
        <>
          {open && (
            <span
              className={classes.left}
              role="timer"
              aria-live="off"
              title={say.exact(gate.deadline)}
            >
              {left === undefined
                ? t('gate.deadlinePassed')
                : t('workload.banner.left', { left: say.duration(left) })}
            </span>
          )}
          <GateStateLabel state={gate.state} />
        </>
      }
    >
      <Objective text={workload.objective} />
      {workload.feedback && (
        <>
          <Typography variant="body2" color="textSecondary">
            {t('gate.feedback')}
          </Typography>
          <Typography component="blockquote" className={classes.feedback}>
            {workload.feedback}
          </Typography>
        </>
      )}
      {props.requested}
      {!open && (
        <Typography className={classes.end}>
          <QuotingText text={sayGateEnd(gate)} />{' '}
          <Typography component="span" color="textSecondary">
            ({say.relative(closedAt, now)})
          </Typography>
        </Typography>
      )}
      {approvalComments(gate).map(({ id, by, comment }) => (
        <Typography
          key={id}
          component="blockquote"
          className={classes.feedback}
        >
          <EntityLink entityRef={by} />: <bdi>{comment}</bdi>
        </Typography>
      ))}
      {open && gate.escalatedAt && (
        <Typography variant="body2">{t('gate.escalated')}</Typography>
      )}
      <ApproverProblems problems={gate.approverProblems} />
    </Section>
  );
};

/** The approvals so far, and the missing ones. */
export const GateTally = ({ gate }: { gate: GateView }) => {
  const t = useText();
  const nobody = gate.state === 'Waiting' ? t('gate.nobodyYet') : undefined;
  return (
    <Definitions
      items={[
        [
          t('gate.given'),
          gate.given.length > 0 ? (
            <RefText text={gate.given.join(', ')} />
          ) : (
            nobody
          ),
        ],
        [
          t('gate.missing'),
          gate.state === 'Waiting' && gate.missing.length > 0 ? (
            <RefText text={gate.missing.join('; ')} />
          ) : undefined,
        ],
      ]}
    />
  );
};
