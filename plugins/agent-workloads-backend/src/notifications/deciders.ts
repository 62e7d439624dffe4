import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Members } from '../approvals/Members';
import { viewerRights } from '../approvals/viewer';
import { approversNow } from '../domain/gate/deadlines';

/** The service of Backstage does not take a longer list at once. */
export const MAX_PEOPLE = 1_000;

/** Everybody who could decide on the gate's page now. */
export async function decidersAt(
  gate: WorkloadGate,
  members: Pick<Members, 'usersBehind'>,
  now: Date,
): Promise<string[]> {
  const approvers = approversNow(gate);
  const behind = await members.usersBehind(approvers);
  const people = approvers.flatMap(ref => [...(behind.get(ref) ?? [])]);
  return [...new Set(people)]
    .filter(person => mayDecide(gate, person, now))
    .slice(0, MAX_PEOPLE);
}

/** Of somebody who is one of the approvers. */
export function mayDecide(
  gate: WorkloadGate,
  userEntityRef: string,
  now: Date,
): boolean {
  const ownershipEntityRefs = approversNow(gate);
  const viewer = { userEntityRef, ownershipEntityRefs, permitted: true };
  return viewerRights(gate, viewer, now).mayDecide;
}
