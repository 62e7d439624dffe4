import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findSearchedNames,
  pickRowValues,
  toRowValues,
  type RowValues,
} from './rowValues';

/**
 * For each run that has parameters: those that a rule matched, those that the search found, and those that tell it from
 * the other runs of its pipeline. If there are none of these, the first ones. If the search found an earlier attempt, they
 * are that attempt's.
 */
export function findRowValues(
  runs: readonly WorkloadSummary[],
  search = '',
): ReadonlyMap<WorkloadSummary, RowValues> {
  const rows = runs.flatMap(run => {
    const { parameters } = run.matchedAttempt ?? run;
    return parameters?.length ? { run, values: toRowValues(parameters) } : [];
  });
  return new Map(
    rows.map(({ run, values }) => {
      const peers = rows
        .filter(other => other.run.pipeline.name === run.pipeline.name)
        .map(other => other.values);
      const first = [
        ...(run.ruleParameters ?? []),
        ...findSearchedNames(values, search),
      ];
      // A list has less room than the inbox, and nobody decides from it.
      const telling = new Map(
        [...values].filter(
          ([name, value]) =>
            first.includes(name) ||
            peers.some(peer => peer.get(name) !== value),
        ),
      );
      return [
        run,
        pickRowValues(
          telling.size > 0 ? telling : values,
          peers,
          first,
          search,
        ),
      ];
    }),
  );
}
