import {
  agentWorkloadStopPermission,
  isFinalPhase,
  isRequestId,
  type AgentWorkloadSpec,
  type Approval,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotAllowedError, NotFoundError } from '@backstage/errors';
import {
  readRunFiles,
  type ReadOptions,
} from '../../core/api/artifacts/readArtifacts';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { AttemptSnapshot } from '../../core/api/read/AttemptReader';
import { revokeApprovals } from '../../core/api/control/deleteWorkload';
import { withdrawWorkload } from '../../core/api/control/stopWorkload';
import { getWorkload } from '../../core/api/views/getWorkload';
import { loadAttempt } from '../../core/api/read/loadAttempt';
import type { Dossier } from '../../core/domain/gate/dossier';
import {
  haveSameProposal,
  listGateNodes,
} from '../../core/domain/gate/unopenedGates';
import { getRequestKey } from '../../core/domain/run/requestKey';
import { getErrorMessage } from '../../core/domain/text';
import {
  toStopTarget,
  describeStop,
  type StopTarget,
} from '../../core/domain/workload/storedStops';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { ignoreNotFound } from '../../core/runtime/ignoreNotFound';
import type { StoredRequest } from '../../core/storage/RequestStore';
import type { RequestServices } from './services';
import {
  isCarriedOut,
  isUndecided,
  toApprovalView,
  toHeldApproval,
  type Interruption,
} from './toApprovalView';
import { mergeApprovals } from './mergeApprovals';

/** For a caller who may read the workload of the request, and its artifacts. */
export async function getApproval(
  services: RequestServices,
  id: string,
  caller: ReadOptions,
): Promise<Approval> {
  const { execution, approvalsConfig, liveWorkloads } = services;
  const request = await execution.requests.get(id);
  const missing = new NotFoundError(
    `There is no request ${id} that you have permission to view`,
  );
  // After a restore of the database, only the workload may be left.
  const { cluster = '', namespace } = request ?? approvalsConfig;
  if (!namespace || !isRequestId(id) || !liveWorkloads.hasCluster(cluster))
    throw missing;
  const ref = { cluster, namespace, name: id, uid: request?.workloadUid };
  return readAnswer(services, ref, request, caller).catch(error => {
    throw hasErrorName(error, 'NotFoundError') ? missing : error;
  });
}

export async function getApprovalOfWorkload(
  services: RequestServices,
  ref: WorkloadRef,
  caller: ReadOptions,
): Promise<Approval> {
  const request = isRequestId(ref.name)
    ? await services.execution.requests.get(ref.name)
    : undefined;
  return readAnswer(services, ref, request, caller);
}

/** Stops the request's workload. The answer shows whether that came in time. */
export async function withdrawRequest(
  services: RequestServices,
  id: string,
  caller: ReadOptions,
): Promise<Approval> {
  const { auth, execution } = services;
  const { credentials } = caller;
  const before = await getApproval(services, id, caller);
  const { workload } = before;
  const request = await execution.requests.get(id);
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
  const withdrawn = await withdrawWorkload(
    { ...services, credentials },
    workload,
    service,
  )
    .then(stoppedBy => ({ stoppedBy }))
    // Only the archive has it, so it has ended.
    .catch(ignoreNotFound);
  // A held approval has no run left to stop, but its client would be told to proceed after the release.
  if (before.isHeld && before.state === 'Approved' && !withdrawn?.stoppedBy) {
    const by =
      service ??
      (
        await services.callers.assertPerson(
          credentials,
          'Sign in to withdraw a request',
        )
      ).userEntityRef;
    if (!withdrawn && request?.caller !== by)
      await assertMayStopArchived(services, workload, caller);
    await revokeApprovals(services, [workload], by);
  }
  await execution.requests.close(id);
  const current = await execution.requests.get(id);
  return readAnswer(services, workload, current, caller, withdrawn?.stoppedBy);
}

async function assertMayStopArchived(
  services: RequestServices,
  ref: WorkloadRef,
  { credentials }: ReadOptions,
): Promise<void> {
  const { resource } = await loadAttempt(
    { ...services, credentials },
    { ...ref, attempt: 1 },
  );
  const { stoppable } = await services.permissions.authorize(credentials, {
    stoppable: agentWorkloadStopPermission,
  });
  stoppable.assertAllowed(resource, 'withdraw this request');
}

/**
 * Builds every answer, so that none says "proceed" without the admission check.
 *
 * Only the first attempt counts, because a client acts on one answer. `stoppedBy` covers a stop that the cache may
 * not have yet.
 */
async function readAnswer(
  services: RequestServices,
  ref: WorkloadRef,
  stored: StoredRequest | undefined,
  caller: ReadOptions,
  stoppedBy?: string,
): Promise<Approval> {
  const { portalUrl, execution } = services;
  const context = { ...services, ...caller };
  const workload = await getWorkload(context, { ...ref, attempt: 1 });
  const { uid } = workload;
  const { snapshot, files } = await readRunFiles(context, {
    ...ref,
    uid,
    attempt: 1,
  });
  const request = (stored?.workloadUid ?? uid) === uid ? stored : undefined;
  const spec = workload.spec as Pick<AgentWorkloadSpec, 'orchestration'>;
  const key = getRequestKey({ name: ref.name, workloadUid: uid, spec });
  const isLost = !request && key !== undefined && 'digest' in key;
  const interruption = findInterruption(
    services,
    workload,
    snapshot,
    request,
    stoppedBy,
  );
  const dossiers: Dossier[] = [];
  const answerAt = async (nodeId: string | undefined) => {
    const gate = workload.gateHistory.find(entry => entry.nodeId === nodeId);
    const found = snapshot.gates().find(entry => entry.gate.nodeId === nodeId);
    const trusted = isLost ? undefined : found?.trusted;
    // A gate holds its run until the actions have ended, and a deletion keeps it from letting go.
    const isReleased = files.run.graph.some(
      ({ id, phase }) => id === nodeId && phase === 'Succeeded',
    );
    const dossier = trusted && (await files.loadDossier(trusted));
    if (dossier) dossiers.push(dossier);
    return toApprovalView({
      workload,
      gate,
      portalUrl,
      isLost,
      ...interruption,
      haveActionsEnded: request && (request.isCarriedOut || isReleased),
      dossier,
      proposal: trusted && (await files.readVerifiedProposal(trusted)),
    });
  };
  const first = workload.gateHistory.at(-1)?.nodeId;
  const parallel = listGateNodes(files.run).filter(
    ({ id }) => first && id !== first && haveSameProposal(files.run, first, id),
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
    await execution.requests.recordCarriedOut(request.id);
  const { deletedBy, problem } = await findLostRevocation(
    services,
    approval,
    request,
  );
  if (request && deletedBy) {
    await execution.requests.recordDeletion(request.id, uid, deletedBy);
    return readAnswer(services, ref, { ...request, deletedBy }, caller);
  }
  const { metadata, delivery } = request ?? {};
  // Last, so that the answer knows of every stop from before it was read.
  const admitted = await admitAnswer(
    services,
    approval,
    toStopTarget(ref.cluster, { metadata: ref, spec }),
    dossiers,
  );
  return {
    ...(problem && !admitted.isHeld
      ? toHeldApproval(approval, problem)
      : admitted),
    ...(metadata && { metadata }),
    ...(delivery?.problem && { webhookProblem: delivery.problem }),
  };
}

/** A database that was restored from a backup lacks the revocations since then. */
async function findLostRevocation(
  { revocations }: RequestServices,
  approval: Approval,
  request: StoredRequest | undefined,
): Promise<{ deletedBy?: string; problem?: string }> {
  const isRevocable = approval.state === 'Approved' && !isCarriedOut(approval);
  if (!request || request.deletedBy || !isRevocable) return {};
  const { cluster, uid } = approval.workload;
  return revocations.find(cluster, uid).then(
    deletedBy => ({ deletedBy }),
    error => ({
      problem: `Can't check whether the approval was revoked: ${getErrorMessage(
        error,
      )}`,
    }),
  );
}

/** An approval can be used at any time, also after its run has ended or was archived. */
async function admitAnswer(
  { admit }: RequestServices,
  approval: Approval,
  target: StopTarget,
  dossiers: readonly Dossier[],
): Promise<Approval> {
  const isApproved = approval.state === 'Approved';
  if (!isApproved && !isUndecided(approval)) return approval;
  // Clients also act on approvals without `mayProceed`, e.g. edited ones.
  const admission = await admit({
    operation: 'resume',
    target,
    approvals: isApproved && !isCarriedOut(approval) ? dossiers : [],
    cached: !isApproved,
  });
  return admission.result === 'allow'
    ? approval
    : toHeldApproval(approval, admission.message);
}

/** A stop counts from the moment it is recorded. The workload's conditions only show it after Argo has ended the run. */
function findInterruption(
  services: RequestServices,
  workload: WorkloadDetail,
  attempt: AttemptSnapshot,
  request: StoredRequest | undefined,
  stoppedBy: string | undefined,
): Interruption {
  const live = services.liveWorkloads.find(workload);
  const { stopping, stored } = live ?? {};
  // Argo can complete a run despite a late stop. After the workload is removed, only the archive knows of that stop.
  const stopRequest = [live?.stopRequest, attempt.stopRequest()].find(
    stop => stop?.attempt === 1,
  );
  const by = stopRequest?.by ?? stoppedBy;
  const isRunning = !isFinalPhase(workload.phase);
  if (by) {
    const emergency = services.stops
      .list()
      .find(stop => stop.by === by && stop.at === stopRequest?.at);
    return { stop: emergency ? describeStop(emergency) : `Stopped by ${by}` };
  }
  if (isRunning && stopping && !stored?.metadata.deletionTimestamp)
    return { stop: 'Stopped by spec.shutdown of the workload' };
  if (request?.deletedBy) {
    const verb = workload.phase === 'Completed' ? 'Revoked' : 'Deleted';
    return { deletion: `${verb} by ${request.deletedBy}` };
  }
  return isRunning && stored?.metadata.deletionTimestamp
    ? { deletion: 'Somebody deleted the workload during the run' }
    : {};
}

/** How requests and stops name a service. The ids of requests depend on this text, so it must not change. */
export function formatServiceCaller(subject: string): string {
  return `service ${subject}`;
}
