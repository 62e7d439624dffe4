import { type ReactNode, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import type {
  AttemptView,
  ShownGateState,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { Section } from '../../shared/components/Section';
import { getStepTitle } from '../../shared/format/stepTitle';
import { useLinks } from '../../shared/hooks/useLinks';
import { type Text, useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { getStepState } from '../../shared/theme/tone';
import { toneColor } from '../../shared/theme/toneColors';
import { ToneIcon } from '../../shared/components/ToneIcon';
import { isRetrySuggested } from '../controls';
import {
  findFailure,
  hasOnlyExitHandlerFailed,
  listRunFailures,
} from '../failures/failedSteps';
import { RetryDialog } from '../RetryDialog';
import { LastGoodRunLink } from '../timeline/LastGoodRunLink';
import { BlockedText } from './BlockedText';
import { formatRetry } from './formatRetry';
import { StepFacts } from './StepFacts';
import { isGate } from './stepGraph';
import { useGateAnswers } from './useGateAnswers';
import { useShownTry } from './useShownTry';

const useStyles = makeStyles(theme => ({
  message: {
    '&:empty': { display: 'none' },
    margin: theme.spacing(0.5, 2, 0),
    overflowWrap: 'anywhere',
    whiteSpace: 'pre-line',
  },
  log: { borderBottom: `1px solid ${theme.palette.divider}` },
}));

/** The backend ends a gate's message with it, and only the backend reads it. */
const SEAL = / \[resolution [0-9a-f]{16} [0-9a-f]{64}\]$/;

/** One step with its log and details. A failure is the heading, with Retry beside it. */
export const StepPanel = (props: {
  workload: WorkloadDetail;
  view: AttemptView;
  step: NodeView;
  /** State of the gate, if the step is one. */
  gate?: ShownGateState;
  /** Set if the page would follow the run without this selection. */
  onFollow?(): void;
  /** The log. */
  children: ReactNode;
}) => {
  const { workload, view, gate, onFollow, children } = props;
  const { attempt } = view;
  const t = useText();
  const classes = useStyles();
  const theme = useTheme();
  const links = useLinks();
  const { exact } = useTimeFormat();
  const [isRetrying, setRetrying] = useState(false);
  const step = useShownTry(props.step);
  const answers = useGateAnswers(workload, attempt).get(step.id);
  const { tone } = getStepState(step, gate);
  const title = getStepTitle(step);
  const hasEndedRun = listRunFailures(view).includes(props.step);
  const hasFailed = !isGate(step) && ['Failed', 'Error'].includes(step.phase);
  const wasStopped = !isGate(step) && step.stopped;
  const failure = hasEndedRun ? findFailure(view, step) : undefined;
  const messages = [
    step.blocked ? (
      <BlockedText blocked={step.blocked} />
    ) : (
      // While a step waits for its next try, Argo only says for how long.
      (formatRetry(t, step) ??
      answers ??
      (!wasStopped && step.message?.replace(SEAL, '')))
    ),
    formatWait(t, step, exact),
    failure?.loop &&
      t('workload.failure.loopTitle', {
        name: failure.loop.name,
        number: String(failure.nodeIds.length),
        total: String(failure.loop.total),
      }),
    hasEndedRun &&
      hasOnlyExitHandlerFailed(view) &&
      t('workload.failure.onlyExitHandler'),
    hasEndedRun && <LastGoodRunLink workload={workload} view={view} />,
  ];
  return (
    <Section
      title={
        hasFailed || wasStopped
          ? t(`workload.failure.${wasStopped ? 'stopped' : 'title'}`, {
              step: title,
            })
          : title
      }
      icon={
        <span style={{ display: 'flex', color: toneColor(theme, tone) }}>
          <ToneIcon tone={tone} />
        </span>
      }
      flush
      aside={
        <>
          {gate && isGate(step) && (
            <ButtonLink
              to={links.workload(workload, 'gate', { gate: step.id, attempt })}
              size="small"
              color="primary"
            >
              {t('workload.node.openGate')}
            </ButtonLink>
          )}
          {onFollow && (
            <Button size="small" color="primary" onClick={onFollow}>
              {t('workload.node.follow')}
            </Button>
          )}
          {hasEndedRun &&
            attempt === workload.attempt &&
            isRetrySuggested(workload) && (
              <Button
                variant="contained"
                color="primary"
                onClick={() => setRetrying(true)}
              >
                {t('control.retry')}
              </Button>
            )}
        </>
      }
    >
      {messages.map(
        (message, index) =>
          message && (
            <div key={index} className={classes.message}>
              {message}
            </div>
          ),
      )}
      {children && <div className={classes.log}>{children}</div>}
      <StepFacts
        workload={workload}
        attempt={attempt}
        step={step}
        gate={gate}
        isEarlierTry={step !== props.step}
      />
      {isRetrying && (
        <RetryDialog workload={workload} onClose={() => setRetrying(false)} />
      )}
    </Section>
  );
};

/** Says what a start gate holds, or how a suspend step ends if nobody decides. */
function formatWait(
  t: Text,
  { suspend, startedAt, finishedAt }: NodeView,
  formatTime: (time: string) => string,
): string | undefined {
  if (!suspend || !startedAt || finishedAt) return undefined;
  const { beforeStart, isRetry, continuesAt } = suspend;
  if (beforeStart) return t(isRetry ? 'gate.start.retry' : 'gate.start.waits');
  if (!continuesAt)
    return suspend.isGate ? undefined : t('workload.node.waits');
  return t(
    suspend.isGate ? 'gate.context.continues' : 'workload.node.waitsUntil',
    { time: formatTime(continuesAt) },
  );
}
