import { createApiRef } from '@backstage/core-plugin-api';
import type { AgentWorkloadsApi } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * The API ref for the client of the Agent Workloads backend.
 *
 * @public
 */
export const agentWorkloadsApiRef = createApiRef<AgentWorkloadsApi>({
  id: 'plugin.agent-workloads.api',
});
