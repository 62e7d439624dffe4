import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import type {
  AttemptSummary,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { chooseGate } from '../../gate/gates';
import { isRequest } from '../../gate/request';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { EntityLink } from '../../shared/components/EntityLink';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Muted } from '../../shared/components/Muted';
import { type BackLink, PageHeader } from '../../shared/components/PageHeader';
import { StateLabel } from '../../shared/components/PhaseLabel';
import { PipelineLink } from '../../shared/components/PipelineLink';
import { ProgressBar } from '../../shared/components/ProgressBar';
import { hasTrigger, RunTrigger } from '../../shared/components/RunTrigger';
import { Elapsed, RelativeTime, TimeLeft } from '../../shared/components/Times';
import { toHeadline } from '../../shared/format/headline';
import { useLinks } from '../../shared/hooks/useLinks';
import { useSearchParam } from '../../shared/hooks/useSearchParam';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { getStateText } from '../../shared/theme/tone';
import { AttemptSwitch } from '../AttemptSwitch';
import { RunControls } from '../RunControls';
import { RunUsage } from '../RunUsage';
import { useHeaderValues } from './useHeaderValues';
import { getRunTitle } from '../../list/runTitle';
import { ValueFacts } from '../../list/ValueFacts';
import { listApprovers } from './listApprovers';
import { getPipelineRef } from '../../shared/getPipelineRef';
import { ArgoLink } from '../../shared/components/ArgoLink';

const useStyles = makeStyles(theme => ({
  fact: {
    '&:has(+ &)::after': { content: '"·"', marginLeft: theme.spacing(1) },
  },
}));

type Props = {
  workload: WorkloadDetail;
  /** The workload as the shown attempt ran it. Undefined while it loads. */
  record: WorkloadDetail | undefined;
  /** The attempt that the page shows. */
  attempt: AttemptSummary;
  back: BackLink;
  showsFailure: boolean;
  onAttempt(attempt: number): void;
};

/** Title and state of the workload, who started it, and what people can do with it. */
export const WorkloadHeader = (props: Props) => {
  const { workload, attempt, back, onAttempt } = props;
  const { objective } = props.record ?? workload;
  const t = useText();
  const links = useLinks();
  const values = useHeaderValues(workload, attempt.attempt);
  const headline = toHeadline(objective);
  const state = workload.gates.some(gate => gate.waitingForMe)
    ? t('common.waitingForYou')
    : t(getStateText(workload));
  const wait = attempt.attempt === workload.attempt ? workload.wait : undefined;
  const title = workload.scheduledTime
    ? toHeadline(getRunTitle({ ...workload, objective }))
    : headline || workload.name;
  const { pipeline } = workload;
  const isNamedAsPipeline =
    !isRequest(workload) && [pipeline.title, pipeline.name].includes(title);
  return (
    <PageHeader
      title={title}
      titleLink={
        isNamedAsPipeline
          ? links.pipeline(getPipelineRef(workload), 'runs')
          : undefined
      }
      // The state comes first, because narrow browser tabs show only the start.
      documentTitle={`${state} · ${title}`}
      back={back}
      actions={
        <RunControls
          workload={workload}
          attempt={attempt.attempt}
          showsFailure={props.showsFailure}
        />
      }
    >
      <ButtonRow style={{ marginTop: 6 }}>
        <StateLabel
          run={{
            ...attempt,
            gateOutcome: attempt.gateOutcome ?? props.record?.gateOutcome,
            target: workload.target,
            wait,
          }}
        />
        <RunFacts
          {...props}
          namesPipeline={
            !isNamedAsPipeline &&
            pipeline.name !== workload.external?.cronWorkflow
          }
        />
        {attempt.phase === 'Running' && !wait && !isRequest(workload) && (
          <ProgressBar progress={workload.progress} run={workload} />
        )}
        {workload.attempts.length > 1 && (
          <AttemptSwitch
            attempts={workload.attempts}
            target={workload.target}
            value={attempt.attempt}
            onChange={onAttempt}
          />
        )}
        {attempt.attempt !== workload.attempt && (
          <NewestAttempt workload={workload} />
        )}
      </ButtonRow>
      {values && (
        <div style={{ marginTop: 6 }}>
          <ValueFacts values={values} />
        </div>
      )}
      {props.record?.usage && <RunUsage usage={props.record.usage} />}
      {headline !== objective.trim() && (
        <LazyDetails summary={t('workload.showAll')}>
          <p
            style={{
              margin: 0,
              whiteSpace: 'pre-wrap',
              overflowWrap: 'anywhere',
            }}
          >
            {objective}
          </p>
        </LazyDetails>
      )}
    </PageHeader>
  );
};

/** Links from an earlier attempt to the latest one. */
function NewestAttempt({ workload }: { workload: WorkloadDetail }) {
  const t = useText();
  const links = useLinks();
  const { gates } = workload;
  const gate = gates.find(({ waitingForMe }) => waitingForMe) ?? gates[0];
  const waits = gate?.waitingForMe ? 'waitsForYou' : 'waits';
  return (
    <Link to={gate ? links.gate(workload, gate) : links.workload(workload)}>
      {t(`workload.newest.${gate ? waits : 'runs'}`, {
        attempt: String(workload.attempt),
      })}
    </Link>
  );
}

function RunFacts(props: Props & { namesPipeline: boolean }) {
  const { workload, record, attempt } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const [gateInUrl] = useSearchParam('gate');
  const timeFormat = useTimeFormat();
  const { startedAt, finishedAt } = attempt;
  const usualSeconds = workload.usualDurationSeconds;
  // Each attempt can have another one.
  const person = !workload.external && record?.requester && (
    <EntityLink entityRef={record.requester} />
  );
  const waiting = chooseGate(
    record?.gateHistory.filter(({ state }) => state === 'Waiting') ?? [],
    gateInUrl,
  );
  const ago = <RelativeTime at={startedAt} before={finishedAt} />;
  const started = person
    ? t('workload.meta.startedBy', { ago, person })
    : t('workload.meta.started', { ago });
  const isDeleted = workload.external?.workflowDeleted;
  const repair = record?.external?.repair;
  const facts = [
    workload.target && <EntityLink entityRef={workload.target} />,
    props.namesPipeline && !isRequest(workload) && (
      <PipelineLink workload={workload} />
    ),
    workload.batch && (
      <Link to={links.batch(workload.batch)}>{t('workload.meta.batch')}</Link>
    ),
    workload.replacedByBatch && (
      <Link
        to={links.batch(workload.replacedByBatch)}
        title={t('batch.replacedText')}
      >
        {t('batch.replaced')}
      </Link>
    ),
    workload.schedule && (
      <Link to={links.schedule({ ...workload, name: workload.schedule })}>
        {t(`workload.meta.${workload.isRunNow ? 'runNow' : 'scheduled'}`)}
      </Link>
    ),
    hasTrigger(workload) ? (
      <RunTrigger run={record ?? workload} />
    ) : (
      workload.external && !repair && t('workload.meta.external')
    ),
    repair &&
      t(`workload.meta.repair.${repair.operation}`, {
        person: <EntityLink entityRef={repair.by} />,
      }),
    !hasTrigger(workload) &&
      !repair &&
      workload.external?.creator &&
      t('workload.meta.creator', { creator: workload.external.creator }),
    waiting && person && t('workload.meta.asks', { person }),
    waiting ? (
      <TimeLeft deadline={waiting.deadline} openedAt={waiting.openedAt} />
    ) : (
      startedAt && started
    ),
    ...listApprovers(t, record?.gateHistory ?? []),
    finishedAt &&
      t('workload.meta.took', {
        duration: <Elapsed from={startedAt} to={finishedAt} />,
      }),
    usualSeconds !== undefined &&
      !waiting &&
      !isRequest(workload) &&
      t('workload.meta.usually', {
        duration: timeFormat.duration(usualSeconds * 1000),
      }),
    // The backend also reads an unfinished run from History while it can't read the cluster.
    workload.archived && !workload.writeProblem && t('workload.meta.archived'),
    isDeleted && t('workload.meta.workflowDeleted'),
    workload.connection?.argoUrl && (
      <ArgoLink url={workload.connection.argoUrl} isDeleted={isDeleted} />
    ),
  ];
  return (
    <>
      {facts.map(
        (fact, index) =>
          fact && (
            <Muted key={index} className={classes.fact}>
              {fact}
            </Muted>
          ),
      )}
    </>
  );
}
