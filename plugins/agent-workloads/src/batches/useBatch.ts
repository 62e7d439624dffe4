import { useApi } from '@backstage/core-plugin-api';
import type {
  Batch,
  BatchPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import {
  type ServerQuery,
  useLiveQuery,
  useQueryClient,
  useServerMutation,
  useServerQuery,
} from '../shared/hooks/useServerQuery';
import { type BatchAction, countAffected } from './targetStates';

export const useBatch = (id: string): ServerQuery<Batch> =>
  useLiveQuery(['batch', id], (api, options) => api.getBatch(id, options), {
    isWaiting: ({ targets }) => countAffected(targets, 'stop') > 0,
  });

/** `stop` rejects on failure, because its dialog shows the error. */
export function useBatchControl(id: string) {
  const api = useApi(agentWorkloadsApiRef);
  const client = useQueryClient();
  const control = async (action: BatchAction) => {
    const batch = await api.controlBatch(id, action);
    // A poll that started earlier would bring the old states back.
    await client.cancelQueries({ queryKey: ['batch', id] });
    client.setQueryData(['batch', id], batch);
  };
  return {
    start: useServerMutation((_, action: BatchAction) => control(action)),
    stop: () => control('stop'),
  };
}

/** One page of the user's batches, newest first. */
export const useBatches = (cursor?: string): ServerQuery<BatchPage> =>
  useServerQuery(['batches', cursor], (api, options) =>
    api.listBatches({ cursor }, options),
  );
