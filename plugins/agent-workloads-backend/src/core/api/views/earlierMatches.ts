import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ViewServices } from './services';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';
import { buildArchiveSearch } from './buildArchiveQuery';
import { listRowValues } from './listRowValues';
import { toAttemptKey, type WorkloadSnapshot } from '../read/WorkloadSnapshot';

/** By workload UID, the earlier attempt that a search finds where the current one doesn't match. */
export type EarlierMatches = ReadonlyMap<string, number>;

export function findEarlierMatches(
  { history }: ViewServices,
  rows: readonly WorkloadSnapshot[],
  text: string,
  values: AllowedWorkloads,
): Promise<EarlierMatches> {
  return history.findEarlierMatches(
    rows.map(toAttemptKey),
    buildArchiveSearch(text, values),
  );
}

/** The `matchedAttempt` of each row, in the same order. Its values are protected as on that attempt's own page. */
export async function showEarlierMatches(
  services: ViewServices,
  rows: readonly WorkloadSnapshot[],
  matches: EarlierMatches,
  /** Undefined if the rows have no values. */
  values: AllowedWorkloads | undefined,
): Promise<Array<WorkloadSummary['matchedAttempt']>> {
  const found = await Promise.all(
    rows.flatMap(row => {
      const attempt = matches.get(row.uid);
      return attempt
        ? services.history.get({ ...toAttemptKey(row), attempt })
        : [];
    }),
  );
  const records = found.flatMap(record => record ?? []);
  const snapshots = records.map(record =>
    services.liveWorkloads.getArchivedSnapshot(record),
  );
  const shown = values
    ? await listRowValues(services, snapshots, values, records)
    : [];
  return rows.map(({ uid }) => {
    const attempt = matches.get(uid);
    const index = snapshots.findIndex(each => each.uid === uid);
    const { state, standing } = snapshots[index] ?? {};
    return attempt
      ? { attempt, state, standing, parameters: shown[index]?.parameters }
      : undefined;
  });
}
