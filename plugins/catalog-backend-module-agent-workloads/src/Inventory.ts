import type { AuthService } from '@backstage/backend-plugin-api';
import {
  PLUGIN_ID,
  type AgentWorkloadsApi,
  type EnvironmentView,
  type Gap,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const TIMEOUT_MS = 30_000;

/** The current environments and pipelines of the portal. */
export interface InventoryContent {
  environments: EnvironmentView[];
  pipelines: PipelineView[];
  /** What the portal could not read. Its environments and pipelines may exist although they are missing here. */
  gaps: Gap[];
}

/** Reads the inventory with the catalog's own credentials. */
export async function readInventory(
  api: Pick<AgentWorkloadsApi, 'listEnvironments' | 'listPipelines'>,
  auth: AuthService,
): Promise<InventoryContent> {
  const { token } = await auth.getPluginRequestToken({
    onBehalfOf: await auth.getOwnServiceCredentials(),
    targetPluginId: PLUGIN_ID,
  });
  const options = { token, signal: AbortSignal.timeout(TIMEOUT_MS) };
  const [environments, pipelines] = await Promise.all([
    api.listEnvironments(options),
    api.listPipelines({ ...options, query: { catalogEntities: true } }),
  ]);
  return {
    environments: environments.items,
    pipelines: pipelines.items,
    gaps: [...environments.incomplete, ...pipelines.incomplete],
  };
}
