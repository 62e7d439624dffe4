import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore, ObjectRef } from '../../core/kube/ClusterStore';
import type { ExternalRunServices } from './services';

/** A record that can't be completed must not hold up the others. */
const MAX_WAIT_MS = 1_000;

/** Resolves when the workload controller has recorded the end of this run, or after a second. */
export function waitForRecord(
  { workloads }: ClusterStore,
  clock: ExternalRunServices['clock'],
  ref: ObjectRef,
  signal: AbortSignal,
): Promise<void> {
  const hasEnded = () => isFinalPhase(workloads.get(ref)?.status?.phase);
  if (hasEnded() || signal.aborted) return Promise.resolve();
  return new Promise(resolve => {
    const cancel = clock.schedule(end, MAX_WAIT_MS);
    const unsubscribe = workloads.onChange(() => hasEnded() && end());
    signal.addEventListener('abort', end);
    function end() {
      cancel();
      unsubscribe();
      signal.removeEventListener('abort', end);
      resolve();
    }
  });
}
