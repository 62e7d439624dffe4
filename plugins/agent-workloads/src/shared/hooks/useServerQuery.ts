import { useEffect, useRef } from 'react';
import {
  type Query,
  QueryClient,
  type QueryKey,
  useIsFetching,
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
import { asError, isOutcomeUnknown } from '../format/errors';
import { DeadlineError } from '../withDeadline';
import { type PollTurn, usePagePoll } from './usePagePoll';
import { useSignals } from './useSignals';

/** Signals can get lost, e.g. while their socket opens. So what follows all of them also polls. */
const POLL_MS = 15_000;
/** Polls faster while people wait for the next state. */
const WAITING_POLL_MS = 5_000;
/** Signals come in bursts. The first refetches at once, and the others share one request for each interval. */
const SIGNAL_INTERVAL_MS = 250;
/** A decision changes its run a few times in a row, so a quiet workload saves up intervals for that. */
const MAX_SAVED_MS = 2 * SIGNAL_INTERVAL_MS;
/** Limits how often signals refetch a list, which changes constantly in a large installation. */
const LIST_THROTTLE_MS = 2_000;
/** Requests are aborted after this time. */
const TIMEOUT_MS = 20_000;

/** Fetches a query's data. The signal aborts the request once the result is no longer needed. */
export type QueryFunction<T> = (
  api: AgentWorkloadsApi,
  options: { signal: AbortSignal },
) => Promise<T>;

/** A result of TanStack Query. After a failed refresh, it has the last good data and the error. */
export type ServerQuery<T> = Pick<
  UseQueryResult<T, Error>,
  'data' | 'error'
> & {
  /** False while the data is only what an earlier page left in the cache. */
  isFetchedAfterMount?: boolean;
  refetch(): void;
};

/**
 * One cache per API client, so that the plugin's components need no provider.
 * Data can't leak between users, because Backstage reloads the page on
 * sign-out.
 */
const clients = new WeakMap<AgentWorkloadsApi, QueryClient>();

export function useQueryClient(): QueryClient {
  const api = useApi(agentWorkloadsApiRef);
  const cached = clients.get(api);
  if (cached) return cached;
  // Backstage may be reachable even if the browser reports being offline.
  const defaults = { networkMode: 'always', retry: false } as const;
  const client = new QueryClient({
    defaultOptions: { queries: defaults, mutations: defaults },
  });
  // Subscribes to window focus events.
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

/** Reloads the queries with these names when a loaded value changes, so that they need no frequent poll of their own. */
export function useInvalidateOnChange(
  value: unknown,
  ...names: string[]
): void {
  const invalidate = useInvalidate(...names);
  const last = useRef(value);
  useEffect(() => {
    if (value === undefined) return;
    if (last.current !== undefined && last.current !== value) invalidate();
    last.current = value;
  });
}

/** True while a query whose key starts with this name is loading. */
export function useIsLoading(name: string): boolean {
  return useIsFetching({ queryKey: [name] }, useQueryClient()) > 0;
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
    refetchOnMount?(query: { getObserversCount(): number }): 'always' | true;
    refetchOnWindowFocus: 'always' | false;
    refetchInterval?(query: {
      state: { data?: T; dataUpdatedAt: number };
    }): number | false;
    retry?(): boolean;
    retryDelay?: number;
  },
): ServerQuery<T> {
  const api = useApi(agentWorkloadsApiRef);
  const client = useQueryClient();
  const { data, error, failureReason, isFetchedAfterMount } = useQuery<
    T,
    Error
  >(
    {
      ...options,
      queryKey,
      queryFn: async ({ signal }) => {
        try {
          return await (isFile
            ? queryFn(api, { signal })
            : withTimeout(
                limited => queryFn(api, { signal: limited }),
                signal,
              ));
        } catch (cause) {
          throw asError(cause);
        }
      },
    },
    client,
  );
  return {
    data,
    // While TanStack Query retries the first load, the error is only in
    // `failureReason`.
    error: error ?? failureReason,
    isFetchedAfterMount,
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
    /** Also loads it in turns with the rest of the page, and when the user returns to the tab. */
    poll?: boolean;
  } = {},
): ServerQuery<T> {
  const isPolled = poll && options.enabled !== false;
  usePagePoll(useQueryClient(), queryKey, isPolled ? 'rest' : undefined);
  return useData(queryKey, queryFn, {
    ...options,
    gcTime: 0,
    staleTime: Infinity,
    refetchOnWindowFocus: poll ? 'always' : false,
  });
}

export type LiveOptions<T> = {
  /** Whether a signal for this workload should trigger a refetch. If omitted, none does. */
  isAffectedBy?(uid: string, data: T | undefined): boolean;
  /** True if it shows many runs, so that signals refetch it less often. */
  isList?: boolean;
  /** True if a new gate doesn't wait for the list's next turn. */
  showsNewGates?: boolean;
  /** Its turn among the page's polls, `rest` by default. `often` polls beside those, and `never` not at all. */
  poll?: PollTurn | 'often' | 'never';
  /** Whether a change is likely soon, e.g. the end of a run. It then polls fast. */
  isWaiting?(data: T, hasSignals: boolean): boolean;
  /** From this time on, only a signal can announce a change. It loads once more then, instead of polling. */
  finalAt?: number;
  staleTime?: number;
  enabled?: boolean;
};

/** For the current list and the inbox. */
export const FOLLOW_ALL = {
  isAffectedBy: () => true,
  isList: true,
  poll: 'often',
} as const;

/** For other lists, which follow only the runs that they show. Their poll finds new ones. */
export const followShown = <T>(
  listRuns: (data: T) => ReadonlyArray<{ uid?: string }>,
): LiveOptions<T> => ({
  isAffectedBy: (uid, data) =>
    data !== undefined && listRuns(data).some(run => run.uid === uid),
  isList: true,
  poll: 'main',
});

/** Loads data, and loads it again after each signal about it and at each poll. Does nothing in a hidden tab. */
export function useLiveQuery<T>(
  queryKey: QueryKey,
  queryFn: QueryFunction<T>,
  options: LiveOptions<NoInfer<T>> = {},
): ServerQuery<T> {
  const {
    isAffectedBy,
    isList,
    showsNewGates,
    isWaiting,
    finalAt,
    poll = finalAt === undefined ? 'rest' : 'never',
    staleTime = 0,
    enabled = true,
  } = options;
  const client = useQueryClient();
  const hasSignals = useSignals(({ uid, isAtGate }) => {
    if (document.hidden || !enabled) return;
    if (showsNewGates && isAtGate && refetchNow(client, queryKey)) return;
    if (isAffectedBy?.(uid, client.getQueryData<T>(queryKey)))
      void refetchSoon(client, queryKey, isList ? LIST_THROTTLE_MS : 0);
  });
  const takesTurns = enabled && poll !== 'often' && poll !== 'never';
  usePagePoll(client, queryKey, takesTurns ? poll : undefined);
  return useData(queryKey, queryFn, {
    enabled,
    staleTime,
    // Signals are missed while no component shows the data, so the first one to mount loads it even if it is fresh.
    refetchOnMount: query =>
      isAffectedBy && query.getObserversCount() <= 1 ? 'always' : true,
    refetchOnWindowFocus: 'always',
    refetchInterval({ state: { data, dataUpdatedAt } }) {
      if (data === undefined || poll === 'often') return POLL_MS;
      if (isWaiting?.(data, hasSignals())) return WAITING_POLL_MS;
      if (finalAt === undefined || dataUpdatedAt >= finalAt) return false;
      return Math.max(finalAt - dataUpdatedAt, WAITING_POLL_MS);
    },
    // A poll without data would replace the error with a skeleton each time.
    retry: () => client.getQueryData(queryKey) === undefined,
    retryDelay: POLL_MS,
  });
}

/** Queries for which a refetch is already scheduled. */
const pendingRefetches = new WeakSet<Query>();

interface Refetch {
  at: number;
  /** When its interval began. Earlier than `at` while saved intervals are left. */
  intervalStart: number;
  /** Whether it was the first of a burst. */
  isFirst: boolean;
}

/** The last refetch of each query that a signal caused. */
const lastRefetches = new WeakMap<Query, Refetch>();

/**
 * Schedules one refetch, shared by all components, at least `throttleMs` after
 * the last response. The second one of a burst doesn't wait that long, because
 * the first usually shows only the start of a change.
 */
async function refetchSoon(
  client: QueryClient,
  queryKey: QueryKey,
  throttleMs: number,
): Promise<void> {
  const filters = { queryKey, exact: true };
  const query = client.getQueryCache().find(filters);
  if (!query || pendingRefetches.has(query)) return;
  pendingRefetches.add(query);
  const last = lastRefetches.get(query) ?? {
    at: 0,
    intervalStart: 0,
    isFirst: false,
  };
  // Somebody may have set the clock back.
  const waitFrom = (time: number, ms: number) =>
    Math.min(time + ms - Date.now(), ms);
  const throttledMs = waitFrom(
    Math.max(query.state.dataUpdatedAt, last.at),
    throttleMs,
  );
  const delayMs = Math.max(
    0,
    waitFrom(last.intervalStart, SIGNAL_INTERVAL_MS),
    last.isFirst ? 0 : throttledMs,
  );
  await new Promise(resolve => setTimeout(resolve, delayMs));
  pendingRefetches.delete(query);
  const at = Date.now();
  const earliest = throttleMs > 0 ? at : at - MAX_SAVED_MS;
  const next = Math.min(last.intervalStart + SIGNAL_INTERVAL_MS, at);
  lastRefetches.set(query, {
    at,
    intervalStart: Math.max(earliest, next),
    isFirst: throttledMs <= 0,
  });
  await refetchAfterRunning(client, query);
}

/** When each query last skipped its throttle. */
const lastUrgentRefetches = new WeakMap<Query, number>();

/** Refetches a list ahead of its turn. Returns false if it has done so in this interval, as under a flood of gates. */
function refetchNow(client: QueryClient, queryKey: QueryKey): boolean {
  const filters = { queryKey, exact: true };
  const query = client.getQueryCache().find(filters);
  const last = query && lastUrgentRefetches.get(query);
  if (!query || Math.abs(Date.now() - (last ?? 0)) < LIST_THROTTLE_MS)
    return false;
  lastUrgentRefetches.set(query, Date.now());
  void refetchAfterRunning(client, query);
  return true;
}

/** The answer of a running request may be older than the change. */
async function refetchAfterRunning(
  client: QueryClient,
  { queryKey, promise }: Query,
): Promise<void> {
  await promise?.catch(() => {});
  await client.refetchQueries(
    { queryKey, exact: true, type: 'active' },
    { cancelRefetch: false },
  );
}

/** Aborts a request that takes too long, or that nobody needs any more. */
async function withTimeout<T>(
  request: (signal: AbortSignal) => Promise<T>,
  callerSignal: AbortSignal,
): Promise<T> {
  const controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(new DeadlineError(TIMEOUT_MS));
      controller.abort();
    }, TIMEOUT_MS);
  });
  callerSignal.addEventListener('abort', () => controller.abort());
  try {
    return await Promise.race([request(controller.signal), timeout]);
  } finally {
    clearTimeout(timer);
  }
}

/** The parts of a TanStack Query mutation that components use. */
export type ServerMutation<T, I = void> = Pick<
  UseMutationResult<T, Error, I>,
  'data' | 'error' | 'isPending' | 'isSuccess' | 'variables'
> & { mutate(input: I): void };

export function useServerMutation<T, I = void>(
  mutationFn: (api: AgentWorkloadsApi, input: I) => Promise<T>,
): ServerMutation<T, I> {
  const api = useApi(agentWorkloadsApiRef);
  // The button is still enabled for a moment after the click. A second click changes nothing.
  const isBusy = useRef(false);
  const lastError = useRef<Error | null>(null);
  const mutation = useMutation<T, Error, I>(
    {
      async mutationFn(input) {
        try {
          return await mutationFn(api, input);
        } catch (cause) {
          // If the next try doesn't get as far as its write, the outcome stays unknown.
          const isOffline =
            cause instanceof ApiError &&
            !isOutcomeUnknown(cause) &&
            (cause.status === 0 || cause.status >= 502);
          throw isOffline && isOutcomeUnknown(lastError.current)
            ? lastError.current
            : asError(cause);
        }
      },
      onSettled: (_, error) => {
        lastError.current = error;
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
