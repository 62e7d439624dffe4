import { http, HttpResponse } from 'msw';
import { setupServer } from 'msw/node';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Conflict } from '../StepError';
import { Forge } from './Forge';
import { PROVIDERS } from './providers';

const HOST = 'https://git.example.test';
const TOKEN = 'secret-token';

const server = setupServer();
beforeAll(() => server.listen({ onUnhandledFrame: 'error' }));
afterEach(() => server.resetHandlers());
afterAll(() => server.close());

interface Reply {
  status?: number;
  headers?: Record<string, string>;
  json?: object | string;
}

/** Answers the requests in order, and records them. */
function connect(provider: string, ...replies: Reply[]) {
  const calls: string[] = [];
  const bodies: unknown[] = [];
  server.use(
    http.all('*', async ({ request }) => {
      calls.push(`${request.method} ${request.url.replace(HOST, '')}`);
      if (request.method !== 'GET') bodies.push(await request.json());
      const isSignedIn =
        request.headers.get('authorization') === `Bearer ${TOKEN}`;
      const { status = 200, headers = {}, json = {} } = replies.shift() ?? {};
      return HttpResponse.json(json, {
        status: isSignedIn ? status : 401,
        headers,
      });
    }),
  );
  const environment = { GIT_PROVIDER: provider, GIT_TOKEN: `${TOKEN}\n` };
  const forge = Forge.create(environment, `${HOST}/acme/shop`);
  if (!forge) throw new Error(`${provider} has no pull requests`);
  return { forge, calls, bodies };
}

const githubPull = (number: number, more = {}) => ({
  number,
  html_url: `${HOST}/acme/shop/pull/${number}`,
  state: 'open',
  merged_at: null,
  title: 'Title',
  body: null,
  head: { ref: 'change', repo: { id: 1 } },
  base: { ref: 'main', repo: { id: 1 } },
  ...more,
});

const gitlabRequest = (iid: number, more = {}) => ({
  iid,
  web_url: `${HOST}/acme/shop/-/merge_requests/${iid}`,
  state: 'opened',
  title: 'Title',
  description: null,
  source_branch: 'change',
  target_branch: 'main',
  source_project_id: 1,
  target_project_id: 1,
  ...more,
});

const NEXT = { link: '<https://other.example.test/?page=2>; rel="next"' };
const KEYS = 'Agent-Workloads-Keys: 0123456789ab';
const OURS = [
  { baseBranch: 'main', prefixes: ['cha'] as string[] },
  [{ branch: 'change' }],
] as const;

describe('Forge', () => {
  it.each([
    [
      'github',
      'https://github.com/a/b',
      undefined,
      'https://api.github.com/repos/a/b',
    ],
    [
      'github',
      'https://x.ghe.com/a/b',
      undefined,
      'https://api.x.ghe.com/repos/a/b',
    ],
    ['github', `${HOST}/a/b`, `${HOST}:8443`, `${HOST}:8443/repos/a/b`],
    ['gitlab', `${HOST}/a/b/c`, undefined, `${HOST}/api/v4/projects/a%2Fb%2Fc`],
    [
      'gitlab',
      `${HOST}/lab/a/b`,
      `${HOST}/lab/api/v4`,
      `${HOST}/lab/api/v4/projects/a%2Fb`,
    ],
    ['gitea', `${HOST}/tea/a/b`, undefined, `${HOST}/tea/api/v1/repos/a/b`],
  ])('finds the API of %s for %s', (name, repository, apiUrl, expected) => {
    expect(PROVIDERS.get(name)?.locate(new URL(repository), apiUrl)).toBe(
      expected,
    );
  });

  it('lists, opens and updates pull requests on GitHub', async () => {
    const { forge, calls, bodies } = connect(
      'github',
      {
        json: [
          githubPull(1, { head: { ref: 'change', repo: null } }),
          githubPull(3, {
            state: 'closed',
            merged_at: '2026-01-01T00:00:00Z',
            body: KEYS,
          }),
        ],
        headers: NEXT,
      },
      { json: [githubPull(2)] },
      { json: githubPull(4), status: 201 },
      { json: githubPull(4) },
    );
    expect(await forge.list(...OURS)).toMatchObject([
      { number: 3, state: 'merged' },
      { number: 2, state: 'open' },
    ]);
    const pull = await forge.open('change', 'main', 'Title', 'Text');
    await forge.update(pull, 'New', 'More');

    const path = '/api/v3/repos/acme/shop/pulls';
    expect(pull.url).toBe(`${HOST}/acme/shop/pull/4`);
    expect(calls).toEqual([
      `GET ${path}?state=all&sort=updated&direction=desc&per_page=100`,
      `GET ${path}?state=open&head=acme%3Achange`,
      `POST ${path}`,
      `PATCH ${path}/4`,
    ]);
    expect(bodies).toEqual([
      { head: 'change', base: 'main', title: 'Title', body: 'Text' },
      { title: 'New', body: 'More' },
    ]);
  });

  it('lists, opens and updates merge requests on GitLab, without quick actions', async () => {
    const { forge, calls, bodies } = connect(
      'gitlab',
      {
        json: [gitlabRequest(3, { state: 'merged', description: KEYS })],
        headers: NEXT,
      },
      { json: [gitlabRequest(1, { source_project_id: 2 }), gitlabRequest(2)] },
      { json: gitlabRequest(4), status: 201 },
      { json: gitlabRequest(4) },
    );
    expect(await forge.list(...OURS)).toMatchObject([
      { number: 3, state: 'merged' },
      { number: 2, state: 'open' },
    ]);
    const request = await forge.open(
      'change',
      'main',
      'Title',
      '/merge\n/usr/bin\n/tar\rget_branch x',
    );
    await forge.update(request, 'New', 'Text\r\n/APPROVE');

    const path = '/api/v4/projects/acme%2Fshop/merge_requests';
    expect(request.url).toBe(`${HOST}/acme/shop/-/merge_requests/4`);
    expect(calls).toEqual([
      `GET ${path}?state=all&order_by=updated_at&sort=desc&per_page=100`,
      `GET ${path}?state=opened&source_branch=change`,
      `POST ${path}`,
      `PUT ${path}/4`,
    ]);
    expect(bodies).toEqual([
      {
        source_branch: 'change',
        target_branch: 'main',
        title: 'Title',
        description: '\\/merge\n/usr/bin\n\\/target_branch x',
      },
      { title: 'New', description: 'Text\n\\/APPROVE' },
    ]);
  });

  it('closes its own pull request if Gitea has just accepted another one from the branch', async () => {
    const both = { json: [githubPull(2), githubPull(1)] };
    const own = { json: githubPull(2) };
    const { forge, calls, bodies } = connect('gitea', own, both, own);
    await expect(forge.open('change', 'main', 'Title', '')).rejects.toThrow(
      Conflict,
    );
    expect(calls.at(-1)).toBe('PATCH /api/v1/repos/acme/shop/pulls/2');
    expect(bodies.at(-1)).toEqual({ state: 'closed' });
  });

  it('finds a pull request on Gitea by its branches, or else in the list', async () => {
    const recent = { json: [], headers: NEXT };
    const moved = githubPull(2, { base: { ref: 'release', repo: { id: 1 } } });
    const { forge, calls } = connect(
      'gitea',
      recent,
      { json: githubPull(1) },
      recent,
      { status: 404 },
      { json: [moved] },
      { json: [null] },
    );
    expect(await forge.list(...OURS)).toMatchObject([{ number: 1 }]);
    expect(calls[1]).toBe('GET /api/v1/repos/acme/shop/pulls/main/change');
    expect(await forge.list(...OURS)).toMatchObject([
      { baseBranch: 'release' },
    ]);
    await expect(forge.list(...OURS)).rejects.toThrow(/couldn't read/);
  });

  it.each<[Reply, string]>([
    [{ json: { scopes: ['api'] } }, 'granted'],
    [{ json: { scopes: ['read_api', 'write_repository'] } }, 'missing'],
    [{ status: 400 }, 'unknown'],
  ])(
    "reads GitLab's %j as a permission that is %s",
    async (reply, pullRequests) => {
      const { forge, calls } = connect('gitlab', reply);
      expect(await forge.readPermissions()).toMatchObject({ pullRequests });
      expect(calls).toEqual(['GET /api/v4/personal_access_tokens/self']);
    },
  );

  it.each<[Reply, boolean | undefined]>([
    [{ json: [] }, false],
    [{ status: 403, json: { message: 'Upgrade to GitHub Pro' } }, false],
    [{ status: 403 }, undefined],
  ])('tells unreadable rules from none in %j', async (reply, expected) => {
    const { forge } = connect('github', reply);
    expect(await forge.requiresSignatures('main')).toBe(expected);
  });

  it.each<[Reply, RegExp]>([
    [
      {
        status: 403,
        headers: {
          'x-ratelimit-remaining': '0',
          'x-ratelimit-reset': '4102444800',
        },
        json: { message: 'API rate limit exceeded' },
      },
      /rate limit.* after Fri, 01 Jan 2100 00:00/,
    ],
    [
      { status: 403, json: { message: 'Resource not accessible' } },
      /lacks permission.*Resource not accessible/,
    ],
    [
      { status: 301, headers: { location: 'https://other.example.test' } },
      /renamed or moved/,
    ],
    [
      {
        status: 422,
        json: { errors: [{ message: 'was submitted too quickly' }] },
      },
      /rate limit was reached/,
    ],
    [
      { status: 403, headers: { 'retry-after': '30' } },
      /rate limit was reached/,
    ],
    [{ status: 422 }, /refused the request/],
    [{ status: 404 }, /doesn't exist/],
    [{ status: 502, json: `Bearer ${TOKEN}` }, /unavailable.*Bearer \*\*\*/],
    [{ json: '<html>' }, /doesn't fit the environment's Git provider/],
  ])(
    'names the cause of %j, and sends no second request',
    async (reply, cause) => {
      const { forge, calls } = connect('github', reply);
      await expect(forge.isArchived()).rejects.toThrow(cause);
      expect(calls).toHaveLength(1);
    },
  );

  it.each([
    [
      'github',
      422,
      {
        errors: [{ message: 'A pull request already exists for acme:change.' }],
      },
    ],
    ['gitlab', 409, {}],
    ['gitea', 400, { message: 'the issue is already changed' }],
  ])(
    'notices that another workload was faster on %s',
    async (provider, status, json) => {
      const { forge } = connect(provider, { status, json });
      await expect(forge.open('change', 'main', 'Title', '')).rejects.toThrow(
        Conflict,
      );
    },
  );
});
