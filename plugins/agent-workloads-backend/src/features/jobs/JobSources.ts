import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { MIN_STUCK_MS } from '../../core/domain/job/findStuckRun';
import {
  formatJobKey,
  getJobKey,
  type JobKey,
} from '../../core/domain/job/Job';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { StoredJob } from '../../core/storage/JobStore';
import type { JobServices } from './services';
import { getWatchedWorkflow } from './toActiveRun';

/** What is known about the jobs of one cluster, by their formatted keys. */
export interface JobSources {
  store: ClusterStore;
  records: ReadonlyMap<string, StoredJob>;
  /** Newest first. */
  workloads: ReadonlyMap<string, readonly LiveWorkload[]>;
}

/** With `only`, it has the workloads of at least these jobs. */
export function toJobSources(
  services: JobServices,
  store: ClusterStore,
  records: readonly StoredJob[],
  only?: readonly JobKey[],
): JobSources {
  const names = only && new Set(only.map(({ name }) => name));
  const workloads = listWorkloads(services, store).filter(
    live => names?.has(getWorkloadJobKey(live).name) ?? true,
  );
  return {
    store,
    records: new Map(records.map(each => [formatJobKey(each), each])),
    workloads: Map.groupBy(workloads, live =>
      formatJobKey(getWorkloadJobKey(live)),
    ),
  };
}

/** The jobs with a run that is old enough to be stuck. */
export function listSlowJobs(
  services: JobServices,
  store: ClusterStore,
): JobKey[] {
  const oldSince = services.clock.now().getTime() - MIN_STUCK_MS;
  return listWorkloads(services, store)
    .filter(each => {
      const createdAt = getWatchedWorkflow(each)?.metadata.creationTimestamp;
      return createdAt && Date.parse(createdAt) <= oldSince;
    })
    .map(getWorkloadJobKey);
}

/** The templates with an outside run that hasn't ended. One whose first run that is has no record yet. */
export function listActiveTemplates(
  services: JobServices,
  store: ClusterStore,
): JobKey[] {
  return listWorkloads(services, store)
    .filter(each => !each.kind.isLaunched && getWatchedWorkflow(each))
    .map(getWorkloadJobKey)
    .filter(({ kind }) => kind === 'Template');
}

function listWorkloads(
  { liveWorkloads, clock }: JobServices,
  store: ClusterStore,
): LiveWorkload[] {
  const { newestFirst } = liveWorkloads.list.read(clock.now());
  return newestFirst
    .map(row => row.source)
    .filter(live => live.store === store);
}

function getWorkloadJobKey(live: LiveWorkload): JobKey {
  const { resource, spec, schedule, trigger } = live;
  const pipeline = spec.orchestration.workflowTemplateRef;
  return getJobKey({
    namespace: resource.namespace,
    pipeline,
    schedule,
    trigger,
  });
}
