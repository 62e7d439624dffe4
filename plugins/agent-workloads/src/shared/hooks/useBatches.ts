import type { BatchPage } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type ServerQuery, useServerQuery } from './useServerQuery';

/** One page of the user's batches, newest first. */
export const useBatches = (cursor?: string): ServerQuery<BatchPage> =>
  useServerQuery(['batches', cursor], (api, options) =>
    api.listBatches({ cursor }, options),
  );

export const useHasBatches = (): boolean =>
  Boolean(useBatches().data?.items.length);
