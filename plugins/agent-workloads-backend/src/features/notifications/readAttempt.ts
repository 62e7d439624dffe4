import type { PreviousAttempt } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { summarizePreviousAttempts } from '../../core/domain/workload/previousAttempts';
import { createWorkloadSeals } from '../../core/domain/workload/seals/WorkloadSeals';
import type { AttemptRecord } from '../../core/storage/history/records';
import { RunFiles, type StoredRun } from '../../core/storage/runFiles/RunFiles';
import type { NotifierContext } from './NotifierContext';

export function getVerifiedGates(context: NotifierContext, run: AttemptRecord) {
  const seals = getSeals(context, run);
  return (run.status.gates ?? []).flatMap(
    gate => seals.getTrustedGate(gate) ?? [],
  );
}

export async function readPreviousAttempts(
  context: NotifierContext,
  run: AttemptRecord,
): Promise<PreviousAttempt[]> {
  if (run.attempt === 1) return [];
  const records = await context.options.history.listAttemptBriefs(run);
  return summarizePreviousAttempts(
    run.attempt,
    records,
    getSeals(context, run),
  );
}

function getSeals(
  { options }: NotifierContext,
  { clusterUid, namespace, workloadUid: uid }: AttemptRecord,
): ReturnType<typeof createWorkloadSeals> {
  const workload = { metadata: { namespace, uid } };
  return createWorkloadSeals(options.sealer, clusterUid, workload);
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
