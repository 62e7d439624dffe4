import { getErrorMessage } from '../../core/domain/text';
import type { RepositoryApi } from './GitServers';
import { needsChecks, type PollSubjects } from './pollSchedule';
import type { Endpoint } from './providers';
import { readEndpoint, type Pause } from './readEndpoint';
import {
  getChecksReadAt,
  withObservation,
  type Cached,
  type TrackedPullRequest,
} from './tracking';

interface PollResult {
  pull: TrackedPullRequest;
  /** How many requests count against the server's rate limit. */
  spent: number;
  pause?: Pause;
}

/** Asks the server about one pull request. A failure becomes a problem beside what was known. */
export async function readPullRequest(
  api: RepositoryApi,
  known: TrackedPullRequest,
  subjects: PollSubjects,
  now: Date,
): Promise<PollResult> {
  const { provider } = api;
  const polledAt = now.toISOString();
  const usage: Omit<PollResult, 'pull'> = { spent: 0 };
  const onPause = (pause: Pause) => {
    usage.pause = pause;
  };
  const read = async <T>(
    endpoint: Endpoint<T>,
    cached: Cached<T> | undefined,
  ) => {
    if (usage.pause) return `${new URL(api.url).host} is busy`;
    const result = await readEndpoint(api, endpoint, {
      cached,
      now,
      onPause,
    }).catch(getErrorMessage);
    if (result !== cached || !provider.isUnchangedFree) usage.spent += 1;
    return result;
  };

  let pull = known;
  if (subjects.state) {
    const observed = await read(
      provider.pullRequest(pull.number),
      pull.observed,
    );
    pull =
      typeof observed === 'string'
        ? { ...pull, polledAt, problem: observed }
        : withObservation(pull, observed, polledAt);
  }
  if (!pull.observed || !subjects.checks || !needsChecks(pull) || usage.pause)
    return { ...usage, pull };

  const endpoints = provider.checks(pull.observed.value.head);
  const checks: TrackedPullRequest['checks'] = {
    polledAt,
    readAt: getChecksReadAt(pull),
    results: [],
  };
  if (endpoints.length === 0)
    checks.problem =
      "Can't read its pipeline. CI/CD is off in the project, or Backstage's token may not read pipelines";
  for (const [index, endpoint] of endpoints.entries()) {
    const cached = pull.checks?.results[index];
    const result = await read(endpoint, cached);
    if (typeof result === 'string')
      checks.problem ??= `Can't read its checks. ${result}`;
    checks.results.push(
      typeof result === 'string' ? (cached ?? { value: false }) : result,
    );
  }
  return { ...usage, pull: { ...pull, checks } };
}
