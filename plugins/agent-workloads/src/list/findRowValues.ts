import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findSearchedNames,
  pickRowValues,
  toRowValues,
  type RowValues,
} from './rowValues';

const MAX_IN_LIST = 3;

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
    return parameters?.length
      ? { run, values: toRowValues(parameters, run) }
      : [];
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
            first.includes(name) || isTelling(name, value, peers),
        ),
      );
      return [
        run,
        pickRowValues(
          telling.size > 0 ? telling : values,
          peers,
          first,
          search,
          peers.length > 1 ? MAX_IN_LIST : undefined,
        ),
      ];
    }),
  );
}

/** A switch tells a run from the others only if it isn't in its usual position. */
function isTelling(
  name: string,
  value: string,
  peers: readonly RowValues[],
): boolean {
  const same = peers.filter(peer => peer.get(name) === value).length;
  return /^(true|false)$/.test(value)
    ? same <= peers.length / 2
    : same < peers.length;
}
