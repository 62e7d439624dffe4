import { createVerify, generateKeyPairSync } from 'node:crypto';
import { http, HttpResponse } from 'msw';
import { setupServer } from 'msw/node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findGithubProblems } from '../../test/support/githubApi';
import { Forge } from './Forge';
import { createAppToken } from './githubApp';

const REPOSITORY = 'https://git.example.test/acme/shop';
const { privateKey, publicKey } = generateKeyPairSync('rsa', {
  modulusLength: 2048,
});
const APP = {
  GIT_PROVIDER: 'github',
  GIT_API_URL: 'https://api.example.test',
  GITHUB_APP_ID: '7',
  // The format of the file that GitHub offers.
  GITHUB_APP_PRIVATE_KEY: privateKey
    .export({ type: 'pkcs1', format: 'pem' })
    .toString(),
};
const side = (ref: string) => ({ ref, repo: { id: 1 } });
const PULL = {
  number: 4,
  html_url: '',
  state: 'open',
  title: '',
  head: side('bot/a'),
  base: side('main'),
};
const ANSWERS = {
  'GET /repos/acme/shop/installation': { id: 12 },
  'POST /app/installations/12/access_tokens': {
    token: 'installation-token',
    permissions: { contents: 'write', pull_requests: 'write' },
  },
  'GET /repos/acme/shop': { archived: false },
  'GET /repos/acme/shop/rules/branches/bot%2Fa': [
    { type: 'required_signatures' },
  ],
  'GET /repos/acme/shop/pulls': [],
  'POST /repos/acme/shop/pulls': PULL,
  'PATCH /repos/acme/shop/pulls/4': PULL,
};

const calls: Array<{
  name: string;
  token: string;
  body?: object;
  problems: string[];
}> = [];
const server = setupServer(
  http.all<never, object>('*', async ({ request }) => {
    const { method } = request;
    const url = new URL(request.url);
    const name = `${method} ${url.pathname}`;
    const body = method === 'GET' ? undefined : await request.json();
    const token = request.headers.get('authorization')?.slice(7) ?? '';
    calls.push({
      name,
      token,
      body,
      problems: findGithubProblems(method, url, body),
    });
    const answer = new Map<string, object>(Object.entries(ANSWERS)).get(name);
    return HttpResponse.json(answer ?? {}, {
      status: answer ? 200 : 404,
      headers: { link: '<next>; rel="next"' },
    });
  }),
);
beforeAll(() => server.listen());
afterAll(() => server.close());

it("makes only calls that GitHub's API description has, with an App's token for one repository", async () => {
  await createAppToken(APP, REPOSITORY, 'read');
  const { token: GIT_TOKEN, permissions } = await createAppToken(
    APP,
    REPOSITORY,
    'write',
  );
  expect(permissions).toEqual({
    pullRequests: 'granted',
    workflows: 'missing',
  });
  const forge = Forge.create({ ...APP, GIT_TOKEN }, REPOSITORY);
  if (!forge) throw new Error('GitHub has pull requests');
  await forge.isArchived();
  expect(await forge.requiresSignatures('bot/a')).toBe(true);
  await forge.list({ baseBranch: 'main', prefixes: ['bot/'] }, [
    { branch: 'bot/a' },
  ]);
  await forge.update(
    await forge.open('bot/a', 'main', 'Title', 'Text'),
    'New',
    '',
  );

  expect(new Set(calls.map(({ name }) => name))).toEqual(
    new Set(Object.keys(ANSWERS)),
  );
  expect(calls.flatMap(({ problems }) => problems)).toEqual([]);
  expect([calls[1]?.body, calls[3]?.body]).toEqual([
    { repositories: ['shop'], permissions: { contents: 'read' } },
    { repositories: ['shop'] },
  ]);
  const [header, payload = '', signature = ''] =
    calls[0]?.token.split('.') ?? [];
  expect(
    createVerify('RSA-SHA256')
      .update(`${header}.${payload}`)
      .verify(publicKey, signature, 'base64url'),
  ).toBe(true);
  expect(calls.at(-1)?.token).toBe('installation-token');
  const wrong = new URL('https://api.example.test/repos/a/b/pulls?branch=x');
  expect(findGithubProblems('GET', wrong)).toHaveLength(1);
});

it('names an App that is not installed, and a key that is none', async () => {
  await expect(createAppToken(APP, `${REPOSITORY}-2`, 'read')).rejects.toThrow(
    /App 7 isn't installed/,
  );
  await expect(
    createAppToken(
      { ...APP, GITHUB_APP_PRIVATE_KEY: 'ghp_token' },
      REPOSITORY,
      'read',
    ),
  ).rejects.toThrow(/Store the GitHub App's \.pem file/);
});
