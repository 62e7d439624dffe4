import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerMutation } from '../../shared/hooks/useServerQuery';

/** Reminds those who can decide at a gate. */
export const useRemind = (workload: WorkloadRef, nodeId: string) =>
  useServerMutation(api => api.remindApprovers(workload, nodeId));
