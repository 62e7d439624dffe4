import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadResource } from '../../core/api/permissions/resource';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { truncateObjective } from '../../core/api/views/workloadViews';
import {
  listCronSchedules,
  type CronWorkflow,
} from '../../core/domain/argo/cronWorkflow';
import { MALFORMED_JOB } from '../../core/domain/job/assessJob';
import {
  EMPTY_RECORD,
  formatJobKey,
  type Job,
  type JobKey,
} from '../../core/domain/job/Job';
import { isOwnRun, type OwnRuns } from '../../core/domain/job/ownRuns';
import { showsRunsOf } from '../../core/domain/workload/externalRun';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { readCronTiming } from '../../core/kube/findCronProblem';
import { findJobOrigin, findOwnJobRuns } from '../../core/kube/findJobOrigin';
import { isSameJob, type StoredJob } from '../../core/storage/JobStore';
import type { JobServices } from './services';
import { findScheduleOwner } from '../notifications';
import {
  getScheduledTemplateName,
  needsTakeover,
  readScheduleTiming,
  summarizeWorkloadTemplate,
  toLiveSchedule,
  type LiveSchedule,
} from '../schedules';
import type { JobSources } from './JobSources';
import type { OwnedJob } from './notices/checkJobs';
import { toActiveRun } from './toActiveRun';

/** A job, with what the pages and the notifications need besides its state. */
export interface LiveJob extends OwnedJob {
  store: ClusterStore;
  ownRuns?: OwnRuns;
  stored?: StoredJob;
  /** What permission rules see of its runs. */
  resource: WorkloadResource;
  cron?: CronWorkflow;
  schedule?: LiveSchedule;
  /** Its workloads in the cluster, newest first. */
  workloads: readonly LiveWorkload[];
  view: Pick<
    JobView,
    'title' | 'owner' | 'pipeline' | 'schedules' | 'timeZone' | 'isExcluded'
  >;
}

export type LiveCron = LiveJob & { cron: CronWorkflow };

const UNREADABLE =
  "The backend can't read its namespace. Ask an administrator to check the Setup page";
const EXCLUDED = "The namespace's excludedRuns leaves out its runs";

export function isLiveCron(job: LiveJob): job is LiveCron {
  return job.cron !== undefined;
}

/** The schedules and CronWorkflows in a cluster's caches. */
export function listScheduledJobs(
  { sealer }: JobServices,
  sources: JobSources,
): LiveJob[] {
  const { store } = sources;
  return [
    ...store.schedules.cache
      .list()
      .map(each => toScheduleJob(sources, toLiveSchedule(sealer, store, each))),
    ...store.cronWorkflows
      .list()
      .flatMap(
        ({ metadata }) =>
          toConnectedJob(sources, { ...metadata, kind: 'CronWorkflow' }) ?? [],
      ),
  ];
}

export function toScheduleJob(
  sources: JobSources,
  live: LiveSchedule,
): LiveJob {
  const { store, schedule, resource } = live;
  const { namespace, name } = resource;
  const { schedule: text, timeZone = 'Etc/UTC' } = schedule.spec;
  const pipeline = getScheduledTemplateName(schedule);
  const owner =
    resource.owner ?? findScheduleOwner(store, { namespace, pipeline });
  // In an environment, the schedule's own owner is usually the requester who has left.
  const recipient = needsTakeover(schedule)
    ? (findScheduleOwner(store, { namespace, pipeline }) ?? owner)
    : (resource.requester ?? owner);
  const { objective } = summarizeWorkloadTemplate(schedule);
  const kinds = ['workloads', 'workflows', 'schedules'] as const;
  return {
    ...readRuns(sources, { namespace, kind: 'Schedule', name }),
    ...(store.resolve(namespace, kinds).problem && {
      unseenReason: UNREADABLE,
    }),
    ...tryToRead(() => ({ timing: readScheduleTiming(live) })),
    schedule: live,
    resource,
    recipient: recipient?.toLowerCase(),
    view: {
      title: truncateObjective(objective),
      owner,
      pipeline,
      schedules: [text],
      timeZone,
    },
  };
}

/** A CronWorkflow or a template. Undefined unless its namespace shows all runs. */
export function toConnectedJob(
  sources: JobSources,
  key: JobKey,
): LiveJob | undefined {
  const { store } = sources;
  const { namespace, kind, name } = key;
  const place = store.resolve(namespace, ['workloads', 'externalWorkflows']);
  if (place.kind !== 'connected' || !place.connection.showAllRuns)
    return undefined;
  const { connection } = place;
  const { owner } = connection;
  const isCron = kind === 'CronWorkflow';
  const cron = isCron ? store.cronWorkflows.get(key) : undefined;
  const template = cron?.spec?.workflowSpec?.workflowTemplateRef;
  const isExcluded = !showsRunsOf([name, template?.name], connection);
  // While only the watch of CronWorkflows fails, the backend still sees the runs.
  const isStale = isCron && store.resolve(namespace, ['cronWorkflows']).problem;
  const uncheckedReason = (isExcluded && EXCLUDED) || (isStale && UNREADABLE);
  const { timing, ...unread } = tryToRead(() => ({
    timing: cron && readCronTiming(store, cron),
  }));
  return {
    ...readRuns(sources, key),
    ...unread,
    ...(place.problem && { unseenReason: UNREADABLE }),
    ...(isExcluded
      ? { runs: [], record: EMPTY_RECORD }
      : { recipient: owner.toLowerCase() }),
    timing: uncheckedReason
      ? {
          ...(!isStale && {
            pausedState: timing?.pausedState,
            refusal: timing?.refusal,
          }),
          uncheckedReason,
          handledAtMs: 0,
        }
      : timing,
    isGone: isCron && !cron && !isStale,
    cron,
    resource: { cluster: store.name, namespace, name, owner },
    view: {
      owner,
      pipeline: {
        name: getCronPipelineName(cron, name),
        kind: template?.clusterScope
          ? 'ClusterWorkflowTemplate'
          : 'WorkflowTemplate',
      },
      schedules: cron ? listCronSchedules(cron) : [],
      ...(typeof cron?.spec?.timezone === 'string' &&
        cron.spec.timezone && { timeZone: cron.spec.timezone }),
      ...(isExcluded && { isExcluded }),
    },
  };
}

/** The name of its template, or else of the job. */
export function getCronPipelineName(
  cron: CronWorkflow | undefined,
  jobName: string,
): string {
  const name = cron?.spec?.workflowSpec?.workflowTemplateRef?.name;
  return (typeof name === 'string' && name) || jobName;
}

function readRuns(
  { store, records, workloads }: JobSources,
  { namespace, kind, name }: JobKey,
): Omit<LiveJob, 'resource' | 'view'> {
  const key = { namespace, kind, name };
  const origin = findJobOrigin(store, key);
  const ownRuns = findOwnJobRuns(store, key);
  const stored = records.get(formatJobKey(key));
  const all = (workloads.get(formatJobKey(key)) ?? []).filter(run =>
    isOwnRun(ownRuns, run),
  );
  return {
    ...key,
    ...origin,
    store,
    ownRuns,
    stored,
    record:
      stored && isSameJob(stored, { ...key, ...origin })
        ? stored.record
        : EMPTY_RECORD,
    workloads: all,
    runs: [],
    ...tryToRead(() => ({
      runs: all.flatMap(live => toActiveRun(live) ?? []),
    })),
  };
}

/** Argo's minimal CRDs accept any type in each field, and one job's objects must not keep the others from being checked. */
function tryToRead(read: () => Partial<Job>): Partial<Job> {
  try {
    return read();
  } catch (error) {
    return { unseenReason: MALFORMED_JOB, error };
  }
}
