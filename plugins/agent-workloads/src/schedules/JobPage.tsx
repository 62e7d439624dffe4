import {
  ApiError,
  type JobRef,
  type JobView,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { RowFacts } from '../list/RowFacts';
import { Await } from '../shared/components/Await';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { Notice } from '../shared/components/Notice';
import { PageHeader } from '../shared/components/PageHeader';
import { RunSkeleton } from '../shared/components/RunSkeleton';
import { toHeadline } from '../shared/format/headline';
import { useLinks } from '../shared/hooks/useLinks';
import { useFollowPipeline } from '../shared/hooks/usePipelineActivity';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { useWorkloadRef } from '../shared/hooks/useWorkloadRef';
import { StopBanner } from '../stop/StopBanner';
import { BackfillProgress } from './backfill/BackfillProgress';
import { RunNowButton, RunNowRefusal } from './CronWorkflowControls';
import { formatSchedule, formatTimeZone } from './formatSchedule';
import { JobDetails } from './JobDetails';
import { JobNotice } from './JobNotice';
import { JobRuns } from './JobRuns';
import { JobStateLabel } from './JobStateLabel';
import { JobTimes } from './JobTimes';
import { UnrepairedRuns } from './MissingWork';
import { NextRun } from './NextRun';
import { ScheduleControls } from './ScheduleControls';
import { ScheduleDifferences } from './ScheduleDifferences';
import { SuspendButton, SuspensionNotes } from './suspension/SuspendButton';
import { useCronWorkflow, useFollowJob, useSchedule } from './useSchedules';

/** The parameter of the list of workloads that finds a job's runs. */
const RUN_FILTERS = {
  Schedule: 'schedule',
  CronWorkflow: 'cronWorkflow',
  Template: 'pipeline',
} as const;

/** The page of a schedule, a CronWorkflow or a template. */
export const JobPage = ({ kind }: Pick<JobRef, 'kind'>) => {
  const t = useText();
  const { cluster, namespace, name } = useWorkloadRef();
  const ref = { cluster, namespace, kind, name };
  const query = useSchedule(ref);
  const isGone = query.error instanceof ApiError && query.error.status === 404;
  if (kind !== 'Schedule' || isGone) return <JobContent jobRef={ref} />;
  return (
    <Await
      query={query}
      errorTitle={t('schedule.one.failed')}
      skeleton={<RunSkeleton />}
    >
      {schedule => <JobContent jobRef={ref} schedule={schedule} />}
    </Await>
  );
};

/** Runs and notifications link here, so it lists the runs even if the job is gone or can't be read. */
function JobContent(props: { jobRef: JobRef; schedule?: ScheduleView }) {
  const { jobRef, schedule } = props;
  const { cluster, namespace, kind, name } = jobRef;
  const t = useText();
  const links = useLinks();
  // A template's page also lists the runs of its schedules, which aren't those of its job.
  const isTemplate = kind === 'Template';
  useFollowPipeline(isTemplate ? jobRef : undefined);
  const query = useFollowJob(jobRef, isTemplate ? {} : { poll: 'main' });
  const job = query.data;
  const cron = useCronWorkflow(jobRef);
  const warning = (schedule ?? cron.data)?.problem;
  const runnable = cron.data?.refusals && cron.data;
  // Without operators, only the job has the reason.
  const refusals = cron.data?.refusals ?? job?.refusals;
  const stoppable = schedule ?? runnable;
  // Runs from before belong to another schedule of the same name.
  const createdSince = schedule?.createdAt;
  const scope = { cluster, namespace, createdSince, [RUN_FILTERS[kind]]: name };
  return (
    <>
      <PageHeader
        title={toHeadline(schedule?.objective ?? '') || name}
        back={{ to: links.schedules(), label: t('schedule.one.back') }}
        actions={
          schedule ? (
            <ScheduleControls schedule={schedule} />
          ) : (
            runnable && (
              <ButtonRow>
                <RunNowButton cron={runnable} />
                <SuspendButton cron={runnable} />
              </ButtonRow>
            )
          )
        }
      >
        {job && <Summary job={job} />}
      </PageHeader>
      {stoppable && <StopBanner target={stoppable} />}
      <Await query={query} errorTitle={t('schedule.job.failed')} skeleton={32}>
        {found =>
          found ? (
            <JobNotice job={found} warning={warning} />
          ) : (
            <Notice severity="info" title={t('schedule.job.gone')} gutterBottom>
              {t('schedule.cron.one.goneText')}
            </Notice>
          )
        }
      </Await>
      {cron.data && <SuspensionNotes cron={cron.data} />}
      {cron.data && refusals?.run && (
        <RunNowRefusal
          cron={{ ...cron.data, refusals }}
          reason={refusals.run}
        />
      )}
      {schedule && !schedule.requester && (
        <Notice
          severity="warning"
          title={t('schedule.one.noRequester')}
          gutterBottom
        >
          {t('schedule.one.noRequesterText')}
        </Notice>
      )}
      {schedule && <ScheduleDifferences schedule={schedule} />}
      {runnable && <BackfillProgress cron={runnable} />}
      {job &&
        (isTemplate ? (
          <UnrepairedRuns job={job} scope={scope} />
        ) : (
          <JobTimes job={job} />
        ))}
      <JobRuns scope={scope}>
        {job?.isExcluded && job.state !== 'NotChecked' && (
          <Muted>{t('schedule.cron.one.excluded')}</Muted>
        )}
        {!schedule && (
          <Link to={links.workloads(scope)}>
            {t('schedule.cron.one.inList')}
          </Link>
        )}
      </JobRuns>
      {job && <JobDetails job={job} schedule={schedule} cron={cron} />}
    </>
  );
}

/** The state and the timing, because the runs push the details off the screen. */
function Summary({ job }: { job: JobView }) {
  const t = useText();
  const timeFormat = useTimeFormat();
  const when = job.schedules.map(each => formatSchedule(t, timeFormat, each));
  const facts = [
    t(`schedule.kind.${job.kind}`),
    when.length > 0 && `${when.join('; ')} (${formatTimeZone(t, job)})`,
    job.state !== 'CannotStart' && Boolean(job.nextRuns?.length) && (
      <NextRun job={job} />
    ),
    ['NotChecked', 'NoResult'].includes(job.state) && job.message,
  ];
  return (
    <ButtonRow style={{ marginTop: 8 }}>
      <JobStateLabel job={job} />
      <RowFacts items={facts} />
    </ButtonRow>
  );
}
