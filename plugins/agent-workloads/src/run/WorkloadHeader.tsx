import { type ReactNode, useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import ChevronLeftIcon from '@material-ui/icons/ChevronLeft';
import {
  type AttemptSummary,
  isFinalPhase,
  pipelineEntityName,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AttemptSwitch } from './AttemptSwitch';
import { RunControls } from './RunControls';
import { Clipped } from '../shared/components/Clipped';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { StateLabel } from '../shared/components/PhaseLabel';
import { ProgressBar } from '../shared/components/ProgressBar';
import { Elapsed, Moment } from '../shared/components/Times';
import { useArrivalFocus } from '../shared/hooks/useArrivalFocus';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1.5),
  },
  name: { display: 'flex', alignItems: 'center', minWidth: 0 },
  back: { display: 'flex', marginLeft: -8 },
  title: {
    margin: 0,
    fontSize: '1.5rem',
    lineHeight: 1.3,
    overflowWrap: 'anywhere',
    [theme.breakpoints.down('xs')]: { fontSize: '1.25rem' },
  },
  actions: {
    display: 'flex',
    alignItems: 'center',
    gap: theme.spacing(1),
    marginLeft: 'auto',
  },
  quiet: { color: theme.palette.text.secondary },
  small: { padding: 0, minWidth: 0 },
  all: {
    margin: theme.spacing(1, 0),
    padding: theme.spacing(1.5, 2),
    border: `1px solid ${theme.palette.divider}`,
    borderRadius: theme.shape.borderRadius,
  },
  objective: { whiteSpace: 'pre-wrap' },
}));

type Props = {
  workload: WorkloadDetail;
  /** The workload as the shown attempt ran it. Undefined while it loads. */
  record: WorkloadDetail | undefined;
  /** The attempt that the page shows. */
  attempt: AttemptSummary;
  back: string;
  /** Leaves out the objective, which the page below shows in full. */
  brief: boolean;
  onAttempt(attempt: number): void;
  onChanged(): void;
};

/** Name and state of the workload, what to do, and its main facts. The others are folded. */
export const WorkloadHeader = (props: Props) => {
  const { workload, attempt, back, brief, onChanged } = props;
  const { record = workload } = props;
  const t = useText();
  const classes = useStyles();
  const [isOpen, setOpen] = useState(false);
  return (
    <header>
      <div className={classes.row}>
        <div className={classes.name}>
          <Link
            to={back}
            className={classes.back}
            aria-label={t('workload.back')}
            title={t('workload.back')}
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
            {workload.name}
          </Typography>
        </div>
        <StateLabel of={attempt} />
        {workload.archived && <span>{t('workload.meta.archived')}</span>}
        <div className={classes.actions}>
          <RunControls
            workload={workload}
            attempt={attempt.attempt}
            onChanged={onChanged}
          />
        </div>
      </div>
      {!brief && !isOpen && (
        <div className={classes.quiet}>
          <Clipped text={record.objective} />
        </div>
      )}
      <div className={`${classes.row} ${classes.quiet}`}>
        <MainFacts {...props} />
        <Button
          size="small"
          color="primary"
          className={classes.small}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {t(isOpen ? 'workload.showLess' : 'workload.meta.more')}
        </Button>
      </div>
      {isOpen && <AllFacts workload={record} />}
    </header>
  );
};

function MainFacts({ workload, record, attempt, onAttempt }: Props) {
  const t = useText();
  const { pipeline, progress } = workload;
  // Each attempt can have another one.
  const requester = record?.requester;
  const { startedAt, finishedAt } = attempt;
  const entity = pipelineEntityName({ ...workload, ...pipeline });
  return (
    <>
      <EntityLink entityRef={`resource:default/${entity}`}>
        {pipeline.title ?? pipeline.name}
      </EntityLink>
      {startedAt && (
        <span>
          {t('workload.meta.startedAgo', {
            ago: <Moment at={startedAt} before={finishedAt} />,
          })}
          {requester && (
            <>
              {' '}
              {t('workload.meta.by', {
                person: <EntityLink entityRef={requester} />,
              })}
            </>
          )}
        </span>
      )}
      {finishedAt && (
        <span>
          {t('workload.meta.took', {
            duration: <Elapsed from={startedAt} to={finishedAt} />,
          })}
        </span>
      )}
      {!isFinalPhase(attempt.phase) && (
        <ProgressBar progress={progress} of={workload} />
      )}
      {workload.attempts.length > 1 && (
        <AttemptSwitch
          attempts={workload.attempts}
          value={attempt.attempt}
          onChange={onAttempt}
        />
      )}
    </>
  );
}

/** What people need only now and then. */
function AllFacts({ workload }: Pick<Props, 'workload'>) {
  const t = useText();
  const classes = useStyles();
  const { owner, requester, cluster, namespace, createdAt } = workload;
  const facts: Array<[string, ReactNode]> = [
    [t('workload.meta.owner'), <EntityLink entityRef={owner} />],
    [
      t('workload.meta.requester'),
      requester ? (
        <EntityLink entityRef={requester} />
      ) : (
        t('workload.meta.applied')
      ),
    ],
    [t('workload.meta.where'), `${cluster} / ${namespace}`],
    [t('workload.meta.created'), <Moment at={createdAt} />],
    [
      t('launch.field.objective.title'),
      <span className={classes.objective}>{workload.objective}</span>,
    ],
  ];
  return (
    <div className={classes.all}>
      <Definitions items={facts} />
    </div>
  );
}
