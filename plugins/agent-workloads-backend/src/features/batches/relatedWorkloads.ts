import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toArchivedResource } from '../../core/api/read/WorkloadSnapshot';
import type { RelatedWorkload } from '../../core/reconciler/relatedWorkloads';
import type { BatchReader, TargetStatus } from './BatchReader';
import type { BatchRecord, BatchStore, TargetRecord } from './BatchStore';
import type { UserContext } from './queries';

/** The other workloads for the same component: deleted ones, and those of the batch's originals and copies. */
export async function findRelatedWorkloads(
  reader: BatchReader,
  workload: AgentWorkload,
): Promise<RelatedWorkload[]> {
  const member = await reader.findMembership(workload);
  if (!member) return [];
  const { batch, target } = member;
  const found = await listWorkloads(reader.store, batch, [target]);
  const own = [target.uid, ...(target.otherUids ?? [])];
  return [...(found.get(target.entityRef)?.values() ?? [])]
    .filter(({ uid }) => uid !== workload.metadata.uid)
    .map(related => ({
      ...related,
      isReadable: target.readAccess?.[related.uid],
      mayBeRetried: own.includes(related.uid),
    }));
}

/** The controller hands earlier reviews to a run when it no longer has the caller's credentials, so they are checked now. */
export async function recordReadAccess(
  { reader, callers, credentials, clusters, history }: UserContext,
  batch: BatchRecord,
  targets: readonly TargetStatus[],
): Promise<void> {
  const clusterUid = clusters.get(batch.launch.cluster)?.clusterUid;
  if (clusterUid === undefined) return;
  const found = await listWorkloads(
    reader.store,
    batch,
    targets.map(({ target }) => target),
  );
  const { readable, artifacts } = await callers.resolve(credentials, {
    readable: agentWorkloadReadPermission,
    artifacts: agentWorkloadArtifactReadPermission,
  });
  const changes = new Map<string, Partial<TargetRecord>>();
  for (const { target } of targets) {
    const readAccess: Record<string, boolean> = {};
    const liveUid = reader.findLive(batch, target)?.uid;
    for (const uid of found.get(target.entityRef)?.keys() ?? []) {
      if (uid === liveUid) continue;
      const records = await history.listAttempts({
        clusterUid,
        workloadUid: uid,
      });
      if (records.length === 0) continue;
      readAccess[uid] = records
        .map(toArchivedResource)
        .every(one => readable.includes(one) && artifacts.includes(one));
      changes.set(target.entityRef, { readAccess });
    }
  }
  if (changes.size > 0) await reader.store.update(batch, changes);
}

/** The workloads of these targets in all related batches, by entity ref and uid. */
async function listWorkloads(
  store: BatchStore,
  batch: BatchRecord,
  wanted: readonly TargetRecord[],
): Promise<Map<string, Map<string, RelatedWorkload>>> {
  const found = new Map(
    wanted.map(({ entityRef }) => [
      entityRef,
      new Map<string, RelatedWorkload>(),
    ]),
  );
  // The oldest batch that names a workload comes last.
  for await (const { targets, createdAt: since } of store.listRelated(batch))
    for (const target of targets)
      for (const uid of [target.uid, ...(target.otherUids ?? [])])
        if (uid) found.get(target.entityRef)?.set(uid, { uid, since });
  return found;
}
