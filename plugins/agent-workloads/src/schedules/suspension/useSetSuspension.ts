import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useApi } from '@backstage/core-plugin-api';
import { agentWorkloadsApiRef } from '../../api';
import { useInvalidate } from '../../shared/hooks/useServerQuery';

/** Suspends or resumes a CronWorkflow, and reloads what shows its state. */
export function useSetSuspension(cron: CronWorkflowView) {
  const api = useApi(agentWorkloadsApiRef);
  const invalidate = useInvalidate('cron workflow', 'job', 'jobs');
  return async (suspend: boolean) => {
    await api.setCronWorkflowSuspension(cron, { suspend });
    invalidate();
  };
}
