import { useRef } from 'react';
import {
  type Query,
  QueryClient,
  type QueryKey,
  useMutation,
  type UseMutationResult,
  useQuery,
  type UseQueryResult,
} from '@tanstack/react-query';
import { useApi } from '@backstage/core-plugin-api';
import {
  type AgentWorkloadsApi,
  ApiError,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../../api';
import { asError } from '../format/errors';
import { useSignals } from './useSignals';

/** Signals can get lost, e.g. while their socket opens. So the page also polls. */
const POLL_MS = 15_000;
/** Polls faster while people wait for the next state. */
const WAITING_POLL_MS = 5_000;
/** Signals come in bursts. One request serves all of them. */
const SIGNAL_DELAY_MS = 250;
/** In a large portal, something in a list changes all the time. */
const LIST_PACE_MS = 2_000;
/** After this time, no response will come. */
const TIME_LIMIT_MS = 20_000;

/** Asks the server. The signal aborts the request when nobody needs the answer any more. */
type QueryFunction<T> = (
  api: AgentWorkloadsApi,
  options: { signal: AbortSignal },
) => Promise<T>;

/** A result of TanStack Query. After a failed refresh, it has the last good data and the error. */
export type ServerQuery<T> = Pick<
  UseQueryResult<T, Error>,
  'data' | 'error'
> & {
  refetch(): void;
};

/**
 * Each backend has one cache for everything that the plugin shows, so it works wherever an app mounts its parts. No user
 * sees the answers of another one, because Backstage loads the page again when somebody signs out.
 */
const clients = new WeakMap<AgentWorkloadsApi, QueryClient>();

export function useQueryClient(): QueryClient {
  const api = useApi(agentWorkloadsApiRef);
  const cached = clients.get(api);
  if (cached) return cached;
  // A portal without internet works too, so don't wait until the browser is online.
  const always = { networkMode: 'always', retry: false } as const;
  const client = new QueryClient({
    defaultOptions: { queries: always, mutations: always },
  });
  // From now on, it notices when the tab becomes visible.
  client.mount();
  clients.set(api, client);
  return client;
}

/** Returns a function to call after a change. It reloads the queries whose key starts with one of these names. */
export function useInvalidate(...names: string[]): () => void {
  const client = useQueryClient();
  return () =>
    names.forEach(name => client.invalidateQueries({ queryKey: [name] }));
}

type Options = {
  enabled?: boolean;
  /** Files have no time limit. */
  isFile?: boolean;
};

function useData<T>(
  queryKey: QueryKey,
  queryFn: QueryFunction<T>,
  {
    isFile,
    ...options
  }: Options & {
    gcTime?: number;
    staleTime?: number;
    refetchOnWindowFocus: 'always' | false;
    refetchInterval?(query: { state: { data?: T } }): number | false;
    retry?(): boolean;
    retryDelay?: number;
  },
): ServerQuery<T> {
  const api = useApi(agentWorkloadsApiRef);
  const client = useQueryClient();
  const { data, error, failureReason } = useQuery<T, Error>(
    {
      ...options,
      queryKey,
      queryFn: async ({ signal }) => {
        try {
          return await (isFile
            ? queryFn(api, { signal })
            : inTime(limited => queryFn(api, { signal: limited }), signal));
        } catch (cause) {
          throw asError(cause);
        }
      },
    },
    client,
  );
  return {
    data,
    // While the library tries again to get the first data, the error is only the reason for that.
    error: error ?? failureReason,
    refetch() {
      const filters = { queryKey, exact: true };
      void (data === undefined
        ? client.resetQueries(filters)
        : client.refetchQueries(filters));
    },
  };
}

/** Loads data once. Loads it again only on `refetch`, and for the next page that needs it. */
export function useServerQuery<T>(
  queryKey: QueryKey,
  queryFn: QueryFunction<T>,
  {
    poll,
    ...options
  }: Options & {
    /** Also loads it at each poll, and when the user returns to the tab. */
    poll?: boolean;
  } = {},
): ServerQuery<T> {
  return useData(queryKey, queryFn, {
    ...options,
    gcTime: 0,
    staleTime: Infinity,
    refetchOnWindowFocus: poll ? 'always' : false,
    refetchInterval: ({ state }) =>
      poll && state.data !== undefined ? POLL_MS : false,
  });
}

/** Loads data, and loads it again after each signal about it and at each poll. Does nothing in a hidden tab. */
export function useLiveQuery<T>(
  queryKey: QueryKey,
  queryFn: QueryFunction<T>,
  options: {
    /** Whether a signal about the workload with this uid is about the data. Without it, the data is a list of many. */
    isAffectedBy?(uid: string, data: NoInfer<T> | undefined): boolean;
    /** Whether a change is likely soon, e.g. the end of a run. */
    isWaiting?(data: NoInfer<T>): boolean;
    /** True if only a signal can announce a change. */
    isFinal?: boolean;
    staleTime?: number;
  } = {},
): ServerQuery<T> {
  const {
    isAffectedBy,
    isWaiting = () => false,
    isFinal,
    staleTime = 0,
  } = options;
  const client = useQueryClient();
  const query = useData(queryKey, queryFn, {
    staleTime,
    refetchOnWindowFocus: 'always',
    refetchInterval({ state: { data } }) {
      if (isFinal && data !== undefined) return false;
      return data !== undefined && isWaiting(data) ? WAITING_POLL_MS : POLL_MS;
    },
    // A poll without data would replace the error with a skeleton each time.
    retry: () => client.getQueryData(queryKey) === undefined,
    retryDelay: POLL_MS,
  });
  useSignals(({ uid }) => {
    if (document.hidden) return;
    if (!isAffectedBy) void refetchSoon(client, queryKey, LIST_PACE_MS);
    else if (isAffectedBy(uid, query.data))
      void refetchSoon(client, queryKey, 0);
  });
  return query;
}

/** Queries that wait for the end of a burst. */
const announced = new WeakSet<Query>();

/**
 * Asks again after a signal, once for all components and for all signals of a burst. Between two answers, at least `paceMs`
 * pass.
 */
async function refetchSoon(
  client: QueryClient,
  queryKey: QueryKey,
  paceMs: number,
): Promise<void> {
  const filters = { queryKey, exact: true };
  const query = client.getQueryCache().find(filters);
  if (!query || announced.has(query)) return;
  announced.add(query);
  const next = query.state.dataUpdatedAt + paceMs - Date.now();
  // Somebody may have set the clock back.
  const delayMs = Math.max(SIGNAL_DELAY_MS, Math.min(next, paceMs));
  await new Promise(resolve => setTimeout(resolve, delayMs));
  announced.delete(query);
  // The answer of a running request may be older than the change.
  await query.promise?.catch(() => {});
  await client.refetchQueries(
    { ...filters, type: 'active' },
    { cancelRefetch: false },
  );
}

/** Aborts a request that takes too long, or that nobody needs any more. */
async function inTime<T>(
  request: (signal: AbortSignal) => Promise<T>,
  unneeded: AbortSignal,
): Promise<T> {
  const controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      const seconds = TIME_LIMIT_MS / 1000;
      const message = `The backend didn’t respond within ${seconds} seconds.`;
      reject(new ApiError(0, message));
      controller.abort();
    }, TIME_LIMIT_MS);
  });
  unneeded.addEventListener('abort', () => controller.abort());
  try {
    return await Promise.race([request(controller.signal), late]);
  } finally {
    clearTimeout(timer);
  }
}

/** Something that the user starts. */
export type ServerMutation<T, I = void> = Pick<
  UseMutationResult<T, Error, I>,
  'data' | 'error' | 'isPending' | 'isSuccess'
> & { mutate(input: I): void };

export function useServerMutation<T, I = void>(
  mutationFn: (api: AgentWorkloadsApi, input: I) => Promise<T>,
): ServerMutation<T, I> {
  const api = useApi(agentWorkloadsApiRef);
  // The button is still enabled for a moment after the click. A second click changes nothing.
  const isBusy = useRef(false);
  const mutation = useMutation<T, Error, I>(
    {
      async mutationFn(input) {
        try {
          return await mutationFn(api, input);
        } catch (cause) {
          throw asError(cause);
        }
      },
      onSettled: () => {
        isBusy.current = false;
      },
    },
    useQueryClient(),
  );
  return {
    ...mutation,
    mutate(input) {
      if (isBusy.current) return;
      isBusy.current = true;
      mutation.mutate(input);
    },
  };
}
