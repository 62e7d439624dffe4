import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import type { GateRef } from './AuthorizedApprovals';
import { whyNotContinue } from './viewer';
import type { WorkloadResource } from '../permissions/resource';
import type { SeenGate } from '../workloads/SeenWorkload';
import {
  assertInteractive,
  assertPerson,
  VIEW,
  viewerAt,
  type Callers,
  type CallOptions,
} from '../workloads/Callers';
import type { LiveWorkloads } from '../workloads/LiveWorkloads';
import { goesOnAt } from './isOpenGate';
import type { Portal } from '../../execution/Portal';
import type { SignIns } from '../../execution/SignIns';
import { keyOfGate } from '../../storage/WorkTable';

interface Options {
  live: Pick<LiveWorkloads, 'readNow'>;
  callers: Pick<Callers, 'resolve'>;
  portal: Pick<Portal, 'work'>;
  signIns: SignIns;
}

/** Lets approvers lend their rights to approved actions that wait. */
export class Continuations {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async mayContinue(
    resource: WorkloadResource,
    { trusted }: SeenGate,
    { credentials }: CallOptions,
  ): Promise<boolean> {
    const caller = await this.#options.callers.resolve(credentials, VIEW);
    return (
      trusted?.resolution?.state === 'Approved' &&
      !caller.person?.actor &&
      !caller.person?.missingClaim &&
      whyNotContinue(trusted, viewerAt(caller, resource)) === undefined
    );
  }

  async continue(
    ref: GateRef,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const { live, callers, portal, signIns } = this.#options;
    const caller = await callers.resolve(credentials, VIEW, { fresh: true });
    const only = 'Only people may continue at gates';
    const person = assertPerson(caller, only);
    const { userEntityRef: user, actor } = person;
    if (actor)
      throw new NotAllowedError(`${only}. ${actor} may not do it for ${user}`);
    assertInteractive(person, 'continue');
    const workload = await live.readNow(ref, caller);
    const gate = workload
      .gates()
      .find(({ trusted }) => trusted?.nodeId === ref.nodeId)?.trusted;
    if (!gate)
      throw new NotFoundError(
        `The workload ${ref.name} has no gate ${ref.nodeId} in its current attempt`,
      );
    const refusal = whyNotContinue(gate, viewerAt(caller, workload.resource));
    if (refusal) throw new NotAllowedError(refusal);
    if (!goesOnAt(workload, gate))
      throw new ConflictError(
        'The gate is not approved, or its run has ended. So nothing can continue',
      );
    const key = keyOfGate(gate);
    // Afterwards, so that whoever comes second does not replace the sign-in that is at work.
    const changed = await portal.work.continue(key, user);
    if (changed) signIns.keep(key, { user, credentials });
    return {
      changed,
      message: changed
        ? 'The portal goes on with your rights'
        : 'No action waits. Perhaps another approver was first',
    };
  }
}
