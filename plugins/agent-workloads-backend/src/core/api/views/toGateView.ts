import type {
  DecisionView,
  GateDecision,
  GateView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  limitToToken,
  RUN_STOPPING_DENIAL,
  getViewerPermissions,
  type Viewer,
  type ViewerPermissions,
} from '../callers/viewer';
import { findActiveClaim } from '../../domain/gate/claim';
import {
  getCurrentApprovers,
  getCurrentDeadline,
} from '../../domain/gate/deadlines';
import { toKubeTimestamp } from '../../domain/time';
import {
  describePolicyDenial,
  evaluateGate,
  ENGINE_UNAVAILABLE_CODE,
  getEffectiveVotes,
} from '../../domain/gate/evaluateGate';
import { describeErrorBlock } from '../../domain/rules/policyErrors';
import {
  toShownResolution,
  type RecordedResolution,
} from '../../domain/gate/resolution';
import { getQuorum, listQuorumApprovers } from '../../domain/gate/requirements';
import { readSelection } from '../../domain/gate/selection';
import type { GateSnapshot } from '../read/WorkloadSnapshot';
import {
  getShownDigest,
  listCurrentApprovals,
  listOutdatedApprovals,
} from '../../domain/gate/seenVerdicts';
import { isSuperseded, pickRevisedFields } from '../../domain/gate/revision';
import { getShownGateState } from '../../domain/gate/shownState';
import { isStartGate } from '../../domain/run/start/startGateId';

/** The inputs of a gate's view, besides the gate. */
export interface GateContext {
  viewer: Viewer | undefined;
  now: Date;
  /** Why the backend may not write to the cluster. */
  writeProblem?: string;
  /** True if the run must end early. */
  stopping?: boolean;
}

const TAMPERED: ViewerPermissions = {
  mayDecide: false,
  reason:
    "This gate's record was changed outside Backstage, or its integrity key was removed, so it can't be approved or rejected. Launch a new run.",
};

/** A gate for the API, without decisions that the backend did not record. */
export function toGateView(
  { gate: stored, trusted }: GateSnapshot,
  context: GateContext,
): GateView {
  const gate = {
    ...stored,
    ...pickRevisedFields(trusted ?? stored),
    revision: trusted?.revision,
  };
  const decisions = trusted?.decisions ?? [];
  const {
    mac: _mac,
    resolution: _resolution,
    pipelineDigest: _pipelineDigest,
    escalation: _escalation,
    extension: _extension,
    nothingFound: _nothingFound,
    approvedOutputs: _approvedOutputs,
    artifactDigests: _artifactDigests,
    revision,
    policy,
    ...publicFields
  } = gate;
  const claim = findActiveClaim(decisions);
  const approvals = trusted ? getEffectiveVotes(trusted).approvals : [];
  const outdated =
    trusted?.state === 'Waiting'
      ? listOutdatedApprovals(trusted, approvals)
      : [];
  const inDoubt = approvals.find(approval => approval.doubt);
  const standing = trusted && getShownGateState(trusted);
  return {
    ...publicFields,
    ...(standing && standing !== gate.state && { standing }),
    ...(inDoubt &&
      gate.state === 'Waiting' && {
        approverProblems: [
          `The gate needs a second approval, because the catalog couldn't confirm who requested the run or chose its values when ${inDoubt.by} approved. If the catalog was only unavailable, they can withdraw and approve again`,
        ],
      }),
    ...(isStartGate(gate.nodeId) && { beforeStart: true }),
    ...(!trusted && { isUnverified: true }),
    evidenceDigest: getShownDigest(gate),
    ...(revision && {
      revision: {
        number: revision.number,
        at: revision.at,
        changes: revision.changes,
      },
    }),
    ...(outdated.length > 0 && { outdated: outdated.map(({ by }) => by) }),
    deadline: toKubeTimestamp(getCurrentDeadline(trusted ?? gate)),
    terms: {
      ...gate.terms,
      requiredApprovals: getQuorum(gate.terms, approvals),
      approvers: gate.terms.rules
        ? listQuorumApprovers(gate.terms)
        : getCurrentApprovers(trusted ?? gate),
    },
    ...(trusted?.escalation && { escalatedAt: trusted.escalation.at }),
    ...(claim && { claimedBy: claim.assignee ?? claim.by }),
    ...(policy && { policy: toPolicyView(policy) }),
    ...(trusted?.resolution && {
      outcome: {
        ...toOutcomeView(trusted.resolution),
        state: toShownResolution(trusted, trusted.resolution).state,
      },
    }),
    decisions: decisions.map(decision => toDecisionView(decision, gate)),
    viewer: getGatePermissions(trusted, context),
    ...computeQuorum({ ...gate, decisions }, context.now),
  };
}

function getGatePermissions(
  gate: WorkloadGate | undefined,
  { viewer, now, writeProblem, stopping }: GateContext,
): ViewerPermissions {
  if (writeProblem) return { mayDecide: false, reason: writeProblem };
  if (!gate) return TAMPERED;
  return stopping && gate.state === 'Waiting'
    ? RUN_STOPPING_DENIAL
    : limitToToken(getViewerPermissions(gate, viewer, now), viewer);
}

function toPolicyView(
  policy: NonNullable<WorkloadGate['policy']>,
): NonNullable<GateView['policy']> {
  const {
    decisionId: _decisionId,
    shipped: _shipped,
    allowedBefore: _allowedBefore,
    reasons = [],
    ...publicFields
  } = policy;
  return { ...publicFields, reasons };
}

function toOutcomeView({
  at: _at,
  mac: _mac,
  selection,
  ...publicFields
}: RecordedResolution): NonNullable<GateView['outcome']> {
  return {
    ...publicFields,
    ...(selection && { selection: readSelection({ selection }) }),
  };
}

/** A decision for the API, without internal fields. */
export function toDecisionView(
  decision: GateDecision,
  gate: Pick<WorkloadGate, 'revision'> = {},
): DecisionView {
  return {
    id: decision.id,
    by: decision.by,
    decision: decision.decision,
    selection: decision.selection ? readSelection(decision) : undefined,
    comment: decision.comment,
    assignee: decision.assignee,
    at: decision.at,
    isSuperseded: isSuperseded(gate, decision) || undefined,
  } satisfies Record<keyof DecisionView, unknown>;
}

function computeQuorum(
  gate: WorkloadGate & { decisions: GateDecision[] },
  now: Date,
): Pick<GateView, 'given' | 'missing'> {
  if (gate.state === 'Waiting') {
    // Only the reconciler reads evidence. It stores the result in the gate.
    const evidence = gate.evidenceChanged ? 'changed' : 'same';
    const { policy } = gate;
    const isEngineUnavailable = policy?.reasons?.some(
      ({ code }) => code === ENGINE_UNAVAILABLE_CODE,
    );
    const outcome = evaluateGate(
      { ...gate, evidence },
      policy && isEngineUnavailable
        ? { kind: 'failed', report: policy }
        : undefined,
      now,
    );
    const denial = describePolicyDenial(
      policy && {
        kind: 'verdict',
        report: policy,
        deniedEdit: policy.deniedEdit,
      },
    );
    const obstacle = denial ?? describeErrorBlock(gate.terms, policy);
    if (outcome.kind === 'waiting')
      return {
        given: outcome.given,
        missing: obstacle ? [obstacle] : outcome.missing,
      };
  }
  const { approvals } = getEffectiveVotes(gate);
  // Earlier versions counted outdated approvals, and their outcomes say so.
  const current = listCurrentApprovals(gate, approvals);
  const counted = approvals.filter(
    vote => current.includes(vote) || gate.resolution?.by.includes(vote.by),
  );
  return { given: counted.map(({ by }) => by), missing: [] };
}
