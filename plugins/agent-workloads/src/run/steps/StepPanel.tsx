import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  GateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { MarkedValue } from '../../shared/components/MarkedValue';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { getStepState, type Tone } from '../../shared/theme/tone';
import { BlockedText } from './BlockedText';
import { formatRetry } from './formatRetry';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { Definitions } from '../../shared/components/Definitions';
import { StepStateLabel } from '../../shared/components/PhaseLabel';
import { Section } from '../../shared/components/Section';
import { Elapsed, RelativeTime } from '../../shared/components/Times';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { getStepTitle } from '../../shared/format/stepTitle';

const useStyles = makeStyles(theme => ({
  message: { margin: theme.spacing(1.5, 2, 0), overflowWrap: 'anywhere' },
  log: { borderBottom: `1px solid ${theme.palette.divider}` },
  facts: { padding: theme.spacing(1.5, 2, 2) },
  columns: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(min(260px, 100%), 1fr))',
    gap: theme.spacing(3),
    marginTop: theme.spacing(2),
  },
  heading: { fontSize: '0.875rem' },
  row: {
    display: 'grid',
    gridTemplateColumns: 'minmax(90px, 30%) 1fr',
    gap: theme.spacing(1.5),
    padding: theme.spacing(0.75, 0),
    borderTop: `1px solid ${theme.palette.divider}`,
    margin: 0,
  },
  value: {
    margin: 0,
    fontFamily: 'monospace',
    fontSize: '0.8125rem',
    overflowWrap: 'anywhere',
    whiteSpace: 'pre-wrap',
    maxHeight: 160,
    overflow: 'auto',
  },
}));

type Props = {
  step: NodeView;
  isEarlierTry: boolean;
  /** State of the gate, if the step is one. */
  gate?: GateState;
  answers?: string;
  gateLink?: string;
  log?: ReactNode;
  /** A button beside the title. */
  action?: ReactNode;
};

const SEVERITIES: ReadonlyMap<Tone, 'error' | 'warning'> = new Map([
  ['failed', 'error'],
  ['retrying', 'warning'],
]);

/** The backend ends a gate's message with it, and only the backend reads it. */
const SEAL = / \[resolution [0-9a-f]{16} [0-9a-f]{64}\]$/;

/** All details of one step. */
export const StepPanel = ({
  step,
  isEarlierTry,
  gate,
  answers,
  gateLink,
  log,
  action,
}: Props) => {
  const t = useText();
  const classes = useStyles();
  const { tone } = getStepState(step);
  // While a step waits for its next try, Argo only says for how long.
  const retry = formatRetry(t, step);
  const message = retry ?? answers ?? step.message?.replace(SEAL, '');
  // The backend gives a started step both lists, unless the user may not see values.
  const hidesValues = step.startedAt !== undefined && !step.inputs;
  const noOutputs = step.finishedAt ? 'noOutputs' : 'noOutputsYet';
  return (
    <Section
      title={getStepTitle(step)}
      flush
      aside={
        <>
          {gateLink && (
            <ButtonLink to={gateLink} size="small" color="primary">
              {t('workload.node.openGate')}
            </ButtonLink>
          )}
          {action}
        </>
      }
    >
      {step.suspend && step.startedAt && !step.finishedAt && (
        <WaitNotice {...step.suspend} />
      )}
      {step.blocked && (
        <Notice severity="warning" className={classes.message}>
          <BlockedText blocked={step.blocked} />
        </Notice>
      )}
      {message && !step.blocked && (
        <Notice
          severity={SEVERITIES.get(tone) ?? 'info'}
          className={classes.message}
        >
          {message}
        </Notice>
      )}
      {log && <div className={classes.log}>{log}</div>}
      <div className={classes.facts}>
        <StepFacts step={step} gate={gate} />
        {!step.suspend?.beforeStart && hidesValues && (
          <Muted as="p">{t('workload.node.hiddenValues')}</Muted>
        )}
        {!step.suspend?.beforeStart && !hidesValues && (
          <div className={classes.columns}>
            <Parameters
              title={t('workload.node.inputs')}
              none={t('workload.node.noInputs')}
              items={step.inputs ?? []}
            />
            <Parameters
              title={t('workload.node.outputs')}
              none={t(
                `workload.node.${isEarlierTry ? 'lastTryOutputs' : noOutputs}`,
              )}
              items={step.outputs ?? []}
            />
          </div>
        )}
      </div>
    </Section>
  );
};

/** Says what a start gate holds, or how a suspend step ends if nobody decides. */
function WaitNotice({
  isGate,
  continuesAt,
  beforeStart,
  isRetry,
}: NonNullable<NodeView['suspend']>) {
  const t = useText();
  const classes = useStyles();
  const { exact } = useTimeFormat();
  if (beforeStart)
    return (
      <Notice severity="info" className={classes.message}>
        {t(isRetry ? 'gate.start.retry' : 'gate.start.waits')}
      </Notice>
    );
  if (isGate && !continuesAt) return null;
  const key = isGate ? 'gate.context.continues' : 'workload.node.waitsUntil';
  return (
    <Notice severity={isGate ? 'warning' : 'info'} className={classes.message}>
      {continuesAt
        ? t(key, { time: exact(continuesAt) })
        : t('workload.node.waits')}
    </Notice>
  );
}

function StepFacts({ step, gate }: Pick<Props, 'step' | 'gate'>) {
  const t = useText();
  const images = (step.pod?.containers ?? []).filter(({ image }) => image);
  return (
    <Definitions
      items={[
        [t('workload.node.status'), <StepStateLabel step={step} gate={gate} />],
        [t('workload.node.started'), <RelativeTime at={step.startedAt} />],
        [t('workload.node.finished'), <RelativeTime at={step.finishedAt} />],
        [
          t('workload.node.duration'),
          <Elapsed from={step.startedAt} to={step.finishedAt} />,
        ],
        [t('workload.node.exitCode'), step.exitCode],
        [t('workload.node.tries'), step.attempts],
        [t('workload.node.name'), step.title && step.displayName],
        [t('workload.node.template'), step.templateName],
        [t('workload.node.pod'), step.pod?.name],
        ...images.map(
          ({ name, image }) =>
            [
              name === 'main'
                ? t('workload.node.image')
                : t('workload.node.imageOf', { container: name }),
              image,
            ] as const,
        ),
      ]}
    />
  );
}

function Parameters(props: {
  title: string;
  none: string;
  items: NonNullable<NodeView['inputs']>;
}) {
  const classes = useStyles();
  return (
    <div>
      <Typography
        variant="subtitle2"
        component="h3"
        className={classes.heading}
      >
        {props.title}
      </Typography>
      {props.items.length === 0 && <Muted as="div">{props.none}</Muted>}
      {props.items.map(({ name, value }) => (
        <dl key={name} className={classes.row}>
          <dt>{name}</dt>
          <dd className={classes.value}>
            {value === undefined ? '–' : <MarkedValue value={value} />}
          </dd>
        </dl>
      ))}
    </div>
  );
}
