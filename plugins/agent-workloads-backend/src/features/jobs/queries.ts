import {
  agentWorkloadReadPermission,
  type CronWorkflowPage,
  type CronWorkflowView,
  type JobDismissal,
  type JobPage,
  type JobRef,
  type JobTimeList,
  type JobView,
  type ListJobsQuery,
  type ListJobTimesQuery,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import { CONTENT_PERMISSIONS } from '../../core/api/masking/disclosure';
import {
  toResourceRef,
  type WorkloadRef,
} from '../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { MALFORMED_JOB } from '../../core/domain/job/assessJob';
import { STARTS_NO_RUNS } from '../../core/domain/job/Job';
import { INSTANCE_ID_LABEL } from '../../core/domain/workload/launch/buildWorkflow';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { JobServices } from './services';
import { findSuspendRefusal, showSuspension } from '../cronSuspension';
import { findOperatorRefusal, findRunNowRefusals } from '../retry';
import { findScheduleGaps, readSchedule } from '../schedules';
import { getValueAccess, showCronParameters } from './cronValues';
import {
  dismiss,
  findDismissalRefusal,
  listUnrepairedRuns,
} from './dismissals';
import { findCronGaps, type CronViewer } from './findCronGaps';
import { listTimes } from './jobTimes';
import {
  mayReadRun,
  toCronView,
  toJobView,
  type ViewContext,
} from './jobViews';
import type { JobPager } from './JobPager';
import { toJobSources } from './JobSources';
import {
  isLiveCron,
  toConnectedJob,
  toScheduleJob,
  type LiveCron,
  type LiveJob,
} from './LiveJob';
import { loadLastRuns } from './loadLastRuns';

const NEXT_RUNS_COUNT = 5;

type Viewer = CallContext<JobServices> &
  CronViewer & { values: AllowedWorkloads };

export async function listJobs(
  context: CallContext<JobServices>,
  pager: JobPager,
  query: ListJobsQuery,
): Promise<JobPage> {
  const viewer = await resolveViewer(context);
  const { problems, items, ...page } = await pager.getPage(
    query,
    viewer.readable,
  );
  const views = await prepareViews(viewer, items, 1);
  const incomplete = [
    ...findScheduleGaps(context.clusters, query, viewer.visible),
    ...findCronGaps(context.clusters, query, viewer),
  ].filter(
    // A namespace that can't be read at all lacks both kinds.
    ({ cluster, namespace }, at, all) =>
      at ===
      all.findIndex(
        gap => gap.cluster === cluster && gap.namespace === namespace,
      ),
  );
  const answers = new Map<string, Promise<Error | undefined>>();
  const findDenial = (ref: WorkloadRef) => {
    const key = `${ref.cluster}/${ref.namespace}`;
    const answer = answers.get(key) ?? findOperatorRefusal(context, ref);
    answers.set(key, answer);
    return answer;
  };
  return {
    ...page,
    items: await Promise.all(
      items.map(async job => {
        const view = await toJobView(views, job);
        if (!isLiveCron(job)) return view;
        const denial = await findDenial(job.resource);
        return denial
          ? { ...view, refusals: { run: denial.message } }
          : {
              ...view,
              isOperator: true,
              refusals: await findRunRefusals(context, job),
            };
      }),
    ),
    problemCount: problems.length,
    ...(incomplete.length > 0 && { incomplete }),
  };
}

export async function listCronWorkflows(
  context: CallContext<JobServices>,
  pager: JobPager,
  query: ListJobsQuery,
): Promise<CronWorkflowPage> {
  const viewer = await resolveViewer(context);
  const { problems, items, ...page } = await pager.getPage(
    { ...query, kind: 'CronWorkflow' },
    viewer.readable,
  );
  const views = await prepareViews(viewer, items, 1);
  const incomplete = findCronGaps(context.clusters, query, viewer);
  return {
    ...page,
    items: await Promise.all(
      items.filter(isLiveCron).map(job => toCronView(views, job)),
    ),
    problemCount: problems.filter(each => STARTS_NO_RUNS.includes(each)).length,
    ...(incomplete.length > 0 && { incomplete }),
  };
}

export async function getJob(
  context: CallContext<JobServices>,
  ref: JobRef,
): Promise<JobView> {
  const viewer = await resolveViewer(context);
  const job = await requireJob(viewer, ref);
  const [views, denial, unrepaired] = await Promise.all([
    prepareViews(viewer, [job], NEXT_RUNS_COUNT),
    findDismissalRefusal(context, job, { fresh: false }),
    job.kind === 'Template' ? listUnrepairedRuns(context, job) : [],
  ]);
  const mayRead = await Promise.all(
    unrepaired.map(({ name }) => mayReadRun(viewer, job, name)),
  );
  return {
    ...(await toJobView(views, job)),
    ...(unrepaired.length > 0 && {
      unrepairedRuns: unrepaired.filter((_, at) => mayRead[at]),
    }),
    refusals: {
      ...(job.kind !== 'Template' && { run: denial?.message }),
      ...(isLiveCron(job) && (await findRunRefusals(context, job))),
      dismiss: denial?.message,
    },
  };
}

export async function listJobTimes(
  context: CallContext<JobServices>,
  ref: JobRef,
  query: ListJobTimesQuery,
): Promise<JobTimeList> {
  const viewer = await resolveViewer(context);
  return listTimes(context, await requireJob(viewer, ref), query);
}

export async function dismissJobFailures(
  context: CallContext<JobServices>,
  ref: JobRef,
  body: JobDismissal,
): Promise<RequestResult> {
  const viewer = await resolveViewer(context);
  return dismiss(context, await requireJob(viewer, ref), body);
}

export async function getCronWorkflow(
  context: CallContext<JobServices>,
  place: WorkloadRef,
): Promise<CronWorkflowView> {
  const viewer = await resolveViewer(context);
  const ref = { ...place, kind: 'CronWorkflow' } as const;
  const job = await findJob(viewer, ref);
  if (!job || !isLiveCron(job)) throw createMissingError(viewer, ref);
  const [views, access] = await Promise.all([
    prepareViews(viewer, [job], NEXT_RUNS_COUNT),
    getValueAccess(context, viewer.values, job),
  ]);
  const refusals = await findRunRefusals(context, job);
  return {
    ...(await toCronView(views, job)),
    ...showCronParameters(job, access),
    instanceID: job.cron.metadata.labels?.[INSTANCE_ID_LABEL],
    ...showSuspension(context, ref, job.cron),
    refusals: refusals && {
      ...refusals,
      suspend: await findSuspendRefusal(context, ref, job.cron),
    },
  };
}

async function resolveViewer(
  context: CallContext<JobServices>,
): Promise<Viewer> {
  const { credentials, callers, namespacePermissions } = context;
  const [{ person, readable, values }, visible] = await Promise.all([
    callers.resolve(credentials, {
      readable: agentWorkloadReadPermission,
      values: CONTENT_PERMISSIONS.values,
    }),
    namespacePermissions.getVisible(credentials),
  ]);
  context.audience.add({ person, readable });
  return { ...context, readable, values, visible };
}

async function findRunRefusals(
  context: CallContext<JobServices>,
  { resource, cron, error, timing }: LiveCron,
): Promise<CronWorkflowView['refusals']> {
  if (error) return { run: MALFORMED_JOB };
  const refusals = await findRunNowRefusals(context, resource, cron);
  return refusals && !refusals.run && timing?.refusal?.failsEveryRun
    ? { run: timing.refusal.message }
    : refusals;
}

async function requireJob(viewer: Viewer, ref: JobRef): Promise<LiveJob> {
  const job = await findJob(viewer, ref);
  if (!job) throw createMissingError(viewer, ref);
  return job;
}

async function findJob(
  viewer: Viewer,
  ref: JobRef,
): Promise<LiveJob | undefined> {
  const store = getClusterOrThrow(viewer.clusters, ref.cluster);
  const loadSources = async () =>
    toJobSources(
      viewer,
      store,
      await viewer.jobs.getAll(store.clusterUid, [ref], viewer.clock.now()),
      [ref],
    );
  if (ref.kind === 'Schedule') {
    const schedule = await readSchedule(viewer, ref, viewer.readable);
    return toScheduleJob(await loadSources(), schedule);
  }
  const isKnown =
    ref.kind === 'Template'
      ? store.resolve(ref.namespace, []).kind === 'connected'
      : store.cronWorkflows.get(ref);
  const job = isKnown && toConnectedJob(await loadSources(), ref);
  return job && viewer.readable.includes(job.resource) ? job : undefined;
}

function createMissingError(viewer: Viewer, ref: JobRef): Error {
  const [gap] = findCronGaps(viewer.clusters, ref, viewer, ['cronWorkflows']);
  return gap
    ? new ServiceUnavailableError(
        `Can't read the ${ref.kind}s of the namespace ${ref.namespace}: ${gap.message}`,
      )
    : new NotFoundError(`${ref.kind} ${toResourceRef(ref)} was not found`);
}

async function prepareViews(
  viewer: Viewer,
  jobs: readonly LiveJob[],
  nextRunCount: number,
): Promise<ViewContext> {
  const getLastRuns = await loadLastRuns(viewer.history, jobs, viewer.readable);
  return { ...viewer, nextRunCount, getLastRuns };
}
