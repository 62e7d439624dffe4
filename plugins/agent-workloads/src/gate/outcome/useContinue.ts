import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerMutation } from '../../shared/hooks/useServerQuery';

/** Lets the approved actions that wait run with the user's permissions. */
export const useContinue = (
  workload: WorkloadRef,
  nodeId: string,
  onContinued: () => void,
) =>
  useServerMutation(api =>
    api.continueActions(workload, nodeId).finally(onContinued),
  );
