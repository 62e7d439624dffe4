import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toKubeTimestamp } from '../domain/time';
import type { ObservedWorkload } from '../domain/workload/observed';
import { computeStanding } from '../domain/workload/standing';
import type { AttemptRecord } from '../storage/history/History';
import { buildAttemptRecord } from './buildAttemptRecord';
import { observe } from './observe';
import { PendingPodInspector } from './PendingPodInspector';
import type { ReconcilerPorts } from './ports';
import { recordRebuiltGates } from './recordUnevaluatedGates';

/**
 * Archives an attempt that no reconcile will archive: one that was stopped before it started, or whose end a restored
 * database has lost. Returns false if the caches don't confirm this version of the workload.
 */
export async function archiveEndedAttempt(
  ports: Omit<ReconcilerPorts, 'pendingPods' | 'artifacts'>,
  { metadata, status = {} }: AgentWorkload,
  {
    previous,
    endedAt,
    signal,
  }: { previous?: AttemptRecord; endedAt: Date; signal: AbortSignal },
): Promise<boolean> {
  const { store, history } = ports;
  if (!store.resolve(metadata.namespace, ['workflows']).isListed) return false;
  const observed = await observe(
    { ...ports, artifacts: undefined, pendingPods: new PendingPodInspector() },
    metadata,
    signal,
    history,
    status.attempt,
  );
  if (
    observed?.workload.metadata.resourceVersion !== metadata.resourceVersion ||
    observed.attempt !== (status.attempt ?? 1)
  )
    return false;
  const { stage, stop, run } = observed;
  if (stage !== 'ended' && !(stage === 'new' && stop)) return false;
  // In the archive, every ended attempt has a final phase. Its condition still shows it as stopped.
  const phase = isFinalPhase(status.phase) ? status.phase : 'Failed';
  const ended = { ...status, phase, finishedAt: toKubeTimestamp(endedAt) };
  const record = buildAttemptRecord(observed, ended, previous);
  // The gates come first, because nothing is rebuilt again once the attempt is archived.
  await recordRebuiltGates(ports, observed);
  await history.upsertUnlessEnded({
    ...record,
    ...(record.workflow && {
      isRebuilt: true,
      ...((!run || run.nodesProblem) && { hasLostDetails: true }),
    }),
  });
  return true;
}

/** Archives an attempt that was stopped before it started, when the next one is about to take its place in the status. */
export async function archiveUnstartedAttempt(
  ports: ReconcilerPorts,
  { workload, attempt }: ObservedWorkload,
  signal: AbortSignal,
): Promise<void> {
  const { metadata, status } = workload;
  if (
    !status?.stopRequest ||
    status.argoWorkflow ||
    status.attempt === attempt ||
    computeStanding(status).standing !== 'Stopped'
  )
    return;
  // An emergency stop can be older than the workload.
  const times = [status.stopRequest.at, metadata.creationTimestamp];
  const endedAt = new Date(Math.max(...times.map(Date.parse)));
  await archiveEndedAttempt(ports, workload, { endedAt, signal });
}
