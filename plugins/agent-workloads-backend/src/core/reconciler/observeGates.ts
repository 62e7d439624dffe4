import { stringifyError } from '@backstage/errors';
import { assessGate } from '../domain/gate/assessGate';
import {
  getVerifiedProposal,
  type EvidenceCheck,
} from '../domain/gate/evidence';
import {
  isExecutingActions,
  isWaiting,
  type ObservedGate,
} from '../domain/gate/observedGates';
import {
  mergeSharedActionRecords,
  type OtherGate,
} from '../domain/gate/sharedActions';
import {
  findCurrentAction,
  hasQueuedApprovedActions,
  isQueuedOrRunning,
} from '../domain/actions/actionRecords';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { Run } from '../domain/run/readWorkflow';
import { readOtherGates } from '../storage/runFiles/readOtherGates';
import { evaluateGatePolicy } from './evaluateGatePolicy';
import {
  compareEvidence,
  openRunFiles,
  readOpeningEvidence,
  type GateReconcileContext,
} from './gateEvidence';
import type { ReconcilerPorts } from './ports';
import { recordObjections } from './trackObjections';

/** Reads what is outside the cluster: the evidence of gates, and the verdicts on waiting gates. Then judges each gate. */
export async function observeGates(
  ports: ReconcilerPorts,
  o: ObservedWorkload,
  signal: AbortSignal,
): Promise<ObservedGate[]> {
  const { run } = o;
  if (!run || o.stage === 'ended') return o.gates;
  const gates: ObservedGate[] = [];
  for (const gate of o.gates)
    gates.push(
      assessGate(o, await gatherGateState(ports, o, run, gate, signal)),
    );
  return gates;
}

async function gatherGateState(
  ports: ReconcilerPorts,
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
  signal: AbortSignal,
): Promise<ObservedGate> {
  const seen = { observed: o, run, gate, signal };
  if (gate.node && !gate.record)
    return { ...gate, opening: await readOpeningEvidence(ports, seen) };
  if (!canResolveGate(o, run, gate)) {
    // A stop or a deletion must not wait for the database.
    await recordObjections(ports, seen).catch(error =>
      ports.logger.warn('Failed to record objections', {
        error: stringifyError(error),
      }),
    );
    return gate;
  }
  await recordObjections(ports, seen);
  const work = isExecutingActions(gate)
    ? (await openRunFiles(ports, seen).getGateActions(gate.nodeId)).items
    : undefined;
  // The portal has its own copy of what is approved, so the evidence only matters again for the steps.
  const current = work && findCurrentAction(work);
  if (current && (isQueuedOrRunning(current) || hasQueuedApprovedActions(work)))
    return { ...gate, work };
  const { check, otherGates } = await withOtherGates(
    ports,
    seen,
    await compareEvidence(ports, seen),
  );
  // Ask also if people have decided: what the policy denies never runs.
  const verdict = gate.resolution
    ? undefined
    : await evaluateGatePolicy(ports, { ...seen, check, otherGates });
  const early = check.kind === 'same' ? check.work : undefined;
  const own = work ?? early;
  const items = own && mergeSharedActionRecords(own, otherGates);
  return { ...gate, check, verdict, otherGates, work: items };
}

/** If the other gates are not readable, neither is this one: nobody knows which actions they share. */
async function withOtherGates(
  ports: ReconcilerPorts,
  seen: GateReconcileContext,
  check: EvidenceCheck,
): Promise<{ check: EvidenceCheck; otherGates: OtherGate[] }> {
  const uses = check.kind === 'same' && check.uses;
  const proposal = getVerifiedProposal(check);
  if (!uses || !proposal) return { check, otherGates: [] };
  try {
    const gate = { nodeId: seen.gate.nodeId, proposal, uses };
    const otherGates = await readOtherGates(openRunFiles(ports, seen), gate);
    return { check, otherGates };
  } catch (error) {
    const problem = stringifyError(error);
    return { check: { kind: 'unreadable', problem }, otherGates: [] };
  }
}

/** Re-read the evidence before resolving a gate, for people and for the policy. */
function canResolveGate(
  o: ObservedWorkload,
  run: Run,
  gate: ObservedGate,
): boolean {
  return (
    gate.record !== undefined &&
    gate.trusted &&
    isWaiting(gate) &&
    !run.ended &&
    o.stop === undefined &&
    run.shutdown === undefined &&
    !o.workload.metadata.deletionTimestamp
  );
}
