import type {
  AgentWorkloadStatus,
  GateTerms,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { MAX_GATES } from '../pipeline/walkPipeline';
import { isNodeRunning, type ObservedGate } from './gateStates';
import { listMissingApprovals } from './requirements';
import { parseNodeMessage } from './resolution';

// A loop in a connected namespace can have any number of gates. The status has those that wait and the latest others,
// and the archive has all.

/** Of the 32 decisions that the status can hold. */
const MAX_PENDING_APPROVALS = 24;
const MAX_DECISIONS_WITH_ENDED_GATES = 12;

/** Adds the ended gates that only the archive still has. */
export function withArchivedGates(
  gates: readonly WorkloadGate[] = [],
  archived: readonly WorkloadGate[] = [],
): WorkloadGate[] {
  const known = new Set(gates.map(({ nodeId }) => nodeId));
  return [
    ...archived.filter(
      ({ nodeId, state }) => state !== 'Waiting' && !known.has(nodeId),
    ),
    ...gates,
  ];
}

/** Leaves out the gates that must wait for room in the status, and those that a deleted workload decided. */
export function selectTrackedGates(
  gates: readonly ObservedGate[],
  getTerms: (node: { id: string }, open?: WorkloadGate) => GateTerms,
): ObservedGate[] {
  const open = gates.flatMap(gate =>
    gate.state !== 'opening' && gate.record.state === 'Waiting'
      ? getTerms({ id: gate.record.nodeId }, gate.record)
      : [],
  );
  const admitted: ObservedGate[] = [];
  for (const gate of gates) {
    if (gate.state !== 'opening' || !isNodeRunning(gate)) continue;
    open.push(getTerms(gate.node));
    if (open.length > 1 && !fitsIntoStatus(open)) break;
    admitted.push(gate);
  }
  return gates.filter(gate => {
    if (gate.state !== 'opening') return true;
    if (isNodeRunning(gate)) return admitted.includes(gate);
    // A pending node waits for a lock.
    if (gate.node.phase === 'Pending') return false;
    return (
      gate.nodeResolution ??
      gate.inherited ??
      !parseNodeMessage(gate.node.message)
    );
  });
}

function fitsIntoStatus(open: readonly GateTerms[]): boolean {
  const approvals = open
    .flatMap(terms => listMissingApprovals(terms, []))
    .reduce((sum, { count }) => sum + count, 0);
  return open.length <= MAX_GATES && approvals <= MAX_PENDING_APPROVALS;
}

/** Drops the oldest ended gates until the status has room. Archive the whole status first. */
export function trimEndedGates(
  status: AgentWorkloadStatus,
): AgentWorkloadStatus {
  const { gates = [] } = status;
  const kept = new Set(gates);
  let decisions = gates.flatMap(gate => gate.decisions ?? []).length;
  for (const gate of gates.filter(({ state }) => state !== 'Waiting')) {
    if (kept.size <= MAX_GATES && decisions <= MAX_DECISIONS_WITH_ENDED_GATES)
      break;
    kept.delete(gate);
    decisions -= gate.decisions?.length ?? 0;
  }
  return kept.size === gates.length ? status : { ...status, gates: [...kept] };
}
