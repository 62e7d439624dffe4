import { MIN_STUCK_MS } from '../../core/domain/job/findStuckRun';
import { formatJobKey } from '../../core/domain/job/Job';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import { getWorkloadJobKey, listWorkloads, toJobSources } from './JobSources';
import { listScheduledJobs, toConnectedJob, type LiveJob } from './LiveJob';
import { toActiveRun } from './toActiveRun';

/** The scheduled jobs of a cluster, and all others that have failed or may have a stuck run. */
export async function loadJobsToCheck(
  services: CoreServices,
  store: ClusterStore,
): Promise<LiveJob[]> {
  const { jobs: table, clock } = services;
  const oldSince = clock.now().getTime() - MIN_STUCK_MS;
  const slow = listWorkloads(services, store)
    .filter(each => Date.parse(toActiveRun(each)?.createdAt ?? '') <= oldSince)
    .map(getWorkloadJobKey);
  const records = [
    ...(await table.list(store.clusterUid, { withFailedTemplates: true })),
    ...(await table.getAll(
      store.clusterUid,
      slow.filter(({ kind }) => kind === 'Template'),
    )),
  ];
  const sources = toJobSources(services, store, records);
  const jobs = listScheduledJobs(services, sources);
  const others = new Map(
    [...records, ...slow].map(key => [formatJobKey(key), key]),
  );
  jobs.forEach(job => others.delete(formatJobKey(job)));
  return jobs.concat(
    [...others.values()]
      .filter(({ kind }) => kind !== 'Schedule')
      .flatMap(key => toConnectedJob(sources, key) ?? []),
  );
}
