import { useApi } from '@backstage/core-plugin-api';
import type {
  RequestResult,
  RetryPreview,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

/** Loads what a retry would do. `retry` names the attempt that the user saw, so that it can't affect a newer one. */
export function useRetryRun(workload: WorkloadDetail): {
  query: ServerQuery<RetryPreview>;
  retry(attempt: number): Promise<RequestResult>;
} {
  const api = useApi(agentWorkloadsApiRef);
  const query = useServerQuery(['retry', workload.uid], (_, options) =>
    api.previewRetry(workload, options),
  );
  return {
    query,
    retry: attempt =>
      api.retryRun(workload, { attempt }).catch(error => {
        // If it is refused by now, the preview has to say so.
        query.refetch();
        throw error;
      }),
  };
}
