import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { archiveEndedAttempt } from '../../core/reconciler/archiveEndedAttempt';
import { createObjectController } from '../../core/reconciler/createObjectController';
import { parseQueueKey } from '../../core/reconciler/queueKeys';
import type { Service } from '../../core/runtime/Service';
import { GATELESS_RETENTION_MS } from '../../core/storage/WatermarkStore';
import type { RestoreServices } from './services';
import { RUN_LIMITS, type RunLimits } from '../externalRuns';
import { trackRunEnd } from '../notifications';

/** Argo's clock says when a run ended, and the backend's when it found the restore. */
const MAX_SKEW_MS = 60_000;
const CACHE_RETRY_MS = 5_000;

/**
 * Archives the last attempt of the workloads that had finished before a restore. It stores no progress: each new leader
 * compares them with the archive again, so a crash loses nothing. It has its own queue, so it never delays a gate.
 */
export function createRebuildController(
  services: RestoreServices,
  store: ClusterStore,
  limits: RunLimits = RUN_LIMITS,
): Service {
  const { clock, execution, logger, retentionMs = Infinity } = services;
  /** By namespace: the earliest end that is within the limit of an import. */
  const importStarts = new Map<string, number>();

  function mayBeLost(workload: AgentWorkload): boolean {
    const restoredAt = execution.restores.getKnownRestore(store.name);
    const { phase, argoWorkflow } = workload.status ?? {};
    if (!restoredAt || !argoWorkflow || !isFinalPhase(phase)) return false;
    const endMs = getEndMs(workload);
    const keptMs = isGateless(workload)
      ? Math.min(retentionMs, GATELESS_RETENTION_MS)
      : retentionMs;
    return (
      endMs <= Date.parse(restoredAt) + MAX_SKEW_MS &&
      clock.now().getTime() - endMs <= keptMs
    );
  }

  function getImportStart(namespace: string): number {
    const limit = getConnection(store, namespace)?.pattern
      ? limits.importedByPattern
      : limits.imported;
    const start =
      importStarts.get(namespace) ??
      store.workloads
        .list(namespace)
        .filter(workload => isGateless(workload) && mayBeLost(workload))
        .map(getEndMs)
        .sort((a, b) => b - a)[limit - 1] ??
      0;
    importStarts.set(namespace, start);
    return start;
  }

  return createObjectController(store, {
    cache: store.workloads,
    filter: mayBeLost,
    watch: enqueue =>
      execution.restores.onRestore(cluster => {
        if (cluster !== store.name) return;
        importStarts.clear();
        for (const { metadata } of store.workloads.list().filter(mayBeLost))
          enqueue(metadata);
      }),
    clock,
    concurrency: 1,
    timeoutMs: 60_000,
    async reconcile(key, signal) {
      const ref = parseQueueKey(key);
      const workload = store.workloads.get(ref);
      if (!workload || !mayBeLost(workload)) return {};
      // Without its connection, an outside run would be rebuilt without its Workflow. Connecting queues it again.
      if (
        isGateless(workload) &&
        (!getConnection(store, ref.namespace) ||
          getEndMs(workload) < getImportStart(ref.namespace))
      )
        return {};
      const isDone =
        store.resolve(ref.namespace, ['workflows']).isListed &&
        (await rebuildRecord(services, store, workload, signal));
      return isDone
        ? {}
        : { requeueAt: new Date(clock.now().getTime() + CACHE_RETRY_MS) };
    },
    onError: (workload, error) =>
      logger.warn('Failed to add a finished run to History, will retry', {
        cluster: store.name,
        workload,
        error: stringifyError(error),
      }),
  });
}

/** False if the caches don't confirm this version of the workload. */
async function rebuildRecord(
  services: RestoreServices,
  store: ClusterStore,
  workload: AgentWorkload,
  signal: AbortSignal,
): Promise<boolean> {
  const { history, clusterClients } = services;
  const key = {
    clusterUid: store.clusterUid,
    workloadUid: workload.metadata.uid,
    attempt: workload.status?.attempt ?? 1,
  };
  let record = await history.get(key);
  if (!record?.ended) {
    const client = clusterClients.find(one => one.store.name === store.name);
    const endedAt = new Date(getEndMs(workload));
    const isArchived =
      client &&
      (await archiveEndedAttempt({ ...services, ...client }, workload, {
        previous: record,
        endedAt,
        signal,
      }));
    if (!isArchived) return false;
    record = await history.get(key);
  }
  // No workload has changed, so the notifier won't add this result to its job.
  if (record?.isRebuilt)
    await trackRunEnd({ store, options: services }, record, {});
  return true;
}

function getEndMs({ metadata, status }: AgentWorkload): number {
  return Date.parse(status?.finishedAt ?? metadata.creationTimestamp);
}

function isGateless(workload: AgentWorkload): boolean {
  return isExternalRun(workload) && !workload.status?.gates?.length;
}
