import type {
  DecidedGate,
  ShownGateState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  classifyResolution,
  GATE_STATE_TITLES,
} from '../../domain/gate/shownState';
import { maskLoopItems } from '../../domain/run/masking/loopItems';
import type { AttemptRecord } from '../../storage/history/History';
import type { GateServices } from './services';
import { buildArchiveSearch } from '../views/buildArchiveQuery';
import type { Caller, CallerWith } from '../callers/CallerResolver';
import { createRunMask } from '../masking/createRunMask';
import { maskAnswers } from '../masking/maskGate';
import { getGateMasks } from '../read/getAttemptMask';
import { readAttempt } from '../read/loadAttempt';
import { createTermFilter } from '../views/createSearchFilter';
import { findStoredRevocation } from '../views/findRevocation';
import { listGateValues, type GateValue } from '../views/listGateValues';
import { listRowValues } from '../views/listRowValues';
import { loadPersonTexts, matchesGateRow } from '../views/searchGates';
import { buildViewContext } from '../views/buildViewContext';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { toWorkloadSummary } from '../views/workloadViews';

type Reader = Caller & CallerWith<'values' | 'logs'>;

/** A decided gate as it was recorded, without masks. */
export interface StoredDecision {
  gate: DecidedGate;
  openedAt: string;
  isConnected: boolean;
}

/** A decided gate as the caller may see it. It can outlive its run. */
export interface ShownDecision {
  gate: DecidedGate;
  values: GateValue[];
  run?: WorkloadSnapshot;
  record?: AttemptRecord;
}

/** Adds what only the gate's attempt knows: the exact outcome, the values, and which of them are secret. */
export async function showDecision(
  services: GateServices,
  stored: StoredDecision,
  caller: Reader,
): Promise<ShownDecision> {
  const found = await findRun(services, stored.gate, caller);
  const standing = await getShownState(services, stored, found.run);
  const gate = {
    ...stored.gate,
    ...(standing !== stored.gate.outcome && { standing }),
  };
  if (!stored.isConnected) return { ...found, gate, values: [] };
  const { nodeId, gateName = '', answers } = gate;
  const { run, record } = found;
  const attempt = record
    ? services.attempts.fromRecord(record)
    : run && (await readAttempt(services, run));
  const byName = createRunMask(services.configSecrets);
  const { mask, answerMask } = attempt
    ? (await getGateMasks(services, attempt))(nodeId)
    : { mask: byName, answerMask: byName };
  return {
    ...found,
    gate: {
      ...gate,
      gateName: maskLoopItems(gateName, mask),
      ...(answers && { answers: maskAnswers(answers, answerMask) }),
    },
    values:
      attempt && caller.values.includes(attempt.resource)
        ? listGateValues(attempt, nodeId, mask)
        : [],
  };
}

async function findRun(
  { clusters, history, liveWorkloads }: GateServices,
  gate: DecidedGate,
  caller: Reader,
): Promise<Pick<ShownDecision, 'run' | 'record'>> {
  const { cluster, uid, attempt } = gate;
  const clusterUid = clusters.get(cluster)?.clusterUid;
  if (!uid || !clusterUid) return {};
  const live = liveWorkloads.find(gate);
  const record =
    live?.attempt === attempt
      ? undefined
      : await history.get({ clusterUid, workloadUid: uid, attempt });
  const current = live?.attempt === attempt ? live : undefined;
  const run = record ? liveWorkloads.getArchivedSnapshot(record) : current;
  return run && caller.readable.includes(run.resource) ? { run, record } : {};
}

async function getShownState(
  services: GateServices,
  { gate, openedAt }: StoredDecision,
  run: WorkloadSnapshot | undefined,
): Promise<ShownGateState> {
  if (gate.isBypassed) return 'Bypassed';
  // Only the gate of a proposal can have more than the recorded outcome.
  if (run?.kind.usesConnection) return gate.outcome;
  const { trusted } =
    run
      ?.gates()
      .find(
        each =>
          each.gate.nodeId === gate.nodeId && each.gate.openedAt === openedAt,
      ) ?? {};
  if (!run || !trusted?.resolution)
    return gate.nothingProposed ? 'NothingProposed' : gate.outcome;
  return trusted.state === 'Approved' &&
    (await findStoredRevocation(services, run))
    ? 'Revoked'
    : classifyResolution(trusted, trusted.resolution);
}

/** Keeps the decisions that have every term, in their own row or in what the list of runs searches of their attempt. */
export async function searchDecisions<T extends ShownDecision>(
  services: GateServices,
  decisions: readonly T[],
  text: string,
  caller: Reader,
): Promise<T[]> {
  const view = buildViewContext(services, caller);
  const search = buildArchiveSearch(text, caller.values);
  const uids = decisions.flatMap(({ gate }) => gate.uid ?? []);
  const getPerson = await loadPersonTexts(
    services,
    decisions.flatMap(({ gate }) => [gate.requester, ...gate.by]),
  );
  let found = [...decisions];
  for (const term of search.terms) {
    const archived = await services.history.listMatchingAttempts(uids, {
      ...search,
      terms: [term],
    });
    const matchesLive = createTermFilter(term, view);
    found = found.filter(({ gate, values, run }) => {
      const { uid, attempt, answers = {} } = gate;
      const shown = gate.standing ?? gate.outcome;
      const texts = [
        gate.objective,
        gate.name,
        gate.pipeline,
        view.getTitle(gate),
        gate.gateName,
        GATE_STATE_TITLES[shown] ?? shown,
        gate.target,
        ...[gate.requester, ...gate.by].flatMap(getPerson),
      ];
      const given = Object.entries(answers).map(([name, value]) => ({
        name,
        value,
      }));
      return (
        matchesGateRow(term, { texts, values: [...values, ...given] }) ||
        (run && !run.archived && matchesLive(run)) ||
        archived.some(key => key.workloadUid === uid && key.attempt === attempt)
      );
    });
  }
  return found;
}

/** Adds to each gate its values, and its attempt as a row of the list of runs, with the same permissions and masks. */
export async function withDecidedRuns(
  services: GateServices,
  decisions: readonly ShownDecision[],
  caller: Reader,
): Promise<DecidedGate[]> {
  const view = buildViewContext(services, caller);
  const found = decisions.flatMap(({ run, record }) =>
    run ? { run, record } : [],
  );
  const rows = found.map(({ run }) => run);
  const records = found.map(({ record }) => record);
  const runValues = await listRowValues(services, rows, caller.values, records);
  return decisions.map(({ gate, values, run }) => ({
    ...gate,
    ...(values.length > 0 && { parameters: values }),
    run: run && {
      ...toWorkloadSummary(run, view),
      ...runValues[rows.indexOf(run)],
      ...(gate.standing === 'Revoked' && { gateOutcome: gate.standing }),
    },
  }));
}
