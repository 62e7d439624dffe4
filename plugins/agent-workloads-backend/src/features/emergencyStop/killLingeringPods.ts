import { ARCHIVE_FINALIZER } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../core';
import {
  findRemainingWork,
  type RemainingWorkOptions,
} from './findRemainingWork';

/** Time for a pod to end by itself, and to store its log. */
const GRACE_MS = 15_000;
/** A quick release must not spare the pods. */
const AFTER_RELEASE_MS = 10 * 60_000;

/**
 * Deletes the terminated and archived Workflows whose pods still run, so that Kubernetes kills those. Argo 4.0 stops
 * watching a pod when its Workflow ends, and then never sends the SIGKILL to one that ignores SIGTERM.
 */
export async function killLingeringPods(
  options: RemainingWorkOptions,
  store: ClusterStore,
  now: number,
): Promise<void> {
  for (const stop of options.registry.list()) {
    const { releasedAt, scope } = stop;
    const isOver = Date.parse(releasedAt ?? '') + AFTER_RELEASE_MS < now;
    if (isOver || (scope.cluster ?? store.name) !== store.name) continue;
    const here = { ...stop, scope: { ...scope, cluster: store.name } };
    const { workflowsWithPods } = await findRemainingWork(options, here);
    for (const { metadata, spec, status } of workflowsWithPods)
      if (
        spec.shutdown === 'Terminate' &&
        Date.parse(status?.finishedAt ?? '') + GRACE_MS <= now &&
        !metadata.finalizers?.includes(ARCHIVE_FINALIZER) &&
        !metadata.deletionTimestamp
      )
        await store.deleteWorkflow(metadata, metadata.uid);
  }
}
