import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GroupMembership } from '../../core/api/gates/GroupMembership';
import { getViewerPermissions } from '../../core/api/gates/viewer';
import { getCurrentApprovers } from '../../core/domain/gate/deadlines';

/** The service of Backstage does not take a longer list at once. */
export const MAX_NOTIFICATION_RECIPIENTS = 1_000;

/** Everybody who could decide on the gate's page now. */
export async function listEligibleApprovers(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
  now: Date,
): Promise<string[]> {
  return (await listApproverUsers(gate, members))
    .filter(person => canApproverDecide(gate, person, now))
    .slice(0, MAX_NOTIFICATION_RECIPIENTS);
}

/** Everybody who could let approved actions go on, with room for the requester. */
export async function listContinueRecipients(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
): Promise<string[]> {
  return (await listApproverUsers(gate, members))
    .filter(person => person !== gate.terms.requester)
    .slice(0, MAX_NOTIFICATION_RECIPIENTS - 1);
}

async function listApproverUsers(
  gate: WorkloadGate,
  members: Pick<GroupMembership, 'expandToUsers'>,
): Promise<string[]> {
  const approvers = getCurrentApprovers(gate);
  const behind = await members.expandToUsers(approvers);
  return [...new Set(approvers.flatMap(ref => [...(behind.get(ref) ?? [])]))];
}

/** Of somebody who is one of the approvers. */
export function canApproverDecide(
  gate: WorkloadGate,
  userEntityRef: string,
  now: Date,
): boolean {
  const ownershipEntityRefs = getCurrentApprovers(gate);
  const viewer = { userEntityRef, ownershipEntityRefs, permitted: true };
  return getViewerPermissions(gate, viewer, now).mayDecide;
}
