import type { DecidedGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasAllWords, toSearchWords } from '../../domain/searchWords';
import type { GateServices } from './services';
import { buildArchiveSearch } from '../views/buildArchiveQuery';
import type { Caller, CallerWith } from '../callers/CallerResolver';
import { createSearchFilter } from '../views/createSearchFilter';
import { listRowValues } from '../views/listRowValues';
import { buildViewContext } from '../views/buildViewContext';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { toWorkloadSummary } from '../views/workloadViews';

type Reader = Caller & CallerWith<'values' | 'logs'>;

/** Returns a filter for these gates. It finds what the list of runs finds, but only in each gate's own attempt. */
export async function searchDecidedGates(
  services: GateServices,
  gates: readonly DecidedGate[],
  text: string,
  caller: Reader,
): Promise<(gate: DecidedGate) => boolean> {
  const archived = await services.history.listMatchingAttempts(
    gates.flatMap(({ uid }) => uid ?? []),
    buildArchiveSearch(text, caller.values),
  );
  const matches = createSearchFilter(text, buildViewContext(services, caller));
  const words = toSearchWords(text);
  return gate => {
    const { uid, attempt, objective, name, pipeline } = gate;
    const live = findLiveAttempt(services, gate);
    return (
      (live && matches(live)) ||
      archived.some(
        key => key.workloadUid === uid && key.attempt === attempt,
      ) ||
      // A decision can outlive its run.
      hasAllWords(words, [objective, name, pipeline])
    );
  };
}

/** Adds to each gate its attempt as a row of the list of runs, with the same permissions and masks. */
export async function withDecidedRuns(
  services: GateServices,
  gates: readonly DecidedGate[],
  caller: Reader,
): Promise<DecidedGate[]> {
  const { clusters, history, liveWorkloads } = services;
  const loaded = await Promise.all(
    gates.map(async gate => {
      const { cluster, uid, attempt } = gate;
      const live = findLiveAttempt(services, gate);
      const clusterUid = clusters.get(cluster)?.clusterUid;
      const record =
        !live && uid && clusterUid
          ? await history.get({ clusterUid, workloadUid: uid, attempt })
          : undefined;
      const row = live ?? (record && liveWorkloads.getArchivedSnapshot(record));
      return row && caller.readable.includes(row.resource)
        ? [{ gate, row, record }]
        : [];
    }),
  );
  const found = loaded.flat();
  const values = await listRowValues(
    services,
    found.map(({ row }) => row),
    caller.values,
    found.map(({ record }) => record),
  );
  const view = buildViewContext(services, caller);
  const runs = new Map(
    found.map(({ gate, row }, index) => [
      gate,
      { ...toWorkloadSummary(row, view), ...values[index] },
    ]),
  );
  return gates.map(gate => ({ ...gate, run: runs.get(gate) }));
}

function findLiveAttempt(
  { liveWorkloads }: GateServices,
  gate: DecidedGate,
): WorkloadSnapshot | undefined {
  const live = gate.uid ? liveWorkloads.find(gate) : undefined;
  return live?.attempt === gate.attempt ? live : undefined;
}
