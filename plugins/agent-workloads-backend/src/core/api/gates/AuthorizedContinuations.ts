import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import type { GateRef } from './AuthorizedApprovals';
import { findContinueDenial } from './viewer';
import type { WorkloadResource } from '../permissions/resource';
import type { GateSnapshot } from '../workloads/WorkloadSnapshot';
import {
  assertInteractive,
  assertPerson,
  toGateViewer,
  VIEW_PERMISSIONS,
  type CallerResolver,
  type CallOptions,
} from '../workloads/CallerResolver';
import type { LiveWorkloads } from '../workloads/LiveWorkloads';
import { canRunAction } from './canRunAction';
import type { ExecutionServices } from '../../execution/ExecutionServices';
import type { ApproverCredentials } from '../../execution/ApproverCredentials';
import { toGateKey } from '../../storage/ActionStore';
import { type Admit, assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';

interface Options {
  liveWorkloads: Pick<LiveWorkloads, 'readUncached'>;
  callers: Pick<CallerResolver, 'resolve'>;
  execution: Pick<ExecutionServices, 'actionStore'>;
  approverCredentials: ApproverCredentials;
  admit: Admit;
}

/** Lets approvers continue paused actions with their own credentials. */
export class AuthorizedContinuations {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async mayContinue(
    resource: WorkloadResource,
    { trusted }: GateSnapshot,
    { credentials }: CallOptions,
  ): Promise<boolean> {
    const caller = await this.#options.callers.resolve(
      credentials,
      VIEW_PERMISSIONS,
    );
    return (
      trusted?.resolution?.state === 'Approved' &&
      !caller.person?.actor &&
      !caller.person?.missingClaim &&
      findContinueDenial(trusted, toGateViewer(caller, resource)) === undefined
    );
  }

  async continue(
    ref: GateRef,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const { liveWorkloads, callers, execution, approverCredentials } =
      this.#options;
    const caller = await callers.resolve(credentials, VIEW_PERMISSIONS, {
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
        `The workload ${ref.name} has no gate ${ref.nodeId} in its current attempt`,
      );
    const denial = findContinueDenial(
      gate,
      toGateViewer(caller, workload.resource),
    );
    if (denial) throw new NotAllowedError(denial);
    await assertAdmitted(this.#options.admit, {
      operation: 'execute',
      target: toStopTarget(ref.cluster, workload.workload),
    });
    if (!canRunAction(workload, gate))
      throw new ConflictError(
        "There's nothing to continue: the gate isn't approved, or the run has ended",
      );
    const key = toGateKey(gate);
    // Store the credentials afterwards, so that a second caller does not replace those already in
    // use.
    const changed = await execution.actionStore.continue(key, user);
    if (changed) approverCredentials.set(key, { user, credentials });
    return {
      changed,
      message: changed
        ? 'Continuing with your permissions'
        : 'No action is waiting. Another approver may have continued already',
    };
  }
}
