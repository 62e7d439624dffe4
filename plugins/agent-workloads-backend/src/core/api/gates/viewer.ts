import type {
  GateView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { approversNow, deadlineNow } from '../../domain/gate/deadlines';
import { toSeconds } from '../../domain/time';
import { acceptsDecisions, standingVotes } from '../../domain/gate/judgeGate';
import { resolutionText } from '../../domain/gate/resolution';

/** A person who looks at a gate. */
export interface Viewer {
  userEntityRef: string;
  /** The user and their groups, from the catalog. */
  ownershipEntityRefs: readonly string[];
  /** True if the user has the permission `agentworkload.gate.decide` for the workload. */
  permitted: boolean;
  /** Set if the config requires this claim and the request's token lacks it. */
  missingClaim?: string;
}

/** Whether a person may decide at a gate, and why not. */
export type ViewerRights = GateView['viewer'];

/** Nobody decides while a run ends early: an approval would have no effect. */
export const RUN_STOPS = {
  mayDecide: false,
  code: 'resolved',
  reason: 'The run is being stopped, so nobody can decide any more.',
} as const satisfies ViewerRights;

type Refusal = Required<Pick<ViewerRights, 'code' | 'reason'>>;

const same = (left: string, right: string) =>
  left.toLowerCase() === right.toLowerCase();

/**
 * Checks if a person may decide at a gate. The page and the API use this same check. `gate` must contain only decisions
 * with a valid seal.
 */
export function viewerRights(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
  now: Date,
): ViewerRights {
  const refusal = refuse(gate, viewer, now);
  if (!refusal) return { mayDecide: true };
  const canWithdraw = viewer !== undefined && mayWithdraw(gate, viewer, now);
  return {
    mayDecide: false,
    ...refusal,
    ...(canWithdraw && { mayWithdraw: true }),
  };
}

/** Explains why a token that does not come from a browser sign-in is refused. Undefined if the token is accepted. */
export function whyNotInteractive(
  { missingClaim }: Pick<Viewer, 'missingClaim'>,
  what: string,
): string | undefined {
  return (
    missingClaim &&
    `You can't ${what} with this token, because it lacks the claim ${missingClaim}. MCP clients never get this claim. In a browser, reload the page or sign in again. If that doesn't help, ask an administrator to add the claim in the sign-in resolver.`
  );
}

/**
 * Removes the rights that the viewer's token can't use. This is separate from `viewerRights`, so that an MCP client can
 * still list the gates that wait for its user.
 */
export function limitToToken(
  rights: ViewerRights,
  viewer: Viewer | undefined,
): ViewerRights {
  const reason = viewer && whyNotInteractive(viewer, 'decide');
  return reason && (rights.mayDecide || rights.mayWithdraw)
    ? { mayDecide: false, reason }
    : rights;
}

function refuse(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
  now: Date,
): Refusal | undefined {
  return refuseEveryone(gate, now) ?? refusePerson(gate, viewer);
}

function refuseEveryone(gate: WorkloadGate, now: Date): Refusal | undefined {
  if (gate.resolution) {
    const { state, by } = gate.resolution;
    const reason = `This gate is closed: ${resolutionText({ state, by })}.`;
    return { code: 'resolved', reason };
  }
  if (gate.state !== 'Waiting') {
    const reason = `This gate is closed: ${gate.state}.`;
    return { code: 'resolved', reason };
  }
  if (gate.terms.mode === 'Policy') {
    return {
      code: 'policy-only',
      reason: 'Only the policy decides at this gate.',
    };
  }
  return acceptsDecisions(gate, now)
    ? undefined
    : {
        code: 'expired',
        reason: `The time for this gate ended at ${toSeconds(
          deadlineNow(gate),
        )}.`,
      };
}

/** Whoever could have approved may let approved actions run with their rights. Undefined if this person may. */
export function whyNotContinue(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
): string | undefined {
  return refusePerson({ ...gate, decisions: [] }, viewer)?.reason;
}

function refusePerson(
  gate: WorkloadGate,
  viewer: Viewer | undefined,
): Refusal | undefined {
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
  const { requester, allowSelfApproval } = gate.terms;
  if (
    !allowSelfApproval &&
    requester !== undefined &&
    same(requester, viewer.userEntityRef)
  ) {
    return {
      code: 'self-approval',
      reason: 'You requested this run. Another person must decide.',
    };
  }
  if (hasDecided(gate, viewer)) {
    return {
      code: 'already-decided',
      reason: 'You have already decided at this gate.',
    };
  }
  return refuseStranger(gate, viewer);
}

/** True if this person's approval counts and can be withdrawn. */
export function mayWithdraw(
  gate: WorkloadGate,
  { userEntityRef }: Pick<Viewer, 'userEntityRef'>,
  now: Date,
): boolean {
  const votes = standingVotes({ ...gate, decisions: gate.decisions ?? [] });
  return (
    refuseEveryone(gate, now) === undefined &&
    votes.approvals.some(({ by }) => same(by, userEntityRef))
  );
}

/** An approval can stop counting: the evidence changed, or another selection replaced it, or the policy denies it. */
function hasDecided(gate: WorkloadGate, viewer: Viewer): boolean {
  const { veto, approvals } = standingVotes({
    ...gate,
    decisions: gate.decisions ?? [],
  });
  const counting =
    gate.evidenceChanged || gate.policy?.deniedEdit ? [] : approvals;
  return [...(veto ? [veto] : []), ...counting].some(({ by }) =>
    same(by, viewer.userEntityRef),
  );
}

/** Without approvers, nobody may decide. */
function refuseStranger(
  gate: WorkloadGate,
  viewer: Viewer,
): Refusal | undefined {
  const approvers = approversNow(gate);
  const mine = [viewer.userEntityRef, ...viewer.ownershipEntityRefs];
  if (approvers.some(approver => mine.some(ref => same(ref, approver)))) {
    return undefined;
  }
  return {
    code: 'not-approver',
    reason:
      approvers.length > 0
        ? `Only ${approvers.join(', ')} may decide.`
        : 'This gate has no approvers. Ask the owner of the pipeline to name some.',
  };
}
