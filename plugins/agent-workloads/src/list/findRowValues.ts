import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { pickRowValues, toRowValues, type RowValues } from './rowValues';

/** For each run that has parameters, those that tell it from the other runs of its pipeline. If none does, the first ones. */
export function findRowValues(
  runs: readonly WorkloadSummary[],
): ReadonlyMap<WorkloadSummary, RowValues> {
  const rows = runs.flatMap(run =>
    run.parameters?.length ? { run, values: toRowValues(run.parameters) } : [],
  );
  return new Map(
    rows.map(({ run, values }) => {
      const peers = rows
        .filter(other => other.run.pipeline.name === run.pipeline.name)
        .map(other => other.values);
      // A list has less room than the inbox, and nobody decides from it.
      const differing = new Map(
        [...values].filter(([name, value]) =>
          peers.some(peer => peer.get(name) !== value),
        ),
      );
      return [
        run,
        pickRowValues(differing.size > 0 ? differing : values, peers),
      ];
    }),
  );
}
