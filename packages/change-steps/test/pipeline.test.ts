import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { request as forward } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { Gitea } from './support/Gitea';
import { Scenario } from './support/Scenario';
import { listen } from './support/stubProvider';

// All steps in the order of the pipeline, against a real Gitea.

/** GNU's and BSD's sed agree on `-i` only if it has a suffix. */
const editWithSed = (script: string): string =>
  `sed -i.bak '${script}' a.txt && rm a.txt.bak`;

let gitea: Gitea;
beforeAll(async () => {
  gitea = await Gitea.start();
});
afterAll(() => gitea?.stop());

const LINES = 'one\n2\n3\n4\n5\n6\n7\n8\nnine\n';
const RITA = 'user:default/rita';

async function createRepository(
  name: string,
  settings: Record<string, string> = {},
) {
  const { url, clone } = await gitea.createRepository(
    name,
    { 'api/a.txt': LINES, 'web/b.txt': 'b\n' },
    'trunk',
  );
  const git = (...args: string[]) => gitea.git(clone, ...args);
  const api = <T>(method: string, path: string, body?: object) =>
    gitea.api<T>(method, `/repos/robot/${name}${path}`, body);
  let count = 0;

  /** Runs a new workload up to its gate, unless `request` names an earlier one. */
  async function propose(command: string, request: object = {}, more = {}) {
    const s = new Scenario({});
    const env = {
      GIT_PROVIDER: 'gitea',
      GIT_TOKEN: gitea.writeToken,
      ...settings,
      ...more,
    };
    Object.assign(s.target, { repository: url, treePath: 'trunk/api' });
    s.request = { jobId: `w-${++count}`, requester: RITA, ...request };
    s.parameters = { command, check: 'false' };
    await s.step('inspect', env);
    await s.step('checkout', { GIT_TOKEN: gitea.readToken });
    await s.step('change');
    await s.step('propose', settings);
    const [action] = s.proposal.actions;
    const approve = async (variables = {}) => {
      const by = ['user:default/adam', `user:default/${'long'.repeat(30)}`];
      s.write({
        'pull-request/in/approved.json': JSON.stringify({
          by,
          actions: [action],
        }),
      });
      const DIFF_FILE = join(s.root, 'propose/out/evidence/change.diff');
      await s.step('pull-request', { ...env, DIFF_FILE, ...variables });
      return JSON.parse(s.read('pull-request/out/result.json')).done[0].message;
    };
    return { s, action, approve };
  }

  return {
    git,
    api,
    propose,
    /** The request of a batch's workload for a component. */
    inBatch: (component: string, treePath = 'trunk/api') => ({
      batch: 'b1',
      target: {
        entityRef: `component:default/${component}`,
        repository: url,
        treePath,
      },
    }),
    pulls: () => gitea.listPullRequests(name),
    change: async (...args: Parameters<typeof propose>) =>
      (await propose(...args)).approve(),
    async commit(path: string, content: string, branch = 'trunk') {
      await git('fetch', 'origin', branch);
      await git('checkout', 'FETCH_HEAD');
      fs.writeFileSync(join(clone, path), content);
      await git('commit', '--all', '--message=Work');
      await git('push', 'origin', `HEAD:refs/heads/${branch}`);
    },
    async show(number: number, ...args: string[]) {
      const { head } = await api<{ head: { ref: string } }>(
        'GET',
        `/pulls/${number}`,
      );
      await git('fetch', 'origin', head.ref);
      return git('show', ...args);
    },
  };
}

it('replaces a commit only for the same requester or batch, and announces it', async () => {
  const { propose, change, show } = await createRepository('owners');
  const first = await propose('echo 1 > rita', { batch: 'b1' });
  expect(first.action.title).toBe('Open a pull request');
  await first.approve();
  const petra = { requester: 'user:default/petra' };
  expect(await change('echo 1 > petra', petra)).toBe(
    'Pull request 2 was opened',
  );

  const again = await propose('echo 2 > rita');
  expect(again.action).toMatchObject({
    title: 'Replace the commit of #1',
    parameters: { pullRequest: expect.stringMatching(/pulls\/1$/) },
  });
  expect(await again.approve()).toBe('Pull request 1 was updated');
  const copy = { batch: 'b1', objective: 'Other words' };
  expect(await change('echo 3 > rita', copy)).toBe(
    'Pull request 1 was updated',
  );
  expect(await show(1, 'FETCH_HEAD:api/rita')).toBe('3');
  expect(await show(2, 'FETCH_HEAD:api/petra')).toBe('1');
});

it('pushes nothing if what the gate announced no longer holds', async () => {
  const { propose, change, api, show, pulls } =
    await createRepository('announced');
  const opening = await propose('echo 1 > x');
  await change('echo 2 > x');
  await expect(opening.approve()).rejects.toThrow(
    /pulls\/1 was opened for this change after the gate/,
  );
  const [replacing, closing] = [
    await propose('echo 3 > x'),
    await propose('echo 5 > x'),
  ];
  await change('echo 4 > x');
  await expect(replacing.approve()).rejects.toThrow(
    /has changed since the gate opened/,
  );
  await api('PATCH', '/pulls/1', { state: 'closed' });
  await expect(closing.approve()).rejects.toThrow(/pulls\/1 is no longer open/);
  expect(await show(1, 'FETCH_HEAD:api/x')).toBe('4');
  expect(await pulls()).toHaveLength(1);
});

it('reports before the gate what would fail after it', async () => {
  const { propose, change, api, git, commit, pulls } =
    await createRepository('early');
  const own = { jobId: 'own' };
  const expectFailure = (cause: RegExp, env = {}) =>
    expect(propose('echo 2 > x', own, env)).rejects.toThrow(cause);
  await expectFailure(/wrong or expired/, { GIT_TOKEN: 'e'.repeat(40) });
  await expectFailure(/lacks permission/, { GIT_TOKEN: gitea.readToken });
  await expectFailure(/Can't sign the commit/, {
    COMMIT_SIGNING_KEY: 'no key',
  });
  await expectFailure(/has a branch named trunk/, { BRANCH_PREFIX: 'trunk/' });
  await change('echo 1 > x', own);
  await git('push', 'origin', 'trunk:release');
  await expect
    .poll(() => api('PATCH', '/pulls/1', { base: 'release' }), {
      timeout: 60_000,
    })
    .toBeDefined();
  await expectFailure(/pointed \S+ at release/);
  await api('PATCH', '/pulls/1', { base: 'trunk' });
  await commit('api/x', 'mine\n', (await pulls())[0]?.head.ref);
  await expectFailure(/Somebody else has committed/);
  await api('PATCH', '/pulls/1', { state: 'closed' });
  await expectFailure(/pull request was closed/);
  await api('PATCH', '', { archived: true });
  await expectFailure(/is archived/);
});

it.each(['merge', 'rebase'])(
  'still updates a branch after a clean %s @exhaustive',
  async style => {
    const { propose, change, api, git, commit, show, pulls } =
      await createRepository(style);
    await change(editWithSed('s/nine/9/'));
    for (const first of ['zero\none', 'less\nzero\none']) {
      await commit('api/a.txt', LINES.replace('one', first));
      await expect
        .poll(
          () => api('POST', `/pulls/1/update?style=${style}`).then(() => true),
          { timeout: 60_000 },
        )
        .toBe(true);
    }
    const { action, approve } = await propose(editWithSed('s/nine/IX/'));
    expect(action.title).toBe('Replace the commit of #1');

    // A merge can carry changes of its own.
    const branch = (await pulls())[0]?.head.ref ?? '';
    const tip = await show(1, '--no-patch', '--format=%H', 'FETCH_HEAD');
    await git('checkout', tip);
    await git('rm', 'web/b.txt');
    await git('commit', '--amend', '--no-edit');
    await git('push', '--force', 'origin', `HEAD:refs/heads/${branch}`);
    await expect(approve()).rejects.toThrow(/Somebody else has committed/);

    await git('push', '--force', 'origin', `${tip}:refs/heads/${branch}`);
    expect(await approve()).toBe('Pull request 1 was updated');
    expect(await show(1, 'FETCH_HEAD:api/a.txt')).toMatch(/^less\n[^]*IX$/);
  },
);

it.each([
  ['amended', ''],
  ['rebased', ' @exhaustive'],
])('keeps a commit that a person has %s to move a line%s', async name => {
  const { propose, change, git, commit, pulls, show } =
    await createRepository(name);
  await change(editWithSed('1a\\\nnew\n'));
  const branch = (await pulls())[0]?.head.ref ?? '';
  const ours = await show(1, '--no-patch', '--format=%H', 'FETCH_HEAD');
  if (name === 'rebased') await commit('web/b.txt', 'later\n');
  await git('push', '--force', 'origin', 'HEAD:refs/heads/draft');
  await commit('api/a.txt', LINES.replace('5\n', '5\nnew\n'), 'draft');
  await git('commit', '--amend', `--reuse-message=${ours}`);
  await git('push', '--force', 'origin', `HEAD:refs/heads/${branch}`);
  await expect(propose(editWithSed('1a\\\nnew\n'))).rejects.toThrow(
    /Somebody else has committed/,
  );
});

it('replaces a commit with the same diff only to correct it, and otherwise says that it pushes nothing @exhaustive', async () => {
  const { propose, change, show, pulls } = await createRepository('corrected');
  const read = (format: string) =>
    show(1, '--no-patch', `--format=${format}`, 'FETCH_HEAD');
  await change('echo 1 > x');
  const first = await read('%H');
  expect(await change('echo 1 > x')).toBe(
    'Pull request 1 already has this commit, so nothing was pushed',
  );
  expect(await read('%H')).toBe(first);
  const again = (attempt: number, objective?: string) => ({
    jobId: 'w-1',
    attempt,
    ...(objective && { objective }),
  });
  expect((await propose('echo 1 > x', again(2))).s.proposal).toEqual({
    summary: expect.stringMatching(/pulls\/1 would not change/),
    actions: [],
  });
  await change('echo 1 > x', again(3, 'Upgrade the shop\n\nBecause.'));
  expect((await pulls())[0]?.body).toContain('Because.');
  await change('echo 1 > x', again(4, 'fix: the title'));
  expect(await read('%s')).toContain('fix: the title');
  await change('echo 1 > x', again(5, 'fix: the title'), {
    COMMIT_SIGN_OFF: 'true',
  });
  expect(await read('%B')).toContain('Signed-off-by');
});

it('shares a pull request between the components of a folder while they have the same diff @exhaustive', async () => {
  const { propose, change, inBatch, pulls, show, commit } =
    await createRepository('shared');
  const [shop, worker] = [inBatch('shop'), inBatch('worker')];
  const listApprovals = async () =>
    (await pulls()).map(({ body }) => body.match(/(?<=`)w-\d/g));
  const typos = [await propose('echo 42 > x', shop)];
  await commit('web/b.txt', 'later\n');
  typos.push(await propose('echo 42 > x', worker));
  for (const { approve } of typos) await approve();
  expect(await listApprovals()).toEqual([['w-1', 'w-2']]);

  const first = await propose('echo 24 > x', worker);
  const second = await propose('echo 24 > x', shop);
  expect(first.action.title).toMatch(/#1, which another component shares/);
  await first.approve();
  expect(await listApprovals()).toEqual([['w-3']]);
  expect(await second.approve()).toMatch(/nothing was pushed. It is shared/);
  expect(await listApprovals()).toEqual([['w-3', 'w-4']]);

  await change('echo 25 > x', worker);
  expect(await change('echo 42 > x', shop)).toBe('Pull request 2 was opened');
  expect(await show(1, 'FETCH_HEAD:api/x')).toBe('25');
});

it('keeps its pull request when the base branch is renamed or the folder changes, but not for another base branch @exhaustive', async () => {
  const { change, inBatch, api, git, show } = await createRepository('renamed');
  await change('echo 1 > x', inBatch('shop'));
  await git('push', 'origin', 'trunk:release');
  await api('PATCH', '/branches/trunk', { name: 'stable' });
  for (const treePath of ['stable/api', 'stable/web'])
    expect(await change('echo 2 > x', inBatch('shop', treePath))).toBe(
      'Pull request 1 was updated',
    );
  expect(await show(1, 'FETCH_HEAD:web/x')).toBe('2');
  expect(await change('echo 2 > x', inBatch('shop', 'release/web'))).toBe(
    'Pull request 2 was opened',
  );
});

it('applies only the diff that the gate showed, and only in the folder', async () => {
  const { propose, pulls } = await createRepository('bound');
  const { s, action, approve } = await propose('echo 1 > x');
  const { evidence } = action;
  action.evidence = { sha256: '0'.repeat(64) };
  await expect(approve()).rejects.toThrow(/SHA-256 differs/);

  const outside = s.diff.replaceAll('api/x', 'web/x');
  s.write({ 'propose/out/evidence/change.diff': outside });
  action.evidence = evidence;
  await expect(approve()).rejects.toThrow(/SHA-256 differs/);
  evidence.sha256 = createHash('sha256').update(outside).digest('hex');
  action.parameters.patchSha256 = evidence.sha256;
  await expect(approve()).rejects.toThrow(/outside the component's folder/);
  expect(await pulls()).toEqual([]);
});

it("makes a signed commit that a company's rules accept", async () => {
  const key = join(new Scenario({}).root, 'key');
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  await gitea.addSigningKey(key);
  const { change, api, show, pulls } = await createRepository('signed', {
    BRANCH_PREFIX: 'bot/',
    COMMIT_AUTHOR_NAME: 'Shop Bot',
    COMMIT_AUTHOR_EMAIL: 'robot@example.com',
    COMMIT_SIGN_OFF: 'true',
  });
  await api('POST', '/branch_protections', {
    rule_name: 'bot/*',
    require_signed_commits: true,
    enable_push: true,
    enable_force_push: true,
  });
  await expect(change('echo 1 > x')).rejects.toThrow(
    /Sign commits with an SSH key/,
  );

  const signing = { COMMIT_SIGNING_KEY: fs.readFileSync(key, 'utf8') };
  const url = 'https://backstage.example.com/run';
  for (const text of ['1', '2', '3'])
    await change(`echo ${text} > x`, { url }, signing);
  const [pull] = await pulls();
  expect(pull?.head.ref).toMatch(/^bot\/api-/);
  expect(pull?.body).toContain(
    `Requested by \`${RITA}\`. [View the run](${url}). **The check failed with exit code 1.**`,
  );
  expect(await api('GET', `/git/commits/${pull?.head.sha}`)).toMatchObject({
    commit: { verification: { verified: true } },
  });
  const lines = (
    await show(1, '--no-patch', '--format=%B', 'FETCH_HEAD')
  ).split('\n');
  expect(lines[0]).toBe('Upgrade the shop (shop)');
  expect(lines.at(-1)).toBe('Signed-off-by: Shop Bot <robot@example.com>');
  expect(lines.filter(line => line.length > 100)).toEqual([]);
});

it('keeps trying while the server is unavailable, and waits as long as it asks', async () => {
  const { propose } = await createRepository('patient');
  const times: number[] = [];
  const api = await listen((incoming, outgoing) => {
    const { method, headers, url } = incoming;
    times.push(Date.now());
    if (times.length === 1)
      outgoing.writeHead(429, { 'retry-after': '5' }).end();
    else if (times.length === 2) outgoing.writeHead(502).end();
    else
      incoming.pipe(
        forward(gitea.url + url, { method, headers }, answer =>
          answer.pipe(
            outgoing.writeHead(answer.statusCode ?? 502, answer.headers),
          ),
        ),
      );
  });
  onTestFinished(api.close);
  const { approve } = await propose('echo 1 > x');
  expect(await approve({ GIT_API_URL: `${api.url}/api/v1` })).toBe(
    'Pull request 1 was opened',
  );
  expect(Number(times[1]) - Number(times[0])).toBeGreaterThanOrEqual(4990);
});

it('takes over a pull request of a released version, for one requester', async () => {
  const { change, git, api, propose } = await createRepository('released', {
    BRANCH_PREFIX: 'bot/',
  });
  // As 4aff8503 writes them for this component and description.
  const branch = 'agent-workloads/shop-a70d0f-0123abcd';
  const keys = 'Agent-Workloads-Keys: 313d0bae0ef5';
  const [tree, parent] = (await git('rev-parse', 'HEAD^{tree}', 'HEAD')).split(
    '\n',
  );
  const input = JSON.stringify([tree, [parent]]);
  const checksum = createHash('sha256')
    .update(input)
    .digest('hex')
    .slice(0, 12);
  await git(
    'commit',
    '--allow-empty',
    `--message=Old\n\n${keys}\nAgent-Workloads-Checksum: ${checksum}`,
  );
  await git('push', 'origin', `HEAD:refs/heads/${branch}`);
  const open = () =>
    api('POST', '/pulls', {
      head: branch,
      base: 'trunk',
      title: 'Old',
      body: `<!-- ${keys} -->`,
    });
  // Gitea notices the branch a little later.
  await expect.poll(open, { timeout: 60_000 }).toBeDefined();

  expect(await change('echo 1 > x')).toMatch(/^Pull request 1 was updated/);
  const { action } = await propose('echo 2 > x', {
    requester: 'user:default/petra',
  });
  expect(action.title).toBe('Open a pull request');
});

it("shows GitHub's missing permission before the gate, and warns of what it can't check", async () => {
  const { url } = await gitea.createRepository('scopes', { a: 'a' });
  let headers: Record<string, string> = { 'x-oauth-scopes': 'read:org, repo' };
  const api = await listen(({ url: path = '' }, response) => {
    const list = path.includes('/rules/branches/main')
      ? [{ type: 'required_signatures' }]
      : [];
    response
      .writeHead(200, headers)
      .end(JSON.stringify(path.includes('?') ? list : {}));
  });
  onTestFinished(api.close);
  const s = new Scenario({});
  s.target.repository = url;
  s.parameters.command =
    'mkdir -p .github/workflows; echo 1 > .github/workflows/ci.yml';
  await s.step('checkout', { GIT_TOKEN: gitea.readToken });
  await s.step('change');
  const readWarnings = async () => {
    await s.step('inspect', {
      GIT_PROVIDER: 'github',
      GIT_API_URL: api.url,
      GIT_TOKEN: gitea.writeToken,
    });
    await s.step('propose');
    return s.proposal.actions[0].evidence.warnings;
  };

  await expect(readWarnings()).rejects.toThrow(/ci\.yml.*workflow scope/);
  const signatures = expect.stringMatching(/base branch requires verified/);
  headers = { 'x-oauth-scopes': 'repo, workflow' };
  expect(await readWarnings()).toEqual([signatures]);
  headers = {};
  expect(await readWarnings()).toEqual([
    expect.stringMatching(/Couldn't check.*workflows and open pull requests/),
    signatures,
  ]);
});
