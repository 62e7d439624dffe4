import { NotAllowedError } from '@backstage/errors';
import {
  agentWorkloadDeletePermission,
  isRequestId,
  type RequestResult,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ignoreNotFound } from '../../runtime/ignoreNotFound';
import type { ReadContext } from '../artifacts/readArtifacts';
import type { WorkloadRef } from '../permissions/resource';
import { revokeApprovals } from '../control/deleteWorkload';
import { loadAttempt } from '../read/loadAttempt';
import { wasCarriedOut } from '../views/findRevocation';
import type { GateServices } from './services';

type RequestRef = WorkloadRef & { uid: string };

/** An approval outlives its workload, so a deletion must still take it back. Undefined if there is nothing to revoke. */
export async function revokeRemovedRequest(
  context: ReadContext<GateServices>,
  ref: RequestRef,
): Promise<RequestResult | undefined> {
  const found = await findRevocable(context, ref);
  if (!found) return undefined;
  if (!found.permittedUser)
    throw new NotAllowedError(
      found.refusal ?? 'Only users can revoke approvals',
    );
  await revokeApprovals(context, [ref], found.permittedUser);
  return { changed: true, message: 'The approval was revoked' };
}

/** A removed workload has no `controls` that would tell its page. */
export async function withCanRevoke(
  context: ReadContext<GateServices>,
  workload: WorkloadDetail,
): Promise<WorkloadDetail> {
  const { cluster, namespace, name, uid, archived } = workload;
  const ref = { cluster, namespace, name, uid };
  // The earlier attempts of a live workload are archived too.
  if (!archived || context.liveWorkloads.find(ref)) return workload;
  if (!context.liveWorkloads.hasCluster(cluster)) return workload;
  const found = await findRevocable(context, ref);
  return found?.permittedUser ? { ...workload, canRevoke: true } : workload;
}

/** Undefined unless the caller may read the request, and its client can still act on an approval. */
async function findRevocable(
  context: ReadContext<GateServices>,
  ref: RequestRef,
): Promise<{ permittedUser?: string; refusal?: string } | undefined> {
  const { callers, credentials, execution } = context;
  if (!isRequestId(ref.name)) return undefined;
  const request = await execution.requests.get(ref.name);
  if (request?.workloadUid !== ref.uid) return undefined;
  if (request.deletedBy || request.isCarriedOut) return undefined;
  // A client only gets the answer of the first attempt.
  const attempt = await loadAttempt(context, { ...ref, attempt: 1 }).catch(
    ignoreNotFound,
  );
  if (attempt?.view.phase !== 'Completed') return undefined;
  if (await wasCarriedOut(context, attempt)) return undefined;
  const { person, deletable } = await callers.resolve(credentials, {
    deletable: agentWorkloadDeletePermission,
  });
  const refusal = deletable.findRefusal(
    attempt.resource,
    'revoke this approval',
  );
  return refusal ? { refusal } : { permittedUser: person?.userEntityRef };
}
