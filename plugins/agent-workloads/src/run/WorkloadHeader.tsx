import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import ChevronLeftIcon from '@material-ui/icons/ChevronLeft';
import type {
  AttemptSummary,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { chooseGate } from '../gate/gates';
import { isRequest } from '../gate/request';
import { EntityLink } from '../shared/components/EntityLink';
import { LazyDetails } from '../shared/components/LazyDetails';
import { StateLabel } from '../shared/components/PhaseLabel';
import { ProgressBar } from '../shared/components/ProgressBar';
import { Elapsed, Moment, TimeLeft } from '../shared/components/Times';
import { useArrivalFocus } from '../shared/hooks/useArrivalFocus';
import { useLinks } from '../shared/hooks/useLinks';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { AttemptSwitch } from './AttemptSwitch';
import { toHeadline } from './headline';
import { PipelineLink } from './PipelineLink';
import { RunControls } from './RunControls';
import { RunUsage } from './RunUsage';

const useStyles = makeStyles(theme => ({
  top: { display: 'flex', alignItems: 'flex-start' },
  back: { display: 'flex', margin: '4px 0 0 -8px' },
  title: {
    flex: 1,
    minWidth: 0,
    margin: 0,
    fontSize: '1.5rem',
    lineHeight: '32px',
    overflowWrap: 'anywhere',
    outline: 0,
    [theme.breakpoints.down('xs')]: {
      paddingTop: 3,
      fontSize: '1.25rem',
      lineHeight: '26px',
    },
  },
  controls: {
    display: 'flex',
    alignItems: 'center',
    gap: theme.spacing(1),
    marginLeft: theme.spacing(1),
    whiteSpace: 'nowrap',
  },
  facts: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1),
    marginTop: theme.spacing(0.75),
    color: theme.palette.text.secondary,
  },
  fact: {
    '&:has(+ &)::after': { content: '"·"', marginLeft: theme.spacing(1) },
  },
  objective: { margin: 0, whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' },
}));

type Props = {
  workload: WorkloadDetail;
  /** The workload as the shown attempt ran it. Undefined while it loads. */
  record: WorkloadDetail | undefined;
  /** The attempt that the page shows. */
  attempt: AttemptSummary;
  back: { to: string; words: string };
  onAttempt(attempt: number): void;
  onChanged(): void;
};

/** Title and state of the workload, who started it, and what people can do with it. */
export const WorkloadHeader = (props: Props) => {
  const { workload, attempt, back, onAttempt, onChanged } = props;
  const { objective } = props.record ?? workload;
  const t = useText();
  const classes = useStyles();
  const headline = toHeadline(objective);
  return (
    <header>
      <div className={classes.top}>
        <Link
          to={back.to}
          className={classes.back}
          aria-label={back.words}
          title={back.words}
        >
          <ChevronLeftIcon />
        </Link>
        <Typography
          ref={useArrivalFocus<HTMLHeadingElement>()}
          tabIndex={-1}
          variant="h4"
          component="h1"
          className={classes.title}
        >
          {headline || workload.name}
        </Typography>
        <div className={classes.controls}>
          <RunControls
            workload={workload}
            attempt={attempt.attempt}
            onChanged={onChanged}
          />
        </div>
      </div>
      <div className={classes.facts}>
        <StateLabel of={{ ...attempt, target: workload.target }} />
        <Facts {...props} />
        {attempt.phase === 'Running' && !isRequest(workload) && (
          <ProgressBar progress={workload.progress} of={workload} />
        )}
        {workload.attempts.length > 1 && (
          <AttemptSwitch
            attempts={workload.attempts}
            target={workload.target}
            value={attempt.attempt}
            onChange={onAttempt}
          />
        )}
      </div>
      {props.record?.usage && (
        <div className={classes.facts}>
          <RunUsage usage={props.record.usage} />
        </div>
      )}
      {headline !== objective.trim() && (
        <LazyDetails summary={t('workload.showAll')}>
          <p className={classes.objective}>{objective}</p>
        </LazyDetails>
      )}
    </header>
  );
};

function Facts({ workload, record, attempt }: Props) {
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const [gateInUrl] = useSearchParam('gate');
  const { startedAt, finishedAt } = attempt;
  // Each attempt can have another one.
  const person = record?.requester && (
    <EntityLink entityRef={record.requester} />
  );
  const waiting = chooseGate(
    record?.gateHistory.filter(({ state }) => state === 'Waiting') ?? [],
    gateInUrl,
  );
  const ago = <Moment at={startedAt} before={finishedAt} />;
  const started = person
    ? t('workload.meta.startedBy', { ago, person })
    : t('workload.meta.started', { ago });
  const facts = [
    workload.target && <EntityLink entityRef={workload.target} />,
    !isRequest(workload) && <PipelineLink workload={workload} />,
    workload.batch && (
      <Link to={links.batch(workload.batch)}>{t('workload.meta.batch')}</Link>
    ),
    waiting && person && t('workload.meta.asks', { person }),
    waiting ? <TimeLeft deadline={waiting.deadline} /> : startedAt && started,
    finishedAt &&
      t('workload.meta.took', {
        duration: <Elapsed from={startedAt} to={finishedAt} />,
      }),
    workload.archived && t('workload.meta.archived'),
  ];
  return (
    <>
      {facts.map(
        (fact, index) =>
          fact && (
            <span key={index} className={classes.fact}>
              {fact}
            </span>
          ),
      )}
    </>
  );
}
