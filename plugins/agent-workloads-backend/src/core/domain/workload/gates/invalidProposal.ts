import type { AgentWorkloadStatus } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findReachable } from '../../findReachable';
import type { Run } from '../../run/Run';
import type { ObservedWorkload } from '../observed';
import { computeGateDeadline, getClosingTime } from '../../gate/deadlines';
import { listUpstreamNodes } from '../../gate/evidence';
import type { ObservedGate, OpeningGate } from '../../gate/gateStates';
import { listGateNodes } from '../../gate/unopenedGates';

/** Reason of the condition `Succeeded` from the moment when an invalid proposal ends the attempt. */
export const INVALID_PROPOSAL = 'InvalidProposal';
export const INVALID_PROPOSAL_PREFIX = 'The proposal is invalid';

const UNFINISHED_PHASES = ['NotStarted', 'Pending', 'Running', 'Waiting'];

/** The error of an attempt that fails because of its proposal. */
export function getProposalError({
  conditions = [],
}: Pick<AgentWorkloadStatus, 'conditions'>): string | undefined {
  return conditions.find(({ reason }) => reason === INVALID_PROPOSAL)?.message;
}

/** The run is only stopped once the status has the error, so that neither a crash nor an S3 outage can lose it. */
export function getRecordedProposalError({
  workload: { status },
  attempt,
  kind,
}: ObservedWorkload): string | undefined {
  return status?.attempt === attempt && kind.hasProposals
    ? getProposalError(status)
    : undefined;
}

/** Why a gate never opens. One that was resumed in Argo still gets a record, which says that it was bypassed. */
export function describeInvalidProposal(
  observed: ObservedWorkload,
  gate: ObservedGate,
): string | undefined {
  if (gate.state !== 'opening' || gate.node.phase === 'Succeeded')
    return undefined;
  const { evidence } = gate;
  const problem =
    evidence && 'digest' in evidence ? evidence.invalid : undefined;
  return (
    getRecordedProposalError(observed) ??
    (problem && `${INVALID_PROPOSAL_PREFIX}. ${problem}`)
  );
}

/** The error with which the attempt must fail now, if any. */
export function findProposalError(
  observed: ObservedWorkload,
): string | undefined {
  const { run, stop, terms, spec, now } = observed;
  const recorded = getRecordedProposalError(observed);
  if (recorded || !run || run.shutdown || stop) return recorded;
  const gates = observed.gates.filter(
    (gate): gate is OpeningGate =>
      describeInvalidProposal(observed, gate) !== undefined,
  );
  const [first] = gates;
  if (!first) return undefined;
  const deadline = computeGateDeadline(first.node, spec.timeouts.suspendGate);
  const end = getClosingTime({ terms, deadline });
  const canWait =
    gates.every(({ node }) => node.phase === 'Running') && !(end && now >= end);
  return canWait && hasOtherGatedWork(run, gates)
    ? undefined
    : describeInvalidProposal(observed, first);
}

/** True if a stop would cancel a parallel gate with another proposal, or interrupt the steps that it approved. */
function hasOtherGatedWork(run: Run, invalid: readonly OpeningGate[]): boolean {
  const children = new Map(run.graph.map(view => [view.id, view.children]));
  const listFrom = (ids: string[]) =>
    findReachable(ids, id => children.get(id) ?? []);
  const ids = invalid.map(({ nodeId }) => nodeId);
  const own = new Set([
    ...listFrom(ids),
    ...ids.flatMap(id => [...listUpstreamNodes(run, id)]),
  ]);
  const gated = listFrom(listGateNodes(run).map(({ id }) => id));
  return run.graph.some(
    ({ id, phase }) =>
      gated.has(id) && !own.has(id) && UNFINISHED_PHASES.includes(phase),
  );
}
