import { TestDatabases } from '@backstage/backend-test-utils';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import { migrate } from '../../core/storage/history/migrate';
import { FakeClock } from '../../testUtils';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { MERGED, OPEN, startGitServer } from './__testUtils__/startGitServer';
import { checkTracking, checkTrackingCredentials } from './checkTracking';
import { pollPullRequests, ROUND_SECONDS } from './pollPullRequests';
import { PullRequestStore } from './PullRequestStore';
import { RequestBudget } from './RequestBudget';
import { parseReportedUrl } from './tracking';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const ALL = { allOf: [] };
const getUrl = (name: string) => `https://git.example.com/acme/${name}/pull/7`;
const OPENED = { state: 'opened', has_conflicts: false, head_pipeline: null };
/** The oldest first. */
const checkRuns = (
  ...runs: Array<[conclusion: string, app?: number, suite?: number]>
) => ({
  total_count: runs.length,
  check_runs: runs.map(([conclusion, app = 1, suite = 1], id) => ({
    id,
    name: 'test',
    app: { id: app },
    check_suite: { id: suite },
    conclusion,
  })),
});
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
      status: {},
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
  ['github', '/check-runs', checkRuns(['failure'], ['success']), 'open'],
  ['github', '/check-runs', checkRuns(['failure'], ['success', 2]), 'failing'],
  [
    'github',
    '/check-runs',
    checkRuns(['failure'], ['success', 1, 2]),
    'failing',
  ],
  ['github', '/check-runs', checkRuns(['failure'], ['skipped']), 'failing'],
  ['github', '/check-runs', checkRuns(['success'], ['cancelled']), 'failing'],
  ['github', '/check-runs', checkRuns(['action_required']), 'failing'],
  ['github', '/pulls/7', { ...OPEN, mergeable_state: 'unstable' }, 'open'],
  ['github', '/abc/status', { state: 'failure' }, 'failing'],
  [
    'github',
    '/abc/check-runs',
    { total_count: 1, check_runs: [{ conclusion: 'failure' }] },
    'failing',
  ],
  ['gitea', '/api/v1/repos/acme/shop/pulls/7', MERGED, 'merged'],
  ['gitea', '/abc/status', { state: 'error' }, 'failing'],
  ['gitlab', '/acme%2Fshop/merge_requests/7', { state: 'merged' }, 'merged'],
  ['gitlab', '/7', { ...OPENED, state: 'locked' }, 'open'],
  ['gitlab', '/7', { ...OPENED, has_conflicts: true }, 'conflicting'],
  [
    'gitlab',
    '/7',
    { ...OPENED, head_pipeline: { status: 'failed' } },
    'failing',
  ],
])('reads %s at %s: %j is %s', async (provider, path, body, state) => {
  git.replies.set(path, { body });
  const pull = await (await track(git.as(provider))).wait(3);
  expect([pull?.state, pull?.problem]).toEqual([state, undefined]);
  for (const { method, headers } of git.requests)
    expect(`${method} ${headers.authorization}`).toMatch(/^GET \w+ s3cret$/);
});

it("doesn't list what was reported before a team's environment was created", async () => {
  const { store } = await track();
  const list = (ownedSince: string) =>
    store.listByTarget('shop', { ownedSince }, 10);
  expect(await list('2026-11-23T11:00:00Z')).toHaveLength(1);
  expect(await list('2026-11-23T13:00:00Z')).toEqual([]);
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

it.each([
  ['github', '/check-runs', { status: 403 }, 'unread', /403.*access to Checks/],
  [
    'gitlab',
    '/7',
    { body: { ...OPENED, head_pipeline: undefined } },
    'unread',
    /Can't read its pipeline/,
  ],
  [
    'gitlab',
    '/7',
    {
      body: {
        ...OPENED,
        merge_status: 'unchecked',
        detailed_merge_status: 'not_approved',
      },
    },
    'notFailing',
    /Developer role/,
  ],
])(
  'names a missing permission on %s at %s, also in Setup',
  async (provider, path, reply, ci, why) => {
    git.replies.set(path, reply);
    const { wait, store } = await track(git.as(provider));
    const problem = expect.stringMatching(why);
    expect(await wait(1)).toMatchObject({ state: 'open', ci, problem });
    expect(await checkTracking(store)).toMatchObject([
      { warning: true, reason: problem },
    ]);
    git.replies.clear();
    git.replies.set('/merge_requests', { body: OPENED });
    await wait(6);
    expect(await checkTracking(store)).toEqual([
      { what: 'Pull requests on git.example.com are tracked', healthy: true },
    ]);
  },
);

it.each([
  ['github', { ...OPEN, mergeable_state: 'behind' }, { isBehind: true }],
  [
    'gitlab',
    { ...OPENED, detailed_merge_status: 'need_rebase' },
    { isBehind: true },
  ],
  [
    'gitea',
    { ...OPEN, mergeable: false, draft: true },
    { problem: "Gitea doesn't report conflicts for a draft" },
  ],
])('qualifies the state open on %s for %j', async (provider, body, more) => {
  git.replies.set('/7', { body });
  expect(await (await track(git.as(provider))).wait(2)).toMatchObject({
    state: 'open',
    ...more,
  });
});

it('warns in Setup of an allowed host without credentials', () => {
  const data = {
    git_provider: 'github',
    allowed_repositories:
      'https://git.example.com/acme,https://other.example.com/a',
  };
  expect(checkTrackingCredentials(git.as('github'), data)).toMatchObject([
    {
      warning: true,
      reason: expect.stringContaining('no credentials for other.example.com'),
    },
  ]);
});

it('asks twice more while GitHub looks for conflicts', async () => {
  git.replies.set('/pulls', { body: { ...OPEN, mergeable: null } });
  const { wait } = await track();
  await clock.advance(2 * DAY);
  expect((await wait(14))?.problem).toMatch(/for conflicts yet/);
  expect(
    git.requests.filter(({ url }) => url?.includes('/pulls')),
  ).toHaveLength(3);
  await wait(0.75);
  git.replies.set('/pulls', { body: { ...OPEN, mergeable: false } });
  expect(await wait(0.25)).toMatchObject({ state: 'conflicting' });
});

it('keeps the last known state and its time after a failed poll', async () => {
  git.replies.set('/pulls', { body: { ...OPEN, mergeable: false } });
  const { wait, store } = await track();
  const known = await wait(1);
  git.replies.set('/pulls', { status: 502 });
  expect(await wait(2)).toMatchObject({
    state: 'conflicting',
    checkedAt: known?.checkedAt,
    isOutdated: true,
    problem: expect.stringContaining('502'),
  });
  expect((await store.countMerged('', '', ALL)).unknown).toBe(1);
});

it('reads a closed pull request daily for a month, and later on request', async () => {
  git.replies.set('/', { body: { ...OPEN, state: 'closed' } });
  const { wait, store } = await track();
  for (let halfDay = 0; halfDay < 70; halfDay++) {
    await clock.advance(DAY / 2);
    await wait(0.25);
  }
  expect(git.requests).toHaveLength(31);
  git.replies.set('/', { body: MERGED });
  await store.requestRefresh([getUrl('shop')], ALL);
  expect(await wait(0.25)).toMatchObject({ state: 'merged' });
});

it('notices that a pull request was reopened', async () => {
  git.replies.set('/', { body: { ...OPEN, state: 'closed' } });
  const { wait } = await track();
  expect(await wait(1)).toMatchObject({ state: 'closed' });
  git.replies.clear();
  expect(await wait(5)).toMatchObject({ state: 'open', ci: 'notFailing' });
});

it("doesn't let a 304 confirm what an earlier version has stored", async () => {
  const db = openTestDatabase();
  git.replies.set('/pulls', { body: { ...OPEN, mergeable_state: 'behind' } });
  const { wait } = await track(undefined, db);
  await wait(1);
  const { record } = await db('pull_requests').first();
  await db('pull_requests').update({
    record: record.replace(/,"(revision|isBehind|retries)":\w+/g, ''),
  });
  expect(await wait(0)).not.toHaveProperty('isBehind');
  expect(await wait(2)).toMatchObject({ isBehind: true });
});

it("doesn't count GitHub's 304 against the budget", async () => {
  git.replies.set('/', { body: { ...OPEN, mergeable_state: 'clean' } });
  const { wait, add } = await track();
  for (let n = 1; n < 30; n++) await add(`c${n}`);
  await wait(2);
  await clock.advance(5 * MINUTE);
  git.requests.length = 0;
  await wait(0.5);
  expect(git.requests.map(({ status }) => status)).toEqual(Array(20).fill(304));
});

it('pauses only the App installation that has reached its limit', async () => {
  const app = {
    appId: 1,
    clientId: 'a',
    clientSecret: 'b',
    privateKey: 'c',
    webhookSecret: 'd',
    allowedInstallationOwners: ['nobody'],
  };
  git.replies.set('/busy/', { status: 429, headers: { 'retry-after': '600' } });
  const { wait, add } = await track(git.as('github', { apps: [app] }));
  await add('../busy/a');
  await add('../busy/b');
  await wait(1);
  git.replies.set('/shop/', { body: MERGED });
  expect(await wait(8)).toMatchObject({ state: 'merged' });
  const count = () =>
    git.requests.filter(({ status }) => status === 429).length;
  expect(count()).toBe(1);
  await wait(2);
  expect(count()).toBe(2);
});

it('reads the state and CI of 1,000 pull requests in 190 minutes, and a refreshed one at once @exhaustive', async () => {
  git.replies.set('/check-runs', { body: checkRuns(['failure']) });
  const { wait, add, store } = await track();
  const names = Array.from({ length: 999 }, (_, n) => `c${n}`);
  for (const name of names) await add(name);
  await wait(60);
  expect(git.requests.length).toBeLessThanOrEqual(1000);
  git.replies.set('/shop/', { body: MERGED });
  await store.requestRefresh([getUrl('shop')], ALL);
  expect(await wait(0.25)).toMatchObject({ state: 'merged' });
  await wait(129);
  const states = (await store.listByWorkloads(names)).map(
    one => one.pullRequest.state,
  );
  expect(states).toEqual(Array(999).fill('failing'));
}, 120_000);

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

it('reads each of 200 pull requests every 15 minutes, with at most 1,000 requests in any hour, however often they are refreshed @exhaustive', async () => {
  const { wait, add, store } = await track(git.as('gitea'));
  for (let n = 1; n < 200; n++) await add(`c${n}`);
  const start = clock.now().getTime();
  await wait(20);
  const urls = Array.from({ length: 200 }, (_, n) => getUrl(`c${n}`));
  for (let n = 0; n < 5; n++) {
    await store.requestRefresh(urls, ALL);
    await wait(16);
  }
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
    expect(await store.requestRefresh([getUrl('shop')], ALL)).toBe(true);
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
