import type { StoredRequest } from '../../storage/RequestStore';
import type { RevokeServices } from './services';

/**
 * Tells the requester, whose last notification says "Approved". `request` is from before the revocation. A request that
 * hadn't completed gets the notification of a stopped run instead.
 */
export async function notifyRevoked(
  { history, members, notifications }: RevokeServices,
  request: StoredRequest,
  by: string,
): Promise<void> {
  const { id: name, cluster, namespace, workloadUid: uid } = request;
  if (request.deletedBy || request.isCarriedOut || request.isRunByBackend)
    return;
  const run = await history.findByName({ cluster, namespace, name, uid });
  const to = run?.requester;
  if (run?.phase !== 'Completed' || !to?.startsWith('user:') || to === by)
    return;
  const getName = await members.loadDisplayNames([by]);
  await notifications.send({
    to,
    topic: 'gate-result',
    scope: `revoked:${run.workloadUid}`,
    severity: 'high',
    title: `Revoked: ${run.spec.objective}`,
    description: `${getName(by)} revoked the approval. If you still need it, ask again.`,
    link: `/agent-workloads/${cluster}/${namespace}/${name}?uid=${run.workloadUid}`,
  });
}
