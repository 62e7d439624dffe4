import { getErrorMessage, type Clock } from '../../core';
import type { GitServers, RepositoryApi } from './GitServers';
import type { Endpoint } from './providers';
import type { PullRequestStore } from './PullRequestStore';
import { readEndpoint } from './readEndpoint';
import type { RequestBudget } from './RequestBudget';
import {
  planNextPoll,
  withObservation,
  type Cached,
  type TrackedPullRequest,
} from './tracking';

export const ROUND_SECONDS = 15;

interface Context {
  store: PullRequestStore;
  servers: GitServers;
  budget: RequestBudget;
  clock: Clock;
}

/** One round: reads what is due, as far as each server's budget goes. Each server gets one request at a time. */
export async function pollPullRequests(context: Context): Promise<void> {
  const { store, clock } = context;
  // A slow server must not delay the next round of the others.
  const end = clock.now().getTime() + ROUND_SECONDS * 1000;
  const pollHost = async (host: string) => {
    while (clock.now().getTime() < end) {
      const due = await store.findDue(host, clock.now());
      const pull = due && (await poll(context, host, due.pull));
      if (!due || !pull) return;
      await store.update({ ...due, pull });
    }
  };
  await Promise.all((await store.listHosts()).map(pollHost));
}

/** Undefined if the poll must wait. */
async function poll(
  { servers, budget, clock }: Context,
  host: string,
  pull: TrackedPullRequest,
): Promise<TrackedPullRequest | undefined> {
  const now = clock.now();
  const polledAt = now.toISOString();
  let api: RepositoryApi;
  try {
    api = servers.getApi(pull.repository ?? '');
  } catch (error) {
    return { ...pull, polledAt, problem: getErrorMessage(error) };
  }

  let isPaused = false;
  const pause = (until: Date) => {
    isPaused = true;
    return budget.pause(host, until);
  };
  const read = <T>(endpoint: Endpoint<T>, cached: Cached<T> | undefined) =>
    readEndpoint(api, endpoint, { cached, now, pause }).catch(getErrorMessage);

  const next = planNextPoll(pull);
  if (
    !pull.observed ||
    next?.subject !== 'checks' ||
    next.deadline <= polledAt
  ) {
    if (!(await budget.take(host, 1, now))) return undefined;
    const observed = await read(
      api.provider.pullRequest(pull.number),
      pull.observed,
    );
    return typeof observed === 'string'
      ? { ...pull, polledAt, problem: observed }
      : withObservation(pull, observed, polledAt);
  }

  const endpoints = api.provider.checks(pull.observed.value.head);
  if (!(await budget.take(host, endpoints.length, now))) return undefined;
  const checks: TrackedPullRequest['checks'] = { polledAt, results: [] };
  for (const [index, endpoint] of endpoints.entries()) {
    const cached = pull.checks?.results[index];
    const result = isPaused ? `${host} is busy` : await read(endpoint, cached);
    if (typeof result === 'string')
      checks.problem ??= `Can't read its checks. ${result}`;
    checks.results.push(
      typeof result === 'string' ? cached ?? { value: false } : result,
    );
  }
  return { ...pull, checks };
}
