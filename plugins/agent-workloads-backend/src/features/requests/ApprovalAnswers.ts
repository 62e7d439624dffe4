import {
  isFinalPhase,
  type AgentWorkloadSpec,
  type Approval,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AuthService } from '@backstage/backend-plugin-api';
import { NotAllowedError, NotFoundError } from '@backstage/errors';
import {
  getRequestKey,
  haveSameProposal,
  ignoreNotFound,
  isRequestId,
  listGateNodes,
  WorkloadControl,
  type ApprovalsConfig,
  type AuthorizedArtifacts,
  type AuthorizedWorkloads,
  type Clock,
  type LiveWorkloads,
  type ReadOptions,
  type RequestStore,
  type StoredRequest,
  type WorkloadRef,
} from '../../core';
import {
  hasResult,
  isCarriedOut,
  isUndecided,
  toApprovalView,
  type Interruption,
} from './toApprovalView';
import { mergeApprovals } from './mergeApprovals';
import { formatServiceCaller } from './formatServiceCaller';

type Options = ConstructorParameters<typeof WorkloadControl>[0] & {
  workloads: Pick<AuthorizedWorkloads, 'get'>;
  artifacts: Pick<AuthorizedArtifacts, 'read'>;
  liveWorkloads: Pick<LiveWorkloads, 'find' | 'hasCluster'>;
  requestStore: RequestStore;
  approvalsConfig: Pick<ApprovalsConfig, 'cluster' | 'namespace'>;
  portalUrl: string;
  auth: AuthService;
  clock: Clock;
};

/** Below the 30 seconds after which many proxies and load balancers give up. */
const MAX_WAIT_SECONDS = 25;
const POLL_MS = 1_000;

/** Answers and withdraws requests, for callers who may read their workloads and artifacts. */
export class ApprovalAnswers {
  readonly #options: Options;
  readonly #control: WorkloadControl;
  #isStopping = false;

  constructor(options: Options) {
    this.#options = options;
    this.#control = new WorkloadControl(options);
  }

  /** Ends all long polls, so that they don't delay a shutdown. */
  stop(): void {
    this.#isStopping = true;
  }

  async getById(id: string, caller: ReadOptions): Promise<Approval> {
    const { requestStore, approvalsConfig, liveWorkloads } = this.#options;
    const request = await requestStore.get(id);
    const missing = new NotFoundError(
      `There is no request ${id} that you have permission to view`,
    );
    // After a restore of the database, only the workload may be left.
    const { cluster = '', namespace } = request ?? approvalsConfig;
    if (!namespace || !isRequestId(id) || !liveWorkloads.hasCluster(cluster))
      throw missing;
    const ref = { cluster, namespace, name: id, uid: request?.workloadUid };
    return this.#read(ref, request, caller).catch(error => {
      throw NotFoundError.is(error) ? missing : error;
    });
  }

  async getByWorkload(
    ref: WorkloadRef,
    caller: ReadOptions,
  ): Promise<Approval> {
    const request = isRequestId(ref.name)
      ? await this.#options.requestStore.get(ref.name)
      : undefined;
    return this.#read(ref, request, caller);
  }

  /** Returns the answer once there is nothing left to wait for, or after `seconds`. */
  async waitFor(
    id: string,
    seconds: number,
    caller: ReadOptions,
  ): Promise<Approval> {
    const { clock, liveWorkloads } = this.#options;
    const end =
      clock.now().getTime() + Math.min(seconds, MAX_WAIT_SECONDS) * 1000;
    let approval = await this.getById(id, caller);
    let version: string | undefined;
    // Waits at least once unless it has ended, so that a client that repeats until `isEnded` does not spin.
    while (!approval.isEnded && clock.now().getTime() < end) {
      await new Promise<void>(resolve => clock.schedule(resolve, POLL_MS));
      if (caller.signal.aborted || this.#isStopping) break;
      // Every replica watches the workload, and an undecided request only changes with it.
      const currentVersion = liveWorkloads.find(approval.workload)?.stored
        .metadata.resourceVersion;
      const isSame = currentVersion !== undefined && currentVersion === version;
      if (isSame && isUndecided(approval) && !hasResult(approval)) continue;
      version = currentVersion;
      approval = await this.getById(id, caller);
      const isBusy = hasResult(approval, ['queued', 'running', 'waiting']);
      if (!isUndecided(approval) && !isBusy) break;
    }
    return approval;
  }

  /** Stops the request's workload. The answer shows whether that came in time. */
  async withdraw(id: string, caller: ReadOptions): Promise<Approval> {
    const { auth, requestStore } = this.#options;
    const { credentials } = caller;
    const before = await this.getById(id, caller);
    const { workload } = before;
    const request = await requestStore.get(id);
    const service = auth.isPrincipal(credentials, 'service')
      ? formatServiceCaller(credentials.principal.subject)
      : undefined;
    if (service !== undefined && request?.caller !== service)
      throw new NotAllowedError(
        request && !request.caller
          ? `An earlier version stored ${id} without its caller. Repeat the call that made it with the same Idempotency-Key, and then withdraw it`
          : 'A service can withdraw only the requests that it made',
      );
    // Everything has run, and a client may already be acting on it. Only Argo has not ended the run yet.
    if (before.mayProceed) return before;
    const stoppedBy = await this.#control
      .withdraw(workload, { credentials, service })
      // Only the archive has it, so it has ended.
      .catch(ignoreNotFound);
    await requestStore.close(id);
    return this.#read(workload, request, caller, stoppedBy);
  }

  /**
   * Only the first attempt counts, because a client acts on one answer. `stoppedBy` covers a stop that the cache may
   * not have yet.
   */
  async #read(
    ref: WorkloadRef,
    stored: StoredRequest | undefined,
    caller: ReadOptions,
    stoppedBy?: string,
  ): Promise<Approval> {
    const { workloads, artifacts, portalUrl, requestStore } = this.#options;
    const workload = await workloads.get({ ...ref, attempt: 1 }, caller);
    const { uid } = workload;
    const { snapshot, files } = await artifacts.read(
      { ...ref, uid, attempt: 1 },
      caller,
    );
    const request = (stored?.workloadUid ?? uid) === uid ? stored : undefined;
    const spec = workload.spec as Pick<AgentWorkloadSpec, 'orchestration'>;
    const key = getRequestKey({ name: ref.name, workloadUid: uid, spec });
    const isLost = !request && key !== undefined && 'digest' in key;
    const interruption = this.#findInterruption(workload, request, stoppedBy);
    const answerAt = async (nodeId: string | undefined) => {
      const gate = workload.gateHistory.find(entry => entry.nodeId === nodeId);
      const found = snapshot
        .gates()
        .find(entry => entry.gate.nodeId === nodeId);
      const trusted = isLost ? undefined : found?.trusted;
      // A gate holds its run until the actions have ended, and a deletion keeps it from letting go.
      const isReleased = files.run.graph.some(
        ({ id, phase }) => id === nodeId && phase === 'Succeeded',
      );
      return toApprovalView({
        ...{ workload, gate, portalUrl, isLost, ...interruption },
        haveActionsEnded: request && (request.isCarriedOut || isReleased),
        dossier: trusted && (await files.loadDossier(trusted)),
        proposal: trusted && (await files.readVerifiedProposal(trusted)),
      });
    };
    const first = workload.gateHistory.at(-1)?.nodeId;
    const parallel = listGateNodes(files.run).filter(
      ({ id }) =>
        first && id !== first && haveSameProposal(files.run, first, id),
    );
    const approval = mergeApprovals(
      await answerAt(first),
      await Promise.all(parallel.map(({ id }) => answerAt(id))),
    );
    // The caller may delete the workload as soon as it has this answer, before the gate has released the run.
    if (
      request &&
      !request.isCarriedOut &&
      !approval.isEnded &&
      isCarriedOut(approval)
    )
      await requestStore.recordCarriedOut(request.id);
    const { metadata, delivery } = request ?? {};
    return {
      ...approval,
      ...(metadata && { metadata }),
      ...(delivery?.problem && { webhookProblem: delivery.problem }),
    };
  }

  /** A stop counts from the moment it is recorded. The workload's conditions only show it after Argo has ended the run. */
  #findInterruption(
    workload: WorkloadDetail,
    request: StoredRequest | undefined,
    stoppedBy: string | undefined,
  ): Interruption {
    const { stopRequest, stopping, stored } =
      this.#options.liveWorkloads.find(workload) ?? {};
    const by = stopRequest?.attempt === 1 ? stopRequest.by : stoppedBy;
    const isRunning = !isFinalPhase(workload.phase);
    if (by) return { stop: `Stopped by ${by}` };
    if (isRunning && stopping)
      return { stop: 'Stopped by spec.shutdown of the workload' };
    if (request?.deletedBy)
      return { deletion: `Deleted by ${request.deletedBy}` };
    return isRunning && stored?.metadata.deletionTimestamp
      ? { deletion: 'Somebody deleted the workload during the run' }
      : {};
  }
}
