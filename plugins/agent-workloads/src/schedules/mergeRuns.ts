import type {
  WorkloadPage,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { selectLatestRuns } from '../list/selectLatestRuns';

/**
 * Adds the runs that only the cluster has to the first page of the archive: the unfinished ones, and those that have
 * just ended. A run can be in any of the lists, and is listed once, with its latest attempt.
 */
export function mergeRuns(
  archive: Pick<WorkloadPage, 'items' | 'nextCursor'>,
  unfinished: readonly WorkloadSummary[],
  ended: readonly WorkloadSummary[],
): WorkloadSummary[] {
  // Older ones are on the archive's later pages.
  const last = archive.nextCursor ? archive.items.at(-1) : undefined;
  const recent = ended.filter(run => !last || run.beganAt > last.beganAt);
  const runs = new Map<string, WorkloadSummary>();
  for (const run of [...unfinished, ...recent, ...archive.items])
    if (run.attempt >= (runs.get(run.uid)?.attempt ?? 0))
      runs.set(run.uid, run);
  return selectLatestRuns([...runs.values()], runs.size);
}
