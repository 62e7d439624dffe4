import type {
  GateView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getCurrentApprovers,
  getCurrentDeadline,
} from '../../domain/gate/deadlines';
import { mayApprove } from '../../domain/gate/authors';
import { toKubeTimestamp } from '../../domain/time';
import {
  acceptsDecisions,
  getEffectiveVotes,
} from '../../domain/gate/evaluateGate';
import {
  formatResolution,
  toShownResolution,
} from '../../domain/gate/resolution';
import { listCurrentApprovals } from '../../domain/gate/seenVerdicts';
import type { Person } from '../permissions/roles/resolvePerson';

/** A person who looks at a gate. */
export interface Viewer extends Omit<Person, 'actor'> {
  /** True if the user has the permission `agentworkload.gate.decide` for the workload. */
  permitted: boolean;
  /** Who wrote what the workload runs. The user may be one of them. */
  authors?: readonly string[];
}

/** Whether a person may decide at a gate, and why not. */
export type ViewerPermissions = GateView['viewer'];

/** Nobody decides while a run ends early: an approval would have no effect. */
export const RUN_STOPPING_DENIAL = {
  mayDecide: false,
  code: 'resolved',
  reason: 'The run is stopping, so it can no longer be approved.',
} as const satisfies ViewerPermissions;

type ViewerDenial = Required<Pick<ViewerPermissions, 'code' | 'reason'>>;

const isSameRef = (left: string, right: string) =>
  left.toLowerCase() === right.toLowerCase();

/**
 * Checks if a person may decide at a gate. The page and the API use this same check. `gate` must contain only decisions
 * with a valid seal.
 */
export function getViewerPermissions(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
  now: Date,
): ViewerPermissions {
  const denial = findGateDenial(gate, now) ?? findViewerDenial(gate, viewer);
  if (!denial) return { mayDecide: true };
  const canWithdraw = viewer !== undefined && mayWithdraw(gate, viewer, now);
  return {
    mayDecide: false,
    ...denial,
    ...(canWithdraw && { mayWithdraw: true }),
  };
}

/** Explains why a token that does not come from a browser sign-in is refused. Undefined if the token is accepted. */
export function findTokenDenial(
  { missingClaim }: Pick<Viewer, 'missingClaim'>,
  what: string,
): string | undefined {
  return (
    missingClaim &&
    `You can't ${what} with this token, because it lacks the claim ${missingClaim}. MCP clients never get this claim. In a browser, reload the page or sign in again. If that doesn't help, ask an administrator to add the claim in the sign-in resolver.`
  );
}

/**
 * Removes the permissions that the viewer's token can't use. This is separate from `getViewerPermissions`, so that an MCP client can
 * still list the gates that wait for its user.
 */
export function limitToToken(
  permissions: ViewerPermissions,
  viewer: Viewer | undefined,
): ViewerPermissions {
  if (permissions.code === 'not-approver' && viewer?.hasOnlyTokenGroups)
    return {
      mayDecide: false,
      reason:
        'The catalog is unavailable, so it is unknown whether you can approve. Reload the page in a moment.',
    };
  const reason = viewer && findTokenDenial(viewer, 'decide');
  return reason && (permissions.mayDecide || permissions.mayWithdraw)
    ? { mayDecide: false, reason }
    : permissions;
}

export function findGateDenial(
  gate: WorkloadGate,
  now: Date,
): ViewerDenial | undefined {
  if (gate.resolution) {
    const { state, by } = toShownResolution(gate, gate.resolution);
    const reason = `This gate is closed: ${formatResolution({ state, by })}.`;
    return { code: 'resolved', reason };
  }
  if (gate.state !== 'Waiting') {
    const reason = `This gate is closed: ${gate.state}.`;
    return { code: 'resolved', reason };
  }
  if (gate.terms.mode === 'Policy') {
    return {
      code: 'policy-only',
      reason: 'This gate is decided by policy only.',
    };
  }
  return acceptsDecisions(gate, now)
    ? undefined
    : {
        code: 'expired',
        reason: `This gate expired at ${toKubeTimestamp(
          getCurrentDeadline(gate),
        )}.`,
      };
}

/**
 * Anyone who could have approved may continue approved actions with their credentials. Undefined if
 * this user may.
 */
export function findContinueDenial(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
): string | undefined {
  return findViewerDenial({ ...gate, decisions: [] }, viewer)?.reason;
}

function findViewerDenial(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
): ViewerDenial | undefined {
  if (!viewer) {
    return {
      code: 'not-approver',
      reason: 'Sign in to decide.',
    };
  }
  if (!viewer.permitted) {
    return {
      code: 'no-permission',
      reason: 'You need the permission agentworkload.gate.decide.',
    };
  }
  if (!mayApprove(gate.terms, viewer.userEntityRef, viewer.authors)) {
    return {
      code: 'self-approval',
      reason: isSameRef(gate.terms.requester ?? '', viewer.userEntityRef)
        ? "You can't approve your own request."
        : "You can't approve a run whose values you chose. You launched or scheduled the run's values before, created its batch or one that it was copied from, or started or retried the run in Argo.",
    };
  }
  if (hasDecided(gate, viewer)) {
    return {
      code: 'already-decided',
      reason: "You've already submitted your decision.",
    };
  }
  return findNonApproverDenial(gate, viewer);
}

/** True if this person's approval counts and can be withdrawn. */
export function mayWithdraw(
  gate: WorkloadGate,
  { userEntityRef }: Pick<Viewer, 'userEntityRef'>,
  now: Date,
): boolean {
  const votes = getEffectiveVotes(gate);
  return (
    findGateDenial(gate, now) === undefined &&
    votes.approvals.some(({ by }) => isSameRef(by, userEntityRef))
  );
}

/** An approval can stop counting: the evidence or the verdicts changed, another selection replaced it, or the policy denies it. */
function hasDecided(gate: WorkloadGate, viewer: Viewer): boolean {
  const { veto, approvals } = getEffectiveVotes(gate);
  const validApprovals =
    gate.evidenceChanged || gate.policy?.deniedEdit
      ? []
      : listCurrentApprovals(gate, approvals);
  return [...(veto ? [veto] : []), ...validApprovals].some(({ by }) =>
    isSameRef(by, viewer.userEntityRef),
  );
}

/** Without approvers, nobody may decide. */
function findNonApproverDenial(
  gate: WorkloadGate,
  viewer: Viewer,
): ViewerDenial | undefined {
  const approvers = getCurrentApprovers(gate);
  const ownRefs = [viewer.userEntityRef, ...viewer.ownershipEntityRefs];
  if (
    approvers.some(approver => ownRefs.some(ref => isSameRef(ref, approver)))
  ) {
    return undefined;
  }
  if (approvers.length > 0)
    return {
      code: 'not-approver',
      reason: `Only ${approvers.join(', ')} can approve.`,
    };
  return {
    code: 'not-approver',
    reason:
      gate.problem === undefined
        ? "This gate has no approvers. Ask the pipeline's owner to add some."
        : 'This gate has no approvers.',
  };
}
