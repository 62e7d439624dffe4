import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readsApprovals } from '../contract/runFiles';
import { getEmptyProposalSummary } from '../workload/nothingFound';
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
 * Opens, escalates and evaluates a gate, once the controller has read everything. The status, its message and the next
 * effects all use this one evaluation.
 */
export function assessGate(
  observed: ObservedWorkload,
  gate: ObservedGate,
): ObservedGate {
  const opened = gate.record ? undefined : openGateIfReady(observed, gate);
  const record = gate.record ?? opened;
  const isForged = gate.record !== undefined && !gate.trusted;
  // Without a node, the gate may still wait: the nodes can be unavailable.
  const isOver = gate.node !== undefined && !isWaiting(gate);
  if (!record || isForged || isOver) return { ...gate, opened };
  const escalation = gate.record && escalateIfDue(observed, gate.record);
  const outcome = evaluateGate(
    {
      ...record,
      ...(escalation && { escalation }),
      decisions: gate.decisions,
      // A gate that opens in this reconcile has the evidence that was just read.
      evidence: gate.check?.kind ?? (opened ? 'same' : 'unreadable'),
      leavesTargetUnchanged: leavesTargetUnchanged(observed, gate),
    },
    gate.verdict,
    observed.now,
  );
  return { ...gate, opened, escalation, outcome };
}

/** Steps that don't read approved.json would act anyway, so an agent could skip the owner with an empty proposal. */
function leavesTargetUnchanged(
  { target, run, usage }: ObservedWorkload,
  { check }: ObservedGate,
): boolean {
  return Boolean(
    target &&
      run &&
      readsApprovals(run.mountedFiles) &&
      getEmptyProposalSummary(check, usage),
  );
}

/** Creates the record when the evidence is readable. If the gate is already over, uses what is known. */
function openGateIfReady(
  { now, run, attempt, terms, seals, spec }: ObservedWorkload,
  gate: ObservedGate,
): WorkloadGate | undefined {
  const { node, openingEvidence } = gate;
  if (!run || !node || !openingEvidence) return undefined;
  const deadline = computeGateDeadline(node, spec.timeouts.suspendGate);
  const end = getClosingTime({ terms, deadline });
  const isOver = !isWaiting(gate) || (end !== undefined && now >= end);
  if ('problem' in openingEvidence && !isOver) return undefined;
  return createGateRecord({
    run,
    node,
    attempt,
    terms,
    deadline,
    ...('digest' in openingEvidence
      ? {
          evidenceDigest: openingEvidence.digest,
          proposalDigest: openingEvidence.proposalDigest,
          doneBefore: openingEvidence.doneBefore,
        }
      : { evidenceDigest: openingEvidence.fallback }),
    seals,
  });
}

/** Adds the escalation approvers once the first deadline has passed. */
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
