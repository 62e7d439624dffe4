import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObservedWorkload } from '../workload/observed';
import { getClosingTime, findDueEscalation } from './deadlines';
import {
  computeGateDeadline,
  isWaiting,
  createGateRecord,
  type ObservedGate,
} from './observedGates';
import { toKubeTimestamp } from '../time';
import { evaluateGate } from './evaluateGate';

/**
 * Opens, escalates and judges a gate, once the pass has read everything. The status, its words and the next actions all
 * use this one judgement.
 */
export function assessGate(
  o: ObservedWorkload,
  gate: ObservedGate,
): ObservedGate {
  const opened = gate.record ? undefined : openGateIfReady(o, gate);
  const record = gate.record ?? opened;
  const isForged = gate.record !== undefined && !gate.trusted;
  // Without a node, the gate may still wait: the nodes can be out of reach.
  const isOver = gate.node !== undefined && !isWaiting(gate);
  if (!record || isForged || isOver) return { ...gate, opened };
  const escalation = gate.record && escalateIfDue(o, gate.record);
  const judgement = evaluateGate(
    {
      ...record,
      ...(escalation && { escalation }),
      decisions: gate.decisions,
      // A gate that opens in this pass has the evidence that the pass just read.
      evidence: gate.check?.kind ?? (opened ? 'same' : 'unreadable'),
    },
    gate.verdict,
    o.now,
  );
  return { ...gate, opened, escalation, judgement };
}

/** Creates the record when the evidence is readable. If the gate is already over, uses what is known. */
function openGateIfReady(
  { now, run, attempt, terms, seals, spec }: ObservedWorkload,
  gate: ObservedGate,
): WorkloadGate | undefined {
  const { node, opening } = gate;
  if (!run || !node || !opening) return undefined;
  const deadline = computeGateDeadline(node, spec.timeouts.suspendGate);
  const end = getClosingTime({ terms, deadline });
  const isOver = !isWaiting(gate) || (end !== undefined && now >= end);
  if ('problem' in opening && !isOver) return undefined;
  return createGateRecord({
    run,
    node,
    attempt,
    terms,
    deadline,
    ...('digest' in opening
      ? {
          evidenceDigest: opening.digest,
          proposalDigest: opening.proposalDigest,
          doneBefore: opening.doneBefore,
        }
      : { evidenceDigest: opening.fallback }),
    seals,
  });
}

/** Lets more people decide if the first deadline has passed. */
function escalateIfDue(
  { now, seals }: ObservedWorkload,
  record: WorkloadGate,
): WorkloadGate['escalation'] {
  const next = findDueEscalation(record, now);
  return (
    next &&
    seals.sealEscalation(record, {
      at: toKubeTimestamp(next.at),
      deadline: toKubeTimestamp(next.deadline),
    })
  );
}
