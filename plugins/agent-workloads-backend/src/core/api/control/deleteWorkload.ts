import {
  isRequestId,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { StoredRequest } from '../../storage/RequestStore';
import type { WorkloadRef } from '../permissions/resource';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { toArchivedResource } from '../read/WorkloadSnapshot';
import type { CallContext } from '../callers/CallerResolver';
import { notifyRevoked } from './notifyRevoked';
import type { ControlServices, RevokeServices } from './services';
import {
  resolveCaller,
  readAuthorized,
  readArchivedOrRethrow,
} from './authorizeControl';
import { unchangedResult } from './updateStatus';

export async function deleteWorkload(
  context: CallContext<ControlServices>,
  ref: WorkloadRef,
  uid: string,
): Promise<RequestResult> {
  const caller = await resolveCaller(context, 'delete');
  let found: LiveWorkload;
  try {
    found = await readAuthorized(context, ref, caller);
  } catch (error) {
    // A client that deletes a workload to use its name again needn't know whether the cleanup came first.
    const record = await readArchivedOrRethrow(
      context,
      { ...ref, uid },
      caller,
      error,
    );
    const isFreed =
      caller.delete.includes(toArchivedResource(record)) &&
      (await context.launchKeys.delete(record.clusterUid, uid));
    if (!isFreed) throw error;
    return {
      changed: true,
      message: `The name ${ref.name} is free again. The run stays in History`,
    };
  }
  const { store, stored } = found;
  if (stored.metadata.uid !== uid)
    return unchangedResult(
      `The run was already deleted. Another one has the name ${ref.name} now, and it was not deleted`,
    );
  if (stored.metadata.deletionTimestamp)
    return unchangedResult('The run is already being deleted');
  await store.deleteWorkload(ref, uid);
  // Distinguishes this from a cleanup, which leaves the answer of a finished request unchanged.
  if (isRequestId(ref.name))
    await revokeApprovals(context, [{ ...ref, uid }], caller.by);
  const message = 'The run is being deleted. It stays in History';
  return { changed: true, message };
}

/** From now on, these requests answer as if somebody had deleted their workloads. */
export async function revokeApprovals(
  services: RevokeServices,
  workloads: ReadonlyArray<Record<'cluster' | 'name' | 'uid', string>>,
  by: string,
): Promise<void> {
  const { clock, execution, logger, revocations } = services;
  const requests: StoredRequest[] = [];
  const at = clock.now().toISOString();
  try {
    // The copy comes first, because a call that is repeated after a crash skips what the database has.
    for (const cluster of new Set(workloads.map(each => each.cluster))) {
      const own = workloads.filter(each => each.cluster === cluster);
      await revocations.add(
        cluster,
        own.map(({ uid }) => uid),
        by,
      );
    }
  } finally {
    for (const { name, uid } of workloads) {
      const request = await execution.requests.get(name);
      await execution.requests.recordDeletion(name, uid, by, at);
      if (request?.workloadUid === uid) requests.push(request);
    }
  }
  // A revocation must neither wait for notifications nor fail because of them.
  for (const request of requests)
    void notifyRevoked(services, request, by).catch(error =>
      logger.warn(
        `Failed to notify of the revocation of ${request.id}: ${error}`,
      ),
    );
}
