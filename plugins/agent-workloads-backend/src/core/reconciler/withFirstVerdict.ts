import { assessGate } from '../domain/workload/gates/assessGate';
import {
  isNodeRunning,
  type ObservedGate,
  type WaitingGate,
} from '../domain/gate/gateStates';
import type { ObservedWorkload } from '../domain/workload/observed';
import { evaluateGates } from './evaluateGates';
import { StaleEvidenceError } from './EvidenceCache';
import { observeGates } from './observeGates';
import type { ReconcilerPorts } from './ports';
import { reserveLimits } from './reserveLimits';

/**
 * Adds the verdict to a gate that opens in this reconcile, which saves a write and a reconcile. Its evidence isn't
 * sealed in the cluster yet, so a verdict that ends the gate or reserves anything is left to the next reconcile.
 */
export async function withFirstVerdict(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<ObservedWorkload> {
  const [gate, other] = observed.gates.filter(
    one => one.state === 'opening' || isNodeRunning(one),
  );
  const waiting = gate && !other ? toWaitingGate(gate) : undefined;
  if (!waiting?.check || observed.stops.blocker) return observed;
  const cached = {
    ...ports,
    cachedEvidence: new Map([[waiting.nodeId, waiting.check]]),
  };
  const withGate = (next: ObservedGate) => ({
    ...observed,
    gates: observed.gates.map(one => (one === gate ? next : one)),
  });
  try {
    const gates = await observeGates(
      cached,
      withGate({ ...waiting, check: undefined }),
      signal,
    );
    const evaluated = await evaluateGates(
      cached,
      { ...observed, gates },
      signal,
    );
    const reserved = await reserveLimits(cached, evaluated);
    const judged = reserved.gates.find(({ state }) => state === 'waiting');
    const next = judged && assessGate(reserved, judged);
    return next?.state === 'waiting' &&
      next.outcome?.kind === 'waiting' &&
      !next.escalation
      ? withGate(next)
      : observed;
  } catch (error) {
    if (error instanceof StaleEvidenceError) return observed;
    throw error;
  }
}

function toWaitingGate(gate: ObservedGate): WaitingGate | undefined {
  if (gate.state !== 'opening' || !isNodeRunning(gate)) return undefined;
  const { opened, evidence, ...rest } = gate;
  if (!opened || !evidence || 'problem' in evidence || evidence.invalid)
    return undefined;
  return {
    ...rest,
    state: 'waiting',
    record: opened.record,
    check: evidence.check,
    decisions: [],
    pipelineChanged: false,
    actionRecords: [],
    otherGates: [],
  };
}
