import { TestDatabases } from '@backstage/backend-test-utils';
import type { AttemptRecord, CoreServices } from '../../core';
import { migrate } from '../../core/storage/history/migrate';
import { FakeClock } from '../../testUtils';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { MERGED, OPEN, startGitServer } from './__testUtils__/startGitServer';
import { pollPullRequests, ROUND_SECONDS } from './pollPullRequests';
import { PullRequestStore } from './PullRequestStore';
import { RequestBudget } from './RequestBudget';
import { parseReportedUrl } from './tracking';

const MINUTE = 60_000;
const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });

let clock: FakeClock;
let git: Awaited<ReturnType<typeof startGitServer>>;
beforeEach(async () => {
  clock = new FakeClock('2026-11-23T12:00:00Z');
  git = await startGitServer(clock);
});
afterEach(() => git.stop());

async function track(servers = git.as('github'), db = openTestDatabase()) {
  const settings = { timeZone: 'UTC' } as CoreServices['settings'];
  const store = new PullRequestStore({ db, clock, settings });
  const add = (name: string, workloadUid = name) => {
    const repository = `https://git.example.com/acme/${name}`;
    const at = clock.now().toISOString();
    const run = {
      workloadUid,
      target: name,
      namespace: 'demo',
      pipeline: { name: 'change' },
      spec: { objective: 'Upgrade\0' },
    };
    return store.add(
      {
        repository,
        url: `${repository}/pull/7`,
        number: 7,
        openedAt: at,
        reportedAt: at,
      },
      run as AttemptRecord,
    );
  };
  await add('shop');
  /** Returns what is known afterwards. Each round has a new budget object, as another replica would. */
  const wait = async (minutes: number) => {
    for (let seconds = 0; seconds < minutes * 60; seconds += ROUND_SECONDS) {
      await pollPullRequests({
        store,
        servers,
        clock,
        budget: new RequestBudget(db),
      });
      await clock.advance(ROUND_SECONDS * 1000);
    }
    return (await store.listByWorkloads(['shop']))[0]?.pullRequest;
  };
  return { store, add, wait };
}

it.each([
  ['github', '/api/repos/acme/shop/pulls/7', MERGED, 'merged'],
  ['github', '/pulls/7', { ...OPEN, state: 'closed' }, 'closed'],
  ['github', '/pulls/7', { ...OPEN, mergeable: false }, 'conflicting'],
  ['github', '/pulls/7', { ...OPEN, mergeable: null }, 'open'],
  ['github', '/pulls/7', { ...OPEN, mergeable_state: 'unstable' }, 'open'],
  ['github', '/abc/status', { state: 'failure' }, 'failing'],
  [
    'github',
    '/abc/check-runs',
    { total_count: 1, check_runs: [{ conclusion: 'failure' }] },
    'failing',
  ],
  ['gitea', '/api/v1/repos/acme/shop/pulls/7', MERGED, 'merged'],
  ['gitea', '/pulls/7', { ...OPEN, mergeable: false, draft: true }, 'open'],
  ['gitea', '/abc/status', { state: 'error' }, 'failing'],
  ['gitlab', '/acme%2Fshop/merge_requests/7', { state: 'merged' }, 'merged'],
  ['gitlab', '/7', { state: 'locked' }, 'open'],
  ['gitlab', '/7', { state: 'opened', has_conflicts: true }, 'conflicting'],
  [
    'gitlab',
    '/7',
    { state: 'opened', head_pipeline: { status: 'failed' } },
    'failing',
  ],
])('reads %s at %s: %j is %s', async (provider, path, body, state) => {
  git.replies.set(path, { body });
  const pull = await (await track(git.as(provider))).wait(3);
  expect([pull?.state, pull?.problem]).toEqual([state, undefined]);
  for (const { method, headers } of git.requests)
    expect(`${method} ${headers.authorization}`).toMatch(/^GET \w+ s3cret$/);
});

it('believes a conflict on Gitea only the second time, and forgets it after a push', async () => {
  git.replies.set('/pulls/7', { body: { ...OPEN, mergeable: false } });
  const { wait, add } = await track(git.as('gitea'));
  expect(await wait(1)).toMatchObject({ state: 'open' });
  expect(await wait(1)).toMatchObject({ state: 'conflicting' });
  await add('shop');
  expect(await wait(1)).toMatchObject({ state: 'open' });
});

it.each([
  [{ status: 301, headers: { location: '/elsewhere' } }, /may have moved/],
  [{ status: 401, body: { message: 's3cret' } }, /check its credentials/],
  [{ status: 404 }, /was deleted, or/],
  [{ body: { ...OPEN, head: { sha: '../../user' } } }, /unexpected response/],
])(
  'says why the state is unknown after %j, and recovers',
  async (reply, why) => {
    git.replies.set('/', reply);
    const { wait } = await track();
    const pull = await wait(1);
    expect(pull).toMatchObject({
      state: 'unknown',
      problem: expect.stringMatching(why),
    });
    expect(pull?.problem).not.toContain('s3cret');
    expect(git.requests).toHaveLength(1);
    git.replies.clear();
    expect(await wait(2)).toMatchObject({ state: 'open', problem: undefined });
  },
);

it.each([
  { token: undefined },
  { host: 'other.example.com' },
  { token: 's3cret\nx' },
])('sends nothing with %j', async change => {
  const pull = await (await track(git.as('github', change))).wait(1);
  expect(pull).toMatchObject({
    state: 'unknown',
    problem: expect.stringContaining('credentials'),
  });
  expect(pull?.problem).not.toContain('s3cret');
  expect(git.requests).toEqual([]);
});

it("says if it can't read the checks", async () => {
  git.replies.set('/check-runs', { status: 403 });
  expect(await (await track()).wait(1)).toMatchObject({
    state: 'open',
    problem: expect.stringMatching(/^Can't read its checks.*403/),
  });
});

it('says that the repository is archived', async () => {
  git.replies.set('/pulls', {
    body: { ...OPEN, base: { repo: { archived: true } } },
  });
  expect((await (await track()).wait(1))?.problem).toContain('archived');
});

const RESET = String(Date.parse('2026-11-23T12:30:00Z') / 1000);
it.each<[number, Record<string, string>]>([
  [429, { 'retry-after': '1800' }],
  [503, { 'retry-after': 'Mon, 23 Nov 2026 12:30:00 GMT' }],
  [200, { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': RESET }],
])('leaves the whole server alone after %i %j', async (status, headers) => {
  git.replies.set('/', { status, headers, body: OPEN });
  const { wait, add } = await track();
  await add('web');
  expect((await wait(30))?.problem).toMatch(/rate limit|503/);
  expect(git.requests).toHaveLength(1);
  git.replies.set('/', { body: MERGED });
  expect(await wait(1)).toMatchObject({ state: 'merged' });
});

it('reads each of 200 pull requests every 15 minutes, with at most 1,000 requests in any hour', async () => {
  const { wait, add } = await track();
  for (let n = 1; n < 200; n++) await add(`c${n}`);
  const start = clock.now().getTime();
  await wait(100);
  const times = git.requests.map(({ at }) => at);
  const hours = times.slice(1000).map((at, n) => at - Number(times[n]));
  expect(Math.min(...hours)).toBeGreaterThan(60 * MINUTE);
  const polls = git.requests.filter(({ url }) => url?.includes('/pulls/'));
  const last = new Map<unknown, number>();
  const gaps = polls.map(({ url, at }) => {
    const gap = at - (last.get(url) ?? start);
    last.set(url, at);
    return gap;
  });
  expect(last.size).toBe(200);
  expect(
    Math.max(...gaps, Number(clock.now()) - Math.min(...last.values())),
  ).toBeLessThan(15 * MINUTE);
  expect(polls.filter(({ status }) => status === 200)).toHaveLength(200);
  expect(times.length - polls.length).toBeGreaterThan(100);
});

it.each(databases.eachSupportedId())(
  'slows down, stops at the merge, and counts it once on %p',
  async id => {
    const db = await databases.init(id);
    await migrate(db);
    git.replies.set('/', { body: { ...OPEN, mergeable_state: 'clean' } });
    const { wait, add, store } = await track(undefined, db);
    await add('shop', 'another-workload');
    await wait(14);
    expect(git.requests.splice(0)).toHaveLength(7);
    await clock.advance(48 * 60 * MINUTE);
    await wait(14);
    expect(git.requests.splice(0)).toHaveLength(1);
    git.replies.set('/', {
      body: { ...MERGED, merged_at: '2026-11-25T01:00:00+02:00' },
    });
    await wait(30);
    expect(git.requests).toHaveLength(1);

    const count = (namespace: string) =>
      store.countMerged('2026-11-23', '2026-11-29', {
        column: 'namespace',
        values: [namespace],
      });
    expect(await count('demo')).toMatchObject({
      days: [{ day: '2026-11-24', merged: 1 }],
      unknown: 0,
    });
    expect((await count('other')).days).toEqual([]);
    await store.prune(clock.now(), new Set(['shop']));
    expect(await store.listByTarget('shop', { allOf: [] }, 9)).toHaveLength(2);
    await store.prune(clock.now(), new Set());
    expect(await wait(0)).toBeUndefined();
  },
);

it.each([
  ['https://other.example/Acme/shop/pull/3', '/pull/3'],
  [
    'https://git.example.com/acme/shop/-/merge_requests/3',
    '/-/merge_requests/3',
  ],
  ['https://git.example.com/acme/secret/pull/3', undefined],
  ['https://git.example.com/acme/shop/issues/3', undefined],
])('takes only the number from the reported link %s', (reported, path) => {
  const repository = 'https://git.example.com/acme/shop';
  expect(parseReportedUrl(reported, repository)?.url).toBe(
    path && repository + path,
  );
});
