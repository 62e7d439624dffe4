import { useApi } from '@backstage/core-plugin-api';
import type {
  RequestResult,
  RunAgainRequest,
  WorkloadDetail,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import { useInvalidateWorkloads } from '../list/useWorkloads';
import type { ControlAction } from './controls';

/** Looks at workloads, and acts on them as they were seen. */
export function useControl() {
  const api = useApi(agentWorkloadsApiRef);
  return {
    invalidate: useInvalidateWorkloads(),
    look: (workload: WorkloadRef) => api.getWorkload(workload),
    act(
      action: ControlAction,
      seen: WorkloadDetail,
      changes?: RunAgainRequest['changes'],
    ): Promise<RequestResult> {
      const { attempt, uid, controls } = seen;
      switch (action) {
        case 'runAgain':
          return api.runAgain(seen, {
            attempt,
            specDigest: controls?.specDigest ?? '',
            ...(changes && { changes }),
          });
        case 'delete':
          return api.deleteWorkload(seen, uid);
        default:
          return api.stopRun(seen, {
            attempt,
            strategy: action === 'stop' ? 'Stop' : 'Terminate',
          });
      }
    },
  };
}
