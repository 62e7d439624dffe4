import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isUserOrGroup } from '../../domain/pipeline/connected/launchers';
import {
  parseSearch,
  type SearchTerm,
} from '../../domain/workload/parseSearch';
import { toSearchPair } from '../../domain/workload/toSearchValues';
import { getAttemptMask } from '../read/getAttemptMask';
import { readAttempt } from '../read/loadAttempt';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { createTermFilter } from './createSearchFilter';
import { listGateValues, type GateValue } from './listGateValues';
import type { ViewServices } from './services';
import { toWorkloadSummary, type ViewContext } from './workloadViews';

/** What the row of a gate shows. It must be masked for the caller, because a match would reveal the rest. */
export interface GateRow {
  texts: ReadonlyArray<string | undefined>;
  values: readonly GateValue[];
}

/** A search reads every waiting run. Snapshots are immutable. */
const waitingValues = new WeakMap<WorkloadSnapshot, GateValue[][]>();

export function matchesGateRow(
  { text, pair }: SearchTerm,
  { texts, values }: GateRow,
): boolean {
  const needle = toSearchText(text);
  const sought = pair && toSearchPair(pair);
  return (
    [...texts, ...values.map(({ value }) => value)].some(
      each => each && toSearchText(each).includes(needle),
    ) || values.some(each => sought && toSearchPair(each).startsWith(sought))
  );
}

/** Returns the texts by which a search finds a person: the name in their ref, and the one that rows show. */
export async function loadPersonTexts(
  { members }: Pick<ViewServices, 'members'>,
  people: ReadonlyArray<string | undefined>,
): Promise<(ref: string | undefined) => string[]> {
  const refs = people.flatMap(ref => (ref && isUserOrGroup(ref) ? ref : []));
  // Rows also show the name in the ref while the catalog is unavailable.
  const getName = await members.loadDisplayNames(refs).catch(() => undefined);
  return ref =>
    ref ? [ref.slice(ref.lastIndexOf('/') + 1), getName?.(ref) ?? ''] : [];
}

/** The UIDs of the runs with a waiting gate whose row in the inbox has every term. */
export async function findWaitingMatches(
  services: ViewServices,
  text: string,
  view: ViewContext,
): Promise<Set<string>> {
  const { caller, now } = view;
  const terms = parseSearch(text).terms.map(term => ({
    term,
    matchesRun: createTermFilter(term, view),
  }));
  const runs = services.liveWorkloads.list
    .read(now)
    .newestFirst.map(({ source }) => source)
    .filter(
      run => run.openGates.length > 0 && caller.readable.includes(run.resource),
    );
  const getPerson = await loadPersonTexts(
    services,
    runs.map(({ resource }) => resource.requester),
  );
  const found = await Promise.all(
    runs.map(async run => {
      const { gates, pipeline, requester, target } = toWorkloadSummary(
        run,
        view,
      );
      const values =
        run.kind.usesConnection && caller.values?.includes(run.resource)
          ? await readWaitingValues(services, run)
          : [];
      const shared = [pipeline.title, target, ...getPerson(requester)];
      const isFound = gates.some(({ name, title = name }, index) => {
        const row = { texts: [title, ...shared], values: values[index] ?? [] };
        return terms.every(
          ({ term, matchesRun }) =>
            matchesRun(run) || matchesGateRow(term, row),
        );
      });
      return isFound ? [run.uid] : [];
    }),
  );
  return new Set(found.flat());
}

/** In the order of `openGates`. */
async function readWaitingValues(
  services: ViewServices,
  run: WorkloadSnapshot,
): Promise<GateValue[][]> {
  const known = waitingValues.get(run);
  if (known) return known;
  const attempt = await readAttempt(services, run);
  if (!attempt) return [];
  const mask = await getAttemptMask(services, attempt);
  const values = run.openGates.map(({ gate }) =>
    listGateValues(attempt, gate.nodeId, mask),
  );
  waitingValues.set(run, values);
  return values;
}
