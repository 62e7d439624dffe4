import { getErrorMessage } from '../../core/domain/text';
import type { Clock } from '../../core/runtime/Clock';
import type { GitServers, RepositoryApi } from './GitServers';
import { canWait, choosePollSubjects, needsChecks } from './pollSchedule';
import type { PullRequestStore, StoredPullRequest } from './PullRequestStore';
import { readPullRequest } from './readPullRequest';
import type { RequestBudget } from './RequestBudget';
import type { TrackedPullRequest } from './tracking';

export const ROUND_SECONDS = 15;
/** Bounds the requests that the budget doesn't count. */
const MAX_READS_PER_ROUND = 10;

interface Context {
  store: PullRequestStore;
  servers: GitServers;
  budget: RequestBudget;
  clock: Clock;
}

type Outcome = 'read' | 'skipped' | 'mustWait' | 'noPriorityLeft';

/** One round: reads what is due, as far as each server's budget goes. Each server gets one request at a time. */
export async function pollPullRequests(context: Context): Promise<void> {
  const { store, clock } = context;
  // A slow server must not delay the next round of the others.
  const end = clock.now().getTime() + ROUND_SECONDS * 1000;
  const pollHost = async (host: string) => {
    const openOnHost = await store.countOpen(host);
    let hasPriority = true;
    let reads = 0;
    while (clock.now().getTime() < end && reads < MAX_READS_PER_ROUND) {
      const now = clock.now();
      const due = await store.findDue(host, now);
      if (!due) return;
      const urgent: StoredPullRequest | undefined =
        hasPriority && canWait(due.pull, now.toISOString(), openOnHost)
          ? await store.findPrioritized(host, now)
          : undefined;
      hasPriority = urgent !== undefined;
      const outcome = await poll(context, urgent ?? due, {
        host,
        openOnHost,
        hasPriority,
      });
      if (outcome === 'mustWait') return;
      if (outcome === 'noPriorityLeft') hasPriority = false;
      if (outcome === 'read') reads += 1;
    }
  };
  await Promise.all((await store.listHosts()).map(pollHost));
}

async function poll(
  { store, servers, budget, clock }: Context,
  due: StoredPullRequest,
  options: { host: string; openOnHost: number; hasPriority: boolean },
): Promise<Outcome> {
  const { host, hasPriority } = options;
  const now = clock.now();
  const polledAt = now.toISOString();
  const save = (change: Partial<TrackedPullRequest>) =>
    store.update({ ...due, pull: { ...due.pull, ...change } });
  let api: RepositoryApi;
  try {
    api = servers.getApi(due.pull.repository ?? '');
  } catch (error) {
    await save({
      polledAt,
      problem: getErrorMessage(error),
      refreshAt: undefined,
    });
    return 'skipped';
  }
  const { installation, provider } = api;
  const pausedUntil =
    installation && (await budget.getPausedUntil(installation));
  if (pausedUntil && pausedUntil > polledAt) {
    await save({
      pausedUntil,
      problem: `The rate limit of ${host} is reached`,
    });
    return 'skipped';
  }

  const subjects = choosePollSubjects(due.pull, polledAt, options);
  const reserved =
    (subjects.state ? 1 : 0) +
    (subjects.checks ? provider.checks('').length : 0);
  if (hasPriority && !(await budget.take(host, reserved, now, 'priority')))
    return 'noPriorityLeft';
  const result = (await budget.take(host, reserved, now))
    ? await readPullRequest(api, due.pull, subjects, now)
    : undefined;
  const unused = reserved - (result?.spent ?? 0);
  if (hasPriority) await budget.refund(host, unused, 'priority');
  if (!result) return 'mustWait';

  const { pull, pause } = result;
  await budget.refund(host, unused);
  if (pause)
    await budget.pause(
      pause.isRateLimit ? (installation ?? host) : host,
      pause.until,
    );
  const isRefreshed = subjects.checks || !needsChecks(pull);
  await save({
    ...pull,
    refreshAt: isRefreshed ? undefined : pull.refreshAt,
    pausedUntil: undefined,
  });
  return 'read';
}
