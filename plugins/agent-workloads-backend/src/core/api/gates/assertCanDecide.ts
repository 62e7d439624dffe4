import {
  ConflictError,
  InputError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listRequiredMemberships } from '../../domain/gate/requirements';
import { assertMembershipKnown } from '../callers/CallerResolver';
import {
  findGateDenial,
  getViewerPermissions,
  mayWithdraw,
  RUN_STOPPING_DENIAL,
  type ViewerPermissions,
} from '../callers/viewer';
import { getCurrentApprovers } from '../../domain/gate/deadlines';
import type { GateServices } from './services';
import type { PendingDecision } from './PendingDecision';

/** A gate can only be assigned to a user who may decide it. */
export async function checkAssignee(
  services: GateServices,
  { gate, viewer: { authors } }: PendingDecision,
  assignee: string,
): Promise<void> {
  const { clock, members } = services;
  const ownershipEntityRefs = await members
    .getOwnershipRefs(assignee, { fresh: true })
    .catch(() => {
      throw new ServiceUnavailableError(
        `The catalog is unavailable, so it is unknown whether ${assignee} can decide at this gate. Try again in a moment`,
      );
    });
  if (!ownershipEntityRefs) {
    throw new InputError(`The catalog has no user ${assignee}`);
  }
  const viewer = {
    userEntityRef: assignee,
    ownershipEntityRefs,
    permitted: true,
    authors,
  };
  const { mayDecide, reason } = getViewerPermissions(gate, viewer, clock.now());
  if (!mayDecide) {
    throw new InputError(`${assignee} can't decide at this gate: ${reason}`);
  }
}

function assertCanWithdraw({
  workload,
  gate,
  viewer,
  now,
}: PendingDecision): void {
  if (workload.stopping) throw new ConflictError(RUN_STOPPING_DENIAL.reason);
  if (mayWithdraw(gate, viewer, now)) return;
  if (gate.state === 'Approved' || gate.state === 'Answered')
    throw new ConflictError(
      'This gate has closed, so its approvals can no longer be withdrawn. Ask the requester or an administrator to stop the run, or to revoke the request',
    );
  throw new ConflictError(
    findGateDenial(gate, now)?.reason ?? 'You have no approval to withdraw',
  );
}

export function assertCanDecide(
  pending: PendingDecision,
  { decision }: DecisionRequest,
): void {
  const { workload, gate, viewer, now } = pending;
  if (decision === 'withdraw') {
    assertCanWithdraw(pending);
    return;
  }
  const permissions = workload.stopping
    ? RUN_STOPPING_DENIAL
    : getViewerPermissions(gate, viewer, now);
  if (permissions.code === 'not-approver')
    assertMembershipKnown(viewer, getCurrentApprovers(gate));
  if (!permissions.mayDecide) {
    throw toDenialError(permissions);
  }
  // An approval is sealed with its groups, and can't be given a second time.
  if (decision === 'approve')
    for (const refs of listRequiredMemberships(gate.terms))
      assertMembershipKnown(viewer, refs);
}

/** If the gate's state prevents the decision, it is a conflict. If the person may not decide, it is forbidden. */
function toDenialError({ code, reason }: ViewerPermissions): Error {
  return code && ['resolved', 'expired', 'already-decided'].includes(code)
    ? new ConflictError(reason)
    : new NotAllowedError(reason);
}
