import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { pickRowValues, toRowValues, type RowValues } from './rowValues';

/** For each run that has parameters, those that tell it from the other runs of its pipeline. */
export function findRowValues(
  runs: readonly WorkloadSummary[],
): ReadonlyMap<WorkloadSummary, RowValues> {
  const rows = runs.flatMap(run =>
    run.parameters?.length ? { run, values: toRowValues(run.parameters) } : [],
  );
  return new Map(
    rows.map(({ run, values }) => [
      run,
      pickRowValues(
        values,
        rows
          .filter(other => other.run.pipeline.name === run.pipeline.name)
          .map(other => other.values),
      ),
    ]),
  );
}
