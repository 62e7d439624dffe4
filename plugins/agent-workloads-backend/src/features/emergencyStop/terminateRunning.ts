import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { buildShutdownPatch } from '../../core/kube/stopWorkflow';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import { isProgressing } from './isProgressing';

const CONCURRENCY = 32;

/**
 * Terminates the plainly running workloads with one request each, because the controller may be busy or changing its
 * leader. The controller records why they ended, and ends whatever this misses. Never rejects.
 */
export async function terminateRunning(
  workloads: readonly LiveWorkload[],
): Promise<void> {
  await mapLimited(
    workloads.filter(live => !isExternalRun(live) && isProgressing(live)),
    CONCURRENCY,
    async ({ store, workflow }) => {
      if (!workflow || workflow.status?.finishedAt) return;
      const { metadata } = workflow;
      const isSame = { op: 'test', path: '/metadata/uid', value: metadata.uid };
      // A run that has failed meanwhile could no longer be retried with a shutdown.
      const stillRuns = { op: 'test', path: '/status/phase', value: 'Running' };
      await store
        .patchWorkflow(
          metadata,
          [
            isSame,
            ...(workflow.status?.phase === 'Running' ? [stillRuns] : []),
            ...buildShutdownPatch(workflow, 'Terminate'),
          ],
          { isStop: true },
        )
        .catch(() => {});
    },
  );
}
