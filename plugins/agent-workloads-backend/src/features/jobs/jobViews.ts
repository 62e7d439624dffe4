import {
  hasRunEnded,
  type CronWorkflowView,
  type JobView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { toArchivedResource } from '../../core/api/read/WorkloadSnapshot';
import {
  listCronTimes,
  type CronWorkflow,
} from '../../core/domain/argo/cronWorkflow';
import { listScheduledTimes } from '../../core/domain/argo/listScheduledTimes';
import { assessJob, countMissing } from '../../core/domain/job/assessJob';
import type { JobHealth } from '../../core/domain/job/Job';
import { getFrequency } from '../../core/domain/job/ownTimes';
import { toKubeTimestamp } from '../../core/domain/time';
import { computeStanding } from '../../core/domain/workload/standing';
import { findCronProblem } from '../../core/kube/findCronProblem';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { JobServices } from './services';
import { getValueAccess, showArgoError } from './cronValues';
import { isLiveCron, type LiveCron, type LiveJob } from './LiveJob';

/** The inputs of a view, besides the job. */
export interface ViewContext extends CallContext<JobServices> {
  readable: AllowedWorkloads;
  values: AllowedWorkloads;
  nextRunCount: number;
  getLastRuns(job: LiveJob): JobView['lastRuns'];
}

const cronTimes = new WeakMap<
  CronWorkflow,
  { after: Date; count: number; times?: Date[] }
>();

export async function toJobView(
  context: ViewContext,
  job: LiveJob,
): Promise<JobView> {
  const health = assessJob(job, context.clock.now());
  const missingCount = countMissing(job);
  const { schedules = [] } = job.timing ?? {};
  return {
    ...describeTiming(context, job),
    kind: job.kind,
    state: health.state,
    ...(missingCount > 0 && { missingCount }),
    ...(schedules.length > 0 &&
      getFrequency(schedules) === 'Daily' && { isDaily: true }),
    ...((await mayReadRun(context, job, health.run))
      ? { message: await showMessage(context, job, health), run: health.run }
      : {
          message:
            "The reason is in a run that you don't have permission to view",
        }),
  };
}

/** A run keeps its owner when its job gets another one. */
export async function mayReadRun(
  { readable, history }: Pick<ViewContext, 'readable' | 'history'>,
  { resource, workloads }: LiveJob,
  name: string | undefined,
): Promise<boolean> {
  if (!name) return true;
  const live = workloads.find(each => each.resource.name === name);
  if (live) return readable.includes(live.resource);
  // Without a policy's conditions, whoever sees a job sees its runs.
  if (!readable.getPolicyFilter()) return true;
  const record = await history.findByName({ ...resource, name });
  return !record || readable.includes(toArchivedResource(record));
}

export async function toCronView(
  context: ViewContext,
  job: LiveCron,
): Promise<CronWorkflowView> {
  const { store, cron, timing } = job;
  const { concurrencyPolicy: policy } = cron.spec ?? {};
  const now = context.clock.now();
  const { error, message = '' } = assessJob(job, now);
  const findProblem = () =>
    timing?.uncheckedReason
      ? timing.refusal
      : findCronProblem(store, cron, now, job);
  const problem = error ? { message } : findProblem();
  const { owner = '', ...view } = describeTiming(context, job);
  return {
    ...view,
    owner,
    running: countActive(cron),
    uid: cron.metadata.uid,
    createdAt: cron.metadata.creationTimestamp,
    concurrencyPolicy:
      policy === 'Forbid' || policy === 'Replace' ? policy : 'Allow',
    state: timing?.pausedState ?? 'Active',
    problem: problem && (await showMessage(context, job, problem)),
  };
}

/** Argo's minimal CRDs accept any type in each field, so this passes none on unchecked. */
function describeTiming(
  context: ViewContext,
  job: LiveJob,
): Omit<JobView, 'kind' | 'state'> {
  const { resource, view, cron, workloads } = job;
  const { cluster, namespace, name } = resource;
  const pipeline = view.pipeline.name;
  const title = context.liveWorkloads.getPipelineTitle({
    cluster,
    namespace,
    pipeline,
  });
  // Argo's count lacks the runs that were started by hand, and is ahead of the runs that a page can list.
  const running = view.isExcluded
    ? countActive(cron)
    : workloads.filter(
        each =>
          !hasRunEnded(computeStanding(each.status)) &&
          context.readable.includes(each.resource),
      ).length;
  return {
    cluster,
    namespace,
    name,
    ...view,
    pipeline: { ...view.pipeline, title },
    ...(cron?.spec?.when && { isConditional: true }),
    nextRuns: listNextRuns(context, job)?.map(toKubeTimestamp),
    running,
    lastRuns: context.getLastRuns(job),
  };
}

function countActive(cron: CronWorkflow | undefined): number {
  const active = cron?.status?.active;
  return Array.isArray(active) ? active.length : 0;
}

function listNextRuns(
  { clock, nextRunCount: count }: ViewContext,
  { cron, timing, error }: LiveJob,
): Date[] | undefined {
  const after = clock.now();
  if (error) return undefined;
  if (timing?.pausedState) return [];
  if (cron) return getCronTimes(cron, after, count);
  return (
    timing?.schedules &&
    listScheduledTimes(timing.schedules, after.getTime(), count).map(
      time => new Date(time),
    )
  );
}

/** Keeps the times until the first has passed. Computing those of 50 rare schedules takes longer than the rest of a page. */
function getCronTimes(
  cron: CronWorkflow,
  after: Date,
  count: number,
): Date[] | undefined {
  const known = cronTimes.get(cron);
  const [first] = known?.times ?? [];
  if (known?.count === count && known.after <= after && first && after < first)
    return known.times;
  const times = listCronTimes(cron, { after, count });
  cronTimes.set(cron, { after, count, times });
  return times;
}

async function showMessage(
  context: ViewContext,
  job: LiveJob,
  { message, isFromArgo }: Pick<JobHealth, 'message' | 'isFromArgo'>,
): Promise<string | undefined> {
  if (!message || !isFromArgo || !isLiveCron(job)) return message;
  const access = await getValueAccess(context, context.values, job);
  return showArgoError(job, message, access);
}
