import type {
  DecisionView,
  GateDecision,
  GateView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  limitToToken,
  RUN_STOPS,
  viewerRights,
  type Viewer,
  type ViewerRights,
} from '../gates/viewer';
import { lastClaim } from '../../domain/gate/claim';
import { approversNow, deadlineNow } from '../../domain/gate/deadlines';
import { toSeconds } from '../../domain/time';
import {
  anotherSelection,
  judgeGate,
  NO_ANSWER,
  standingVotes,
} from '../../domain/gate/judgeGate';
import type { RecordedResolution } from '../../domain/gate/resolution';
import { readSelection } from '../../domain/gate/selection';
import type { SeenGate } from './SeenWorkload';

/** The inputs of a gate's view, besides the gate. */
export interface GateContext {
  viewer: Viewer | undefined;
  now: Date;
  /** Why the portal may not write to the cluster. */
  writeProblem?: string;
  /** True if the run must end early. */
  stopping?: boolean;
}

const TAMPERED: ViewerRights = {
  mayDecide: false,
  reason:
    'Somebody other than the portal changed the record of this gate, so nobody can decide here. Launch the workload again.',
};

/** A gate for the API, without decisions that the portal did not record. */
export function gateView(
  { gate, trusted }: SeenGate,
  context: GateContext,
): GateView {
  const decisions = trusted?.decisions ?? [];
  const {
    mac: _mac,
    resolution: _resolution,
    pipelineDigest: _pipelineDigest,
    escalation: _escalation,
    nothingFound: _nothingFound,
    policy,
    ...shown
  } = gate;
  const claim = lastClaim(decisions);
  return {
    ...shown,
    deadline: toSeconds(deadlineNow(trusted ?? gate)),
    terms: { ...gate.terms, approvers: approversNow(trusted ?? gate) },
    ...(trusted?.escalation && { escalatedAt: trusted.escalation.at }),
    ...(claim && { claimedBy: claim.assignee ?? claim.by }),
    ...(policy && { policy: policyView(policy) }),
    ...(trusted?.resolution && { outcome: outcomeView(trusted.resolution) }),
    decisions: decisions.map(decisionView),
    viewer: rightsAt(trusted, context),
    ...quorumOf({ ...gate, decisions }, context.now),
  };
}

function rightsAt(
  gate: WorkloadGate | undefined,
  { viewer, now, writeProblem, stopping }: GateContext,
): ViewerRights {
  if (writeProblem) return { mayDecide: false, reason: writeProblem };
  if (!gate) return TAMPERED;
  return stopping && gate.state === 'Waiting'
    ? RUN_STOPS
    : limitToToken(viewerRights(gate, viewer, now), viewer);
}

function policyView(
  policy: NonNullable<WorkloadGate['policy']>,
): NonNullable<GateView['policy']> {
  const {
    decisionId: _decisionId,
    shipped: _shipped,
    reasons = [],
    ...shown
  } = policy;
  return { ...shown, reasons };
}

function outcomeView({
  at: _at,
  mac: _mac,
  selection,
  ...shown
}: RecordedResolution): NonNullable<GateView['outcome']> {
  return {
    ...shown,
    ...(selection && { selection: readSelection({ selection }) }),
  };
}

/** A decision for the API, without internal fields. */
export function decisionView(decision: GateDecision): DecisionView {
  return {
    id: decision.id,
    by: decision.by,
    decision: decision.decision,
    selection: decision.selection ? readSelection(decision) : undefined,
    comment: decision.comment,
    assignee: decision.assignee,
    at: decision.at,
  } satisfies Record<keyof DecisionView, unknown>;
}

function quorumOf(
  gate: WorkloadGate & { decisions: GateDecision[] },
  now: Date,
): Pick<GateView, 'given' | 'missing'> {
  if (gate.state === 'Waiting') {
    // Only the reconciler reads evidence. It stores the result in the gate.
    const evidence = gate.evidenceChanged ? 'changed' : 'same';
    const { policy } = gate;
    const isSilent = policy?.reasons?.some(({ code }) => code === NO_ANSWER);
    const judgement = judgeGate(
      { ...gate, evidence },
      policy && isSilent ? { kind: 'failed', report: policy } : undefined,
      now,
    );
    if (judgement.kind === 'waiting')
      return {
        given: judgement.given,
        missing: policy?.deniedEdit
          ? [anotherSelection(policy.deniedEdit)]
          : judgement.missing,
      };
  }
  const { approvals } = standingVotes(gate);
  return { given: approvals.map(({ by }) => by), missing: [] };
}
