import type {
  AgentWorkloadsApi,
  Listed,
  PipelineView,
  RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerQuery,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import type { LinkedValues } from './fieldProps';

/** The pipelines of the form's namespace. None until it is chosen. */
export async function listLinkedPipelines(
  api: Pick<AgentWorkloadsApi, 'listPipelines'>,
  { cluster, namespace }: LinkedValues,
  options?: RequestOptions,
): Promise<Listed<PipelineView>> {
  return cluster && namespace
    ? api.listPipelines({ ...options, query: { cluster, namespace } })
    : { items: [], incomplete: [] };
}

export function useLinkedPipelines(
  linked: LinkedValues,
): ServerQuery<Listed<PipelineView>> {
  return useServerQuery(
    ['pipelines', 'of', linked.cluster, linked.namespace],
    (api, options) => listLinkedPipelines(api, linked, options),
  );
}
