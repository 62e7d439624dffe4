import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Members } from '../../core/api/gates/Members';
import { viewerRights } from '../../core/api/gates/viewer';
import { approversNow } from '../../core/domain/gate/deadlines';

/** The service of Backstage does not take a longer list at once. */
export const MAX_PEOPLE = 1_000;

/** Everybody who could decide on the gate's page now. */
export async function decidersAt(
  gate: WorkloadGate,
  members: Pick<Members, 'usersBehind'>,
  now: Date,
): Promise<string[]> {
  return (await peopleAt(gate, members))
    .filter(person => mayDecide(gate, person, now))
    .slice(0, MAX_PEOPLE);
}

/** Everybody who could let approved actions go on, with room for the requester. */
export async function continuersAt(
  gate: WorkloadGate,
  members: Pick<Members, 'usersBehind'>,
): Promise<string[]> {
  return (await peopleAt(gate, members))
    .filter(person => person !== gate.terms.requester)
    .slice(0, MAX_PEOPLE - 1);
}

async function peopleAt(
  gate: WorkloadGate,
  members: Pick<Members, 'usersBehind'>,
): Promise<string[]> {
  const approvers = approversNow(gate);
  const behind = await members.usersBehind(approvers);
  return [...new Set(approvers.flatMap(ref => [...(behind.get(ref) ?? [])]))];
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
