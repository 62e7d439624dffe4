import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  useLiveQuery,
  useQueryClient,
  useInvalidate,
} from '../shared/hooks/useServerQuery';
import { type ListFilters, queryFrom } from './listFilters';

/** Number of workloads that wait for the user. */
const WAITING = ['workloads', 'waiting for me'];
/** People with many open tabs must not keep the portal busy. */
const COUNT_EVERY_MS = 15_000;

/** One page of workloads, live. Each request computes "the last 24 hours" again. */
export function useWorkloads(
  filters: ListFilters,
  more: ListWorkloadsQuery = {},
) {
  const client = useQueryClient();
  return useLiveQuery(['workloads', filters, more], async (api, options) => {
    const query = { ...queryFrom(filters, Date.now()), ...more };
    const page = await api.listWorkloads(query, options);
    client.setQueryData(WAITING, page.counts.waitingForMe);
    return page;
  });
}

/** How many workloads wait for the user. Undefined while nobody knows. Takes the number of a list, if there is one. */
export function useWaitingCount(): number | undefined {
  return useLiveQuery(
    WAITING,
    async (api, options) => {
      const query = { waitingForMe: true, limit: 1 };
      return (await api.listWorkloads(query, options)).counts.waitingForMe;
    },
    { isAffectedBy: () => false, staleTime: COUNT_EVERY_MS },
  ).data;
}

/** Returns a function to call after the user has changed a workload, so that all that shows it is right at once. */
export const useInvalidateWorkloads = (): (() => void) =>
  useInvalidate('workload', 'workloads', 'stopped runs');
