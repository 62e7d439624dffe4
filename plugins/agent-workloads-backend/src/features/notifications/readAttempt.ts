import {
  createWorkloadSeals,
  RunFiles,
  type AttemptRecord,
  type StoredRun,
} from '../../core';
import type { NotifierContext } from './NotifierContext';

export function getVerifiedGates(
  context: NotifierContext,
  { clusterUid, namespace, workloadUid: uid, status }: AttemptRecord,
) {
  const workload = { metadata: { namespace, uid } };
  const seals = createWorkloadSeals(
    context.options.sealer,
    clusterUid,
    workload,
  );
  return (status.gates ?? []).flatMap(gate => seals.getTrustedGate(gate) ?? []);
}

export function workloadExists(
  context: NotifierContext,
  { workloadUid, ...ref }: AttemptRecord,
): boolean {
  return context.store.workloads.get(ref)?.metadata.uid === workloadUid;
}

export function openRunFiles(
  context: NotifierContext,
  run: AttemptRecord,
  stored: StoredRun,
  signal: AbortSignal,
): RunFiles {
  const { artifactStores, execution } = context.options;
  const { artifactTimeoutMs: timeoutMs } = context.options;
  const store = artifactStores.forNamespace(context.store, run.namespace);
  return new RunFiles(store, stored, { timeoutMs, signal, execution });
}
