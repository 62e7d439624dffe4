import { useApi } from '@backstage/core-plugin-api';
import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import { useInvalidate, useServerQuery } from '../shared/hooks/useServerQuery';

/** What removing a pipeline affects, and a function that removes that very pipeline. */
export function usePipelineRemoval(
  { cluster, namespace, name }: PipelineRef,
  onRemoved: () => void,
) {
  const ref = { cluster, namespace, name };
  const invalidate = useInvalidate('pipelines', 'environments', 'schedules');
  const api = useApi(agentWorkloadsApiRef);
  const query = useServerQuery(
    ['pipelineRemoval', cluster, namespace, name],
    (client, options) =>
      client.deletePipeline(ref, { ...options, dryRun: true }),
  );
  const remove = async (): Promise<void> => {
    const uid = query.data?.uid;
    try {
      // Without a uid, somebody else has removed it already.
      if (uid) await api.deletePipeline(ref, { uid });
    } catch (error) {
      query.refetch();
      throw error;
    }
    onRemoved();
    invalidate();
  };
  return { query, remove };
}
