import { formatJobKey } from '../../core/domain/job/Job';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { JobServices } from './services';
import { listSlowJobs, toJobSources } from './JobSources';
import { listScheduledJobs, toConnectedJob, type LiveJob } from './LiveJob';

/** The scheduled jobs of a cluster, and all others that have failed or may have a stuck run. */
export async function loadJobsToCheck(
  services: JobServices,
  store: ClusterStore,
): Promise<LiveJob[]> {
  const { jobs: table } = services;
  const now = services.clock.now();
  const slow = listSlowJobs(services, store);
  const records = [
    ...(await table.list(store.clusterUid, now)),
    ...(await table.getAll(
      store.clusterUid,
      slow.filter(({ kind }) => kind === 'Template'),
      now,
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
