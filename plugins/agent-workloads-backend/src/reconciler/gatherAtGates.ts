import { assessGate } from '../domain/gate/assessGate';
import {
  isAtWork,
  isWaiting,
  type ObservedGate,
} from '../domain/gate/observedGates';
import {
  currentItem,
  hasApprovedWork,
  isMoving,
} from '../domain/portalActions/work';
import type { Observed } from '../domain/workload/observed';
import type { Run } from '../domain/run/readWorkflow';
import { askPolicy } from './askPolicy';
import { compareEvidence, filesOf, openingEvidence } from './gateEvidence';
import type { ReconcilerPorts } from './ports';

/** Reads what is outside the cluster: the evidence of gates, and the verdicts on waiting gates. Then judges each gate. */
export async function gatherAtGates(
  ports: ReconcilerPorts,
  o: Observed,
  signal: AbortSignal,
): Promise<ObservedGate[]> {
  const { run } = o;
  if (!run || o.stage === 'ended') return o.gates;
  const gates: ObservedGate[] = [];
  for (const gate of o.gates)
    gates.push(assessGate(o, await gatherAt(ports, o, run, gate, signal)));
  return gates;
}

async function gatherAt(
  ports: ReconcilerPorts,
  o: Observed,
  run: Run,
  gate: ObservedGate,
  signal: AbortSignal,
): Promise<ObservedGate> {
  const seen = { observed: o, run, gate, signal };
  if (gate.node && !gate.record)
    return { ...gate, opening: await openingEvidence(ports, seen) };
  if (!mayResolve(o, run, gate)) return gate;
  const work = isAtWork(gate)
    ? (await filesOf(ports, seen).workAt(gate.nodeId)).items
    : undefined;
  // The portal has its own copy of what is approved, so the evidence only matters again for the steps.
  const current = work && currentItem(work);
  if (current && (isMoving(current) || hasApprovedWork(work)))
    return { ...gate, work };
  const check = await compareEvidence(ports, seen);
  // Ask also if people have decided: what the policy denies never runs.
  const verdict = gate.resolution
    ? undefined
    : await askPolicy(ports, { ...seen, check });
  const early = check.kind === 'same' ? check.work : undefined;
  return { ...gate, check, verdict, work: work ?? early };
}

/** Re-read the evidence before resolving a gate, for people and for the policy. */
function mayResolve(o: Observed, run: Run, gate: ObservedGate): boolean {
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
