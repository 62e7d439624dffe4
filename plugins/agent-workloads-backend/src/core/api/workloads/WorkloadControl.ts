import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { ConflictError, InputError, NotAllowedError } from '@backstage/errors';
import {
  agentWorkloadReadPermission,
  type AgentWorkloadStatus,
  type RequestResult,
  type RunAgainRequest,
  type RunRequest,
  type StopRequest,
  type StopRunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clock } from '../../runtime/Clock';
import { computeDigest } from '../../domain/digest';
import type { TermsSettings } from '../../domain/gate/terms';
import {
  getNextAttemptSpec,
  evaluateRunAgain,
  evaluateStopRequest,
  type AttemptRequestOutcome,
} from '../../domain/workload/runAgain';
import { isRequestId } from '../../domain/request/requestKey';
import { getTargetRef } from '../../domain/target/target';
import { computeSpecDigest, applyRunChanges } from '../../domain/workload/spec';
import { getStopIntent } from '../../domain/workload/stop';
import { findWorkloadTemplate } from '../../kube/templates';
import { stopWorkflow } from '../../kube/stopWorkflow';
import type { TargetResolver } from '../../reconciler/resolveTarget';
import type { WorkloadRef } from '../permissions/resource';
import type { ExecutionServices } from '../../execution/ExecutionServices';
import type { ApproverValidator } from './ApproverValidator';
import {
  assertPerson,
  type CallerResolver,
  type CallerWith,
  type CallOptions,
} from './CallerResolver';
import { assertNoProblems, validateRunStart } from './validateRunStart';
import type { LiveWorkload, LiveWorkloads } from './LiveWorkloads';
import { assertNotBeingRemoved } from './prepareLaunch';
import {
  CONTROL_PERMISSIONS,
  formatMissingPermission,
  listRequiredPermissions,
} from './buildRunControls';
import { type Admit, assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';
import { retryOnConflict } from '../../runtime/retryOnConflict';

/** The reconciler writes the status often. More conflicts in a row have another cause. */
const MAX_CONFLICT_ATTEMPTS = 6;

interface Options {
  liveWorkloads: Pick<LiveWorkloads, 'readUncached'>;
  callers: Pick<CallerResolver, 'resolve'>;
  approverValidator: Pick<ApproverValidator, 'check'>;
  execution: Pick<ExecutionServices, 'requests'>;
  targets: TargetResolver;
  admit: Admit;
  clock: Clock;
  settings: TermsSettings;
}

type ControlOperation = keyof typeof CONTROL_PERMISSIONS;

/** A user, the operation that they request, and their permissions on workloads. */
interface ControlCaller extends CallerWith<'readable' | ControlOperation> {
  by: string;
  action: ControlOperation;
}

/** The outcome of a request, and the status that records it. */
interface StatusUpdate {
  answer: AttemptRequestOutcome;
  status: AgentWorkloadStatus;
  message: string;
  /**
   * How to stop the current run immediately. If that fails, the reconciler stops it shortly after.
   */
  end?: StopRunRequest['strategy'];
}

/**
 * Reruns, stops and deletes workloads for users. Records sealed requests in the status, because a
 * GitOps tool would revert changes to the spec. The reconciler does the rest.
 */
export class WorkloadControl {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async runAgain(
    ref: WorkloadRef,
    request: RunAgainRequest,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const caller = await this.#resolveCaller(credentials, 'runAgain');
    const read = () => this.#readAuthorized(ref, caller);
    return this.#updateStatus(read, async found => {
      const { stored, requests } = found;
      const answer = evaluateRunAgain(stored, requests, request.attempt);
      const status = { ...stored.status };
      const message = 'The next attempt starts in a moment';
      if (answer.kind !== 'record') return { answer, status, message };
      assertPermitted(found, caller, answer);
      const next = await this.#buildRunRequest(found, request, {
        by: caller.by,
        attempt: answer.attempt,
        credentials,
      });
      const current = requests.filter(item => item.attempt === status.attempt);
      status.runRequests = [...current, next];
      if (!answer.endsCurrent) return { answer, status, message };
      const end = 'Stop';
      status.stopRequest = this.#buildStopRequest(found, caller, {
        attempt: request.attempt,
        strategy: end,
      });
      return { answer, status, message, end };
    });
  }

  /**
   * Also stops the Workflow directly, so that an in-flight approval fails on its stale resource
   * version.
   */
  async stop(
    ref: WorkloadRef,
    request: StopRunRequest,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const caller = await this.#resolveCaller(credentials, 'stop');
    return this.#updateStatus(
      () => this.#readAuthorized(ref, caller),
      async found => this.#prepareStop(found, caller, request),
    );
  }

  /**
   * Stops the workload of a request. `service` is set if that service made the request. A person must be its requester,
   * or have the permission to stop it. Returns who stopped it, or undefined if nobody did so in time.
   */
  async withdraw(
    ref: WorkloadRef,
    { credentials, service }: CallOptions & { service?: string },
  ): Promise<string | undefined> {
    const { callers, liveWorkloads } = this.#options;
    const caller = await callers.resolve(credentials, {
      readable: agentWorkloadReadPermission,
      stop: CONTROL_PERMISSIONS.stop,
    });
    const by =
      service ??
      assertPerson(caller, 'Sign in to withdraw a request').userEntityRef;
    let stoppedBy: string | undefined;
    const { changed } = await this.#updateStatus(
      () => liveWorkloads.readUncached(ref, caller),
      async found => {
        const { resource, stopRequest } = found;
        const isOwn = service !== undefined || resource.requester === by;
        if (!isOwn && !caller.stop.includes(resource))
          throw new NotAllowedError(
            `${formatMissingPermission(
              CONTROL_PERMISSIONS.stop,
            )}, and somebody else made the request`,
          );
        stoppedBy = stopRequest?.by;
        const request = { attempt: 1, strategy: 'Stop' } as const;
        return this.#prepareStop(found, { by }, request);
      },
    );
    return changed ? by : stoppedBy;
  }

  #prepareStop(
    found: LiveWorkload,
    caller: Pick<ControlCaller, 'by'>,
    { attempt: expectedAttempt, strategy }: StopRunRequest,
  ): StatusUpdate {
    const { stored, requests } = found;
    const answer = evaluateStopRequest(stored, requests, {
      expectedAttempt,
      strategy,
      stop: getStopIntent(stored, expectedAttempt, found.stopRequest),
    });
    const stopRequest = this.#buildStopRequest(found, caller, {
      attempt: expectedAttempt,
      strategy,
    });
    return {
      answer,
      status: { ...stored.status, stopRequest },
      message: `Attempt ${expectedAttempt} ends in a moment`,
      end: strategy,
    };
  }

  async delete(
    ref: WorkloadRef,
    uid: string,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const caller = await this.#resolveCaller(credentials, 'delete');
    const { store, stored } = await this.#readAuthorized(ref, caller);
    if (stored.metadata.uid !== uid)
      return unchangedResult(
        `The workload was already deleted. Another one has the name ${ref.name} now, and it was not deleted`,
      );
    if (stored.metadata.deletionTimestamp)
      return unchangedResult('The workload is already being deleted');
    await store.deleteWorkload(ref, uid);
    // Distinguishes this from a cleanup, which leaves the answer of a finished request unchanged.
    if (isRequestId(ref.name))
      await this.#options.execution.requests.recordDeletion(
        ref.name,
        uid,
        caller.by,
      );
    const message =
      'The workload is being deleted. Its attempts and artifacts stay in the archive';
    return { changed: true, message };
  }

  /** Resolves the user and their permissions. */
  async #resolveCaller(
    credentials: BackstageCredentials,
    action: ControlOperation,
  ): Promise<ControlCaller> {
    const caller = await this.#options.callers.resolve(credentials, {
      readable: agentWorkloadReadPermission,
      ...CONTROL_PERMISSIONS,
    });
    const { userEntityRef: by } = assertPerson(
      caller,
      'Only users, or services acting for a user, can do this. Change the resource in the cluster instead',
    );
    return { ...caller, by, action };
  }

  async #readAuthorized(
    ref: WorkloadRef,
    caller: ControlCaller,
  ): Promise<LiveWorkload> {
    const found = await this.#options.liveWorkloads.readUncached(ref, caller);
    assertPermitted(found, caller);
    return found;
  }

  /** Writes only to the version that was checked. After a conflict, checks again. */
  async #updateStatus(
    read: () => Promise<LiveWorkload>,
    prepare: (found: LiveWorkload) => Promise<StatusUpdate>,
  ): Promise<RequestResult> {
    return retryOnConflict(MAX_CONFLICT_ATTEMPTS, async () => {
      const found = await read();
      const { answer, status, message, end } = await prepare(found);
      if (answer.kind === 'settled')
        return async () => unchangedResult(answer.message);
      if (answer.kind === 'refused') throw new ConflictError(answer.message);
      return async () => {
        await found.store.replaceStatus(found.stored, status);
        const run = found.stored.status?.argoWorkflow;
        if (run && end)
          await stopWorkflow(found.store, run, end).catch(() => {});
        return { changed: true, message };
      };
    });
  }

  #buildStopRequest(
    { seals }: LiveWorkload,
    { by }: Pick<ControlCaller, 'by'>,
    stop: StopRunRequest,
  ): StopRequest {
    const at = this.#options.clock.now().toISOString();
    return seals.sealStopRequest({ ...stop, by, at });
  }

  /** Checks the spec of the next attempt, and seals the request for it. */
  async #buildRunRequest(
    { store, stored, requests, seals, target }: LiveWorkload,
    request: RunAgainRequest,
    { by, attempt, credentials }: CallOptions & { by: string; attempt: number },
  ): Promise<RunRequest> {
    const { namespace, name } = stored.metadata;
    assertNotBeingRemoved(store, namespace);
    const nextSpec = getNextAttemptSpec(stored, requests);
    if (computeSpecDigest(nextSpec) !== request.specDigest)
      throw new ConflictError(
        "The workload's spec has changed since you loaded it. Reload the page and review what would run",
      );
    const spec = applyRunChanges(nextSpec, request.changes);
    const workload = { metadata: { namespace, name }, spec };
    await assertAdmitted(this.#options.admit, {
      operation: 'runAgain',
      target: toStopTarget(store.name, workload),
    });
    const template = findWorkloadTemplate(store, workload);
    const previousTarget = target?.();
    if (previousTarget && getTargetRef(template, spec) !== previousTarget)
      throw new InputError(
        `This workload works on ${previousTarget}, so it can't run again for another component. Launch a new workload`,
      );
    const run = { store, by, workload, template, credentials };
    const { problems } = await validateRunStart(run, this.#options);
    assertNoProblems(problems, "The workload can't run again");
    const last = requests.find(item => item.attempt === stored.status?.attempt);
    const changes = { ...last?.changes, ...request.changes };
    const at = this.#options.clock.now().toISOString();
    return seals.sealRunRequest({
      id: computeDigest({ attempt, by, at }).slice(-32),
      attempt,
      ...(Object.keys(changes).length > 0 && { changes }),
      specDigest: computeSpecDigest(spec),
      by,
      at,
    });
  }
}

function assertPermitted(
  { resource }: LiveWorkload,
  caller: ControlCaller,
  answer?: AttemptRequestOutcome,
): void {
  for (const action of listRequiredPermissions(caller.action, answer))
    if (!caller[action].includes(resource))
      throw new NotAllowedError(
        formatMissingPermission(CONTROL_PERMISSIONS[action]),
      );
}

function unchangedResult(message: string): RequestResult {
  return { changed: false, message };
}
