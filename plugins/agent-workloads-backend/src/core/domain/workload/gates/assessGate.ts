import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readsApprovals } from '../../contract/runFiles';
import { getEmptyProposalSummary } from '../nothingFound';
import type { ObservedWorkload } from '../observed';
import {
  computeGateDeadline,
  findDueEscalation,
  getConnectedDeadline,
  getClosingTime,
} from '../../gate/deadlines';
import { toKubeTimestamp } from '../../time';
import { evaluateGate } from '../../gate/evaluateGate';
import {
  type ObservedGate,
  type WaitingGate,
  type OpeningGate,
  isNodeRunning,
} from '../../gate/gateStates';
import { describeInvalidProposal } from './invalidProposal';
import { computeGateTerms, computeConfigDigest } from './gateTerms';
import { assertNever } from '../../assertNever';
import { getGateName } from '../../run/getGateName';
import { truncate } from '../../text';

/**
 * Opens, escalates and evaluates a gate, once the controller has read everything. The status, its message and the next
 * effects all use this one evaluation.
 */
export function assessGate(
  observed: ObservedWorkload,
  gate: ObservedGate,
): ObservedGate {
  if (observed.stage === 'ended') return gate;
  switch (gate.state) {
    case 'opening':
      if (describeInvalidProposal(observed, gate)) return gate;
      return { ...gate, opened: openGateIfReady(observed, gate) };
    case 'waiting':
      return evaluateWaitingGate(observed, gate);
    case 'missing':
      return {
        ...gate,
        escalation: observed.run && escalateIfDue(observed, gate.record),
      };
    case 'resolving':
    case 'executing':
    case 'ended':
    case 'forged':
      return gate;
    default:
      return assertNever(gate);
  }
}

function evaluateWaitingGate(
  observed: ObservedWorkload,
  gate: WaitingGate,
): WaitingGate {
  const escalation = escalateIfDue(observed, gate.record);
  const outcome = evaluateGate(
    {
      ...gate.record,
      ...(escalation && { escalation }),
      decisions: gate.decisions,
      evidence: gate.check?.kind ?? 'unreadable',
      leavesTargetUnchanged: leavesTargetUnchanged(observed, gate),
    },
    gate.verdict,
    observed.now,
  );
  return { ...gate, escalation, outcome };
}

/** Steps that don't read approved.json would act anyway, so an agent could skip the owner with an empty proposal. */
function leavesTargetUnchanged(
  { target, run, usage }: ObservedWorkload,
  { check }: WaitingGate,
): boolean {
  return Boolean(
    target &&
    run &&
    readsApprovals(run.mountedFiles) &&
    getEmptyProposalSummary(check, usage),
  );
}

/**
 * Creates the record when the evidence is readable. If the gate is already over, uses what is known. The terms, times
 * and digests never change afterwards.
 */
function openGateIfReady(
  observed: ObservedWorkload,
  gate: OpeningGate,
): OpeningGate['opened'] {
  const { now, run, attempt, seals, spec, kind } = observed;
  const { node, evidence } = gate;
  if (!run || !evidence) return undefined;
  const terms = gate.inherited?.terms ?? computeGateTerms(observed, node);
  const deadline = kind.enforcesLimits
    ? computeGateDeadline(node, spec.timeouts.suspendGate)
    : getConnectedDeadline(run, node);
  const end = getClosingTime({ terms, deadline });
  const isOver = !isNodeRunning(gate) || (end !== undefined && now >= end);
  if ('problem' in evidence && !isOver) return undefined;
  const { digest, proposalDigest, doneBefore } =
    'digest' in evidence ? evidence : { digest: evidence.fallback };
  const sealed = seals.sealGate({
    // The name of a loop's node contains its item. Policies know a team's retried gate by Argo's own name.
    name: truncate(
      kind.usesConnection ? node.displayName : getGateName(node),
      253,
    ),
    nodeId: node.id,
    workflowUid: run.uid,
    attempt,
    openedAt: node.startedAt ?? run.createdAt,
    deadline,
    terms,
    evidenceDigest: digest,
    ...(proposalDigest && { proposalDigest }),
    ...(doneBefore && { doneBefore }),
    pipelineDigest: run.pipelineDigest,
  });
  const connection = kind.usesConnection && observed.connection;
  const record = {
    ...sealed,
    ...(connection && { configDigest: computeConfigDigest(connection) }),
  };
  const undecided = { ...record, decisions: [], evidence: 'same' as const };
  return { record, outcome: evaluateGate(undecided, undefined, now) };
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
