import { findOwnRuns } from '../../kube/findJobOrigin';
import type { Caller } from '../callers/CallerResolver';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import type { ViewServices } from './services';

const LAST_RUNS = 30;
const MIN_RUNS = 3;

/** The median duration of the other runs of a workload's pipeline, in seconds. Undefined if too few have completed. */
export async function findUsualDuration(
  { clusters, history }: ViewServices,
  { uid, resource, spec }: WorkloadSnapshot,
  { readable }: Caller,
): Promise<number | undefined> {
  const { cluster, namespace } = resource;
  const pipeline = spec.orchestration.workflowTemplateRef.name;
  const allOf = [
    readable.getFilter(resource),
    findOwnRuns(clusters.get(cluster), { namespace, pipeline }),
  ].flatMap(filter => filter ?? []);
  const runs = await history.listCompletionTimes(
    { cluster, namespace, pipeline },
    { limit: LAST_RUNS, exceptUid: uid, filter: { allOf } },
  );
  const durations = runs
    .map(run => Date.parse(run.finishedAt) - Date.parse(run.startedAt))
    .filter(ms => ms >= 0)
    .sort((a, b) => a - b);
  const median = durations[Math.floor(durations.length / 2)];
  return median === undefined || durations.length < MIN_RUNS
    ? undefined
    : Math.round(median / 1000);
}
