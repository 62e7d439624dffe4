import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { recordLaunchKey } from '../../core/api/launch/recordLaunchKey';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { verifyLaunchRequester } from '../../core/domain/workload/seals/launch';
import { verifyScheduledBy } from '../../core/domain/workload/seals/scheduledBy';
import type { ObjectRef } from '../../core/kube/storedObjects';
import { archiveEndedAttempt } from '../../core/reconciler/archiveEndedAttempt';
import { completeRecords } from './completeRecords';
import { getDueTime, getEndTime } from './dueTime';
import { type CleanupContext, isStillNeeded } from './isStillNeeded';
import { isCreatedByStatusWriter } from './origin';

const RECHECK_MS = 60 * 60_000;

/**
 * Deletes a workload if it is due, or with `isEarly` if it will be. Kubernetes then deletes the Workflows and
 * ConfigMaps that it owns, and it doesn't own the Workflow of an external run.
 */
export async function cleanUpWorkload(
  context: CleanupContext,
  ref: ObjectRef,
  { isEarly = false }: { isEarly?: boolean } = {},
): Promise<{ requeueAt?: Date; isRemoved?: true }> {
  const { store, clock, config, logger } = context;
  const now = clock.now();
  const recheckMs = Math.min(RECHECK_MS, config.cleanupAfterMs ?? RECHECK_MS);
  const recheck = { requeueAt: new Date(now.getTime() + recheckMs) };
  if (store.writeProblem) return recheck;
  const workload = await store.readWorkload(ref);
  const due = workload && getDueTime(workload, config.cleanupAfterMs);
  if (!workload || !due || (now < due && !isEarly)) return { requeueAt: due };
  const isLaunched = !isExternalRun(workload);
  if (isLaunched && !(await isCreatedByBackend(context, workload))) return {};
  if (!(await ensureArchived(context, workload))) return recheck;
  if (isLaunched && (await isStillNeeded(context, workload))) return recheck;
  await recordLaunchKey(context, store, workload);
  // The namespace may have been disconnected since this workload was queued.
  if (!store.resolve(ref.namespace, ['workloads']).isListed) return {};
  // Any change since the read, such as Run again, cancels the deletion and queues the workload again.
  const { uid, resourceVersion } = workload.metadata;
  await store.deleteWorkload(ref, uid, resourceVersion);
  logger.debug('Requested the removal of a finished workload', {
    cluster: store.name,
    ...ref,
  });
  return { isRemoved: true };
}

/** No single proof covers all: a service's launch has no seal, keys get removed, and the database is pruned. */
async function isCreatedByBackend(
  { sealer, store: { clusterUid }, history, execution }: CleanupContext,
  workload: AgentWorkload,
): Promise<boolean> {
  const { name, uid: workloadUid } = workload.metadata;
  if (
    isCreatedByStatusWriter(workload.metadata) ||
    verifyLaunchRequester(sealer, clusterUid, workload).kind === 'known' ||
    verifyScheduledBy(sealer, clusterUid, workload)
  )
    return true;
  // Later attempts also have a requester if kubectl created the workload.
  const first = await history.get({ clusterUid, workloadUid, attempt: 1 });
  if (first?.requester) return true;
  return (await execution.requests.get(name))?.workloadUid === workloadUid;
}

/** False if the archive lacks the last attempt, and it can't be added yet. */
async function ensureArchived(
  context: CleanupContext,
  workload: AgentWorkload,
): Promise<boolean> {
  const { store, history, config, clock, clusterClients, signal } = context;
  const endedAt = getEndTime(workload);
  const client = clusterClients.find(one => one.store.name === store.name);
  if (!endedAt || !client) return false;
  const { retentionMs = Infinity } = config.history;
  if (clock.now().getTime() - endedAt.getTime() > retentionMs) return true;
  const previous = await history.get({
    clusterUid: store.clusterUid,
    workloadUid: workload.metadata.uid,
    attempt: workload.status?.attempt ?? 1,
  });
  if (previous?.ended) {
    await completeRecords(context, workload, previous);
    return true;
  }
  return archiveEndedAttempt({ ...context, ...client }, workload, {
    previous,
    endedAt,
    signal,
  });
}
