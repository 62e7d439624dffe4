import { useApi } from '@backstage/core-plugin-api';
import type {
  RequestResult,
  RunAgainRequest,
  WorkloadDetail,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import { useInvalidateWorkloads } from '../list/useWorkloads';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import type { ControlAction } from './controlActions';

/**
 * Reruns, stops or deletes a workload. Each request names the attempt or UID
 * that the user saw, so that it can't affect a newer one.
 */
export function useControl() {
  const api = useApi(agentWorkloadsApiRef);
  return {
    invalidate: useInvalidateWorkloads(),
    getWorkload: (workload: WorkloadRef) => api.getWorkload(workload),
    applyAction(
      action: ControlAction,
      displayed: WorkloadDetail,
      changes?: RunAgainRequest['changes'],
    ): Promise<RequestResult> {
      const { attempt, uid, controls } = displayed;
      switch (action) {
        case 'runAgain':
          return api.runAgain(
            displayed,
            {
              attempt,
              specDigest: controls?.specDigest ?? '',
              ...(changes && { changes }),
            },
            // An outside run runs again as a new run, so its attempt doesn't prevent a second one.
            displayed.external && { idempotencyKey: newIdempotencyKey() },
          );
        case 'delete':
          return api.deleteWorkload(displayed, uid);
        default:
          return api.stopRun(displayed, {
            attempt,
            strategy: action === 'stop' ? 'Stop' : 'Terminate',
          });
      }
    },
  };
}
