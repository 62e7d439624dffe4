import { isQueuedOrRunning } from '../domain/actions/actionRecords';
import { isOpenGate } from '../domain/gate/gateStates';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import { findEnvironment } from '../kube/templates';
import {
  EVIDENCE_TTL_MS,
  StaleEvidenceError,
  type CachedEvidence,
  type EvidenceCache,
} from './EvidenceCache';
import { listOwnedWorkflows } from './findRun';
import type { ReconcilerPorts } from './ports';
import { toQueueKey } from './queueKeys';
import { reconcile, type ReconcileResult } from './reconcile';

/** Reconciles a workload. Cached evidence only serves to find out that there is nothing to do. */
export async function reconcileWithCache(
  ports: ReconcilerPorts,
  cache: EvidenceCache,
  ref: ObjectRef,
  signal: AbortSignal,
): Promise<ReconcileResult> {
  const key = toQueueKey(ref);
  const version = getVersion(ports.store, ref);
  const cachedEvidence = cache.get(key, version);
  if (cachedEvidence) {
    try {
      return await reconcile({ ...ports, cachedEvidence }, ref, signal);
    } catch (error) {
      if (!(error instanceof StaleEvidenceError)) throw error;
    }
  }
  cache.delete(key);
  const { unchanged, ...result } = await reconcile(ports, ref, signal);
  const { requeueAt } = result;
  const isDueSoon =
    requeueAt &&
    requeueAt.getTime() - ports.clock.now().getTime() < EVIDENCE_TTL_MS;
  const evidence = isDueSoon && unchanged && selectEvidence(unchanged);
  if (evidence) cache.set(key, version, evidence);
  return result;
}

/** Changes with every object that says which files are the evidence. */
function getVersion(store: ClusterStore, ref: ObjectRef): string {
  const workload = store.workloads.get(ref);
  if (!workload) return '';
  return [
    workload,
    findEnvironment(store, ref.namespace),
    ...listOwnedWorkflows(store, workload),
  ]
    .map(object => object?.metadata.resourceVersion)
    .join();
}

/** Undefined if the cache would save no download. */
function selectEvidence({
  kind,
  gates,
  run,
  isRequestLost,
}: ObservedWorkload): CachedEvidence | undefined {
  // A connected gate only lists its files, and must ask again when they change.
  if (kind.asksAgain || isRequestLost) return undefined;
  const verified = gates
    .filter(isOpenGate)
    // Changed evidence must keep a queued early action from starting.
    .filter(({ actionRecords }) => !actionRecords.some(isQueuedOrRunning))
    .flatMap(({ nodeId, check }) =>
      check?.kind === 'same' && (check.evidence.proposal || check.files.length)
        ? [[nodeId, check] as const]
        : [],
    );
  return verified.length > 0 || run?.request ? new Map(verified) : undefined;
}
