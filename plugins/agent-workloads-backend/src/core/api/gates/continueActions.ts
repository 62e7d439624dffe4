import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import type { DecidingContext, GateRef } from './PendingDecision';
import { findContinueDenial } from '../callers/viewer';
import type { WorkloadResource } from '../permissions/resource';
import { findAuthors } from '../callers/findAuthors';
import type { GateSnapshot } from '../read/WorkloadSnapshot';
import {
  type CallContext,
  assertInteractive,
  assertMembershipKnown,
  assertPerson,
  toGateViewer,
  VIEW_PERMISSIONS,
} from '../callers/CallerResolver';
import { getCurrentApprovers } from '../../domain/gate/deadlines';
import { findRunnableGate } from '../../execution/checkActionStart';
import { toGateKey } from '../../storage/ActionStore';
import { assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';
import type { GateServices } from './services';

export async function mayContinueActions(
  context: CallContext<GateServices>,
  resource: WorkloadResource,
  { trusted }: GateSnapshot,
): Promise<boolean> {
  const caller = await context.callers.resolve(
    context.credentials,
    VIEW_PERMISSIONS,
  );
  const live = context.liveWorkloads.find(resource);
  const authors = await findAuthors(context, live ?? { resource });
  return (
    trusted?.resolution?.state === 'Approved' &&
    !caller.person?.actor &&
    !caller.person?.missingClaim &&
    findContinueDenial(trusted, toGateViewer(caller, resource, authors)) ===
      undefined
  );
}

/** Lets an approver continue paused actions with their own credentials. */
export async function continueActions(
  context: DecidingContext,
  ref: GateRef,
): Promise<RequestResult> {
  const { liveWorkloads, callers, execution, approverCredentials } = context;
  const caller = await callers.resolve(context.credentials, VIEW_PERMISSIONS, {
    fresh: true,
  });
  const peopleOnlyMessage = 'Only users can continue approved actions';
  const person = assertPerson(caller, peopleOnlyMessage);
  const { userEntityRef: user, actor } = person;
  if (actor)
    throw new NotAllowedError(
      `${peopleOnlyMessage}. ${actor} can't do it on behalf of ${user}`,
    );
  assertInteractive(person, 'continue');
  const workload = await liveWorkloads.readUncached(ref, caller);
  const gate = workload
    .gates()
    .find(({ trusted }) => trusted?.nodeId === ref.nodeId)?.trusted;
  if (!gate)
    throw new NotFoundError(
      `The run ${ref.name} has no gate ${ref.nodeId} in its current attempt`,
    );
  const authors = await findAuthors(context, workload);
  const viewer = toGateViewer(caller, workload.resource, authors);
  const approvers = getCurrentApprovers(gate);
  const asApprover = viewer && { ...viewer, ownershipEntityRefs: approvers };
  // The groups matter only if nothing else refuses this person.
  if (!findContinueDenial(gate, asApprover))
    assertMembershipKnown(person, approvers);
  const denial = findContinueDenial(gate, viewer);
  if (denial) throw new NotAllowedError(denial);
  const key = toGateKey(gate);
  const stored = await execution.actionStore.getByGate(key);
  await assertAdmitted(context.admit, {
    operation: 'continue',
    approvals: [{ gate, actionRecords: stored?.items }],
    target: toStopTarget(ref.cluster, workload.workload),
  });
  if (!findRunnableGate(workload, gate))
    throw new ConflictError(
      "There's nothing to continue: the gate isn't approved, or the run has ended",
    );
  // Store the credentials afterwards, so that a second caller does not replace those already in
  // use.
  const changed = await execution.actionStore.continue(key, user);
  if (changed)
    approverCredentials.set(key, { user, credentials: context.credentials });
  return {
    changed,
    message: changed
      ? 'Continuing with your permissions'
      : 'No action is waiting. Another approver may have continued already',
  };
}
