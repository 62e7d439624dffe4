import type { LiveWorkload } from '../../core/api/workloads/LiveWorkloads';
import { groupBy } from '../../core/domain/groupBy';
import {
  formatJobKey,
  getJobKey,
  type JobKey,
} from '../../core/domain/job/Job';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { StoredJob } from '../../core/storage/JobStore';
import type { CoreServices } from '../../core/wiring/createCoreServices';

/** What is known about the jobs of one cluster, by their formatted keys. */
export interface JobSources {
  store: ClusterStore;
  records: ReadonlyMap<string, StoredJob>;
  /** Newest first. */
  workloads: ReadonlyMap<string, readonly LiveWorkload[]>;
}

export function toJobSources(
  services: CoreServices,
  store: ClusterStore,
  records: readonly StoredJob[],
): JobSources {
  return {
    store,
    records: new Map(records.map(each => [formatJobKey(each), each])),
    workloads: groupBy(listWorkloads(services, store), live =>
      formatJobKey(getWorkloadJobKey(live)),
    ),
  };
}

export function listWorkloads(
  { liveWorkloads, clock }: CoreServices,
  store: ClusterStore,
): LiveWorkload[] {
  const { newestFirst } = liveWorkloads.list.read(clock.now());
  return newestFirst
    .map(row => row.source)
    .filter(live => live.store === store);
}

export function getWorkloadJobKey(live: LiveWorkload): JobKey {
  const { resource, spec, schedule, trigger } = live;
  const pipeline = spec.orchestration.workflowTemplateRef;
  return getJobKey({
    namespace: resource.namespace,
    pipeline,
    schedule,
    trigger,
  });
}
