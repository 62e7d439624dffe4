import { execSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hash } from '../src/pullRequest/identity';
import { Gitea } from './support/Gitea';
import { runPullRequestStep, type StepInput } from './support/PullRequestStep';
import { Scenario } from './support/Scenario';
import { startCompanyProxy } from './support/startCompanyProxy';

let gitea: Gitea;
beforeAll(async () => {
  gitea = await Gitea.start();
});
afterAll(() => gitea?.stop());

const SECOND_WORKLOAD = { jobId: 'w-2', series: 'series-2' };
const RUN_AGAIN = { attempt: 2, objective: 'Other words' };
const failure = (cause: RegExp) => ({
  ok: false,
  message: expect.stringMatching(cause),
});

async function createRepository(
  name: string,
  files: Record<string, string | Buffer> = { 'a.txt': 'one\n' },
) {
  const { url, clone } = await gitea.createRepository(name, files, 'trunk');
  const git = (...args: string[]) => gitea.git(clone, ...args);
  const baseCommit = await git('rev-parse', 'HEAD');
  const env = { GIT_PROVIDER: 'gitea', GIT_TOKEN: gitea.writeToken };
  const api = (method: string, path: string, body?: object) =>
    gitea.api(method, `/repos/robot/${name}${path}`, body);

  /** What a shell command makes of the checked-out commit. */
  async function change(command: string) {
    execSync(command, { cwd: clone });
    await git('add', '--all');
    const file = join(clone, '.git/change.patch');
    await git(
      'diff',
      '--cached',
      '--binary',
      '--full-index',
      `--output=${file}`,
    );
    const tree = await git('write-tree');
    await git('reset', '--hard');
    return { patch: fs.readFileSync(file), tree };
  }

  const first = await change('echo two > a.txt');
  return {
    url,
    git,
    api,
    baseCommit,
    change,
    first,
    onlyPull: () => gitea.getOnlyPullRequest(name),
    pulls: () => gitea.listPullRequests(name),
    run: (input: Partial<StepInput> = {}) =>
      runPullRequestStep({
        repository: url,
        baseCommit,
        ...first,
        ...input,
        env: { ...env, ...input.env },
      }),
    async branches() {
      const lines = await git(
        'ls-remote',
        'origin',
        'refs/heads/agent-workloads/*',
      );
      return lines.match(/agent-workloads\/.+/g) ?? [];
    },
    /** The tree and the parent of the branch's last commit. */
    async inspect(branch: string) {
      await git('fetch', 'origin', branch);
      return (await git('log', '-1', '--format=%T %P', 'FETCH_HEAD')).split(
        ' ',
      );
    },
  };
}

describe('the pull request step', () => {
  it('opens a pull request with exactly the approved diff, on the recorded commit of a branch that has moved on', async () => {
    const repository = await createRepository('exact', {
      'old name.txt': 'stays\nthe\nsame\n',
      'gone.txt': 'gone\n',
      'run.sh': 'true\n',
      'windows.txt': 'one\r\ntwo\r\n',
      'größe.txt': Buffer.from('gr\xf6\xdfe\n', 'latin1'),
      'logo.bin': Buffer.from([0, 1, 2, 255]),
    });
    const approved = await repository.change(`
      mv 'old name.txt' 新しい.txt; rm gone.txt; chmod +x run.sh; ln -s run.sh link
      printf 'three \\r\\n' >> windows.txt; printf '\\344' >> größe.txt; printf '\\0\\376' >> logo.bin`);
    await repository.git('commit', '--allow-empty', '--message=Move on');
    await repository.git('push', 'origin', 'trunk');

    const result = await repository.run({
      ...approved,
      approved: { title: 'Größe "$(id)"' },
    });

    const pull = await repository.onlyPull();
    expect(result).toMatchObject({ ok: true, url: pull.html_url });
    expect(pull).toMatchObject({
      title: 'Größe "$(id)"',
      base: { ref: 'trunk' },
    });
    expect(pull.body).toContain('Approved in Backstage by `user:default/adam`');
    expect(pull.body).toContain('The old version is unsupported.');
    expect(await repository.inspect(pull.head.ref)).toEqual([
      approved.tree,
      repository.baseCommit,
    ]);
  });

  it('keeps one pull request for retries, later attempts and other workloads with the same change', async () => {
    const { run, pulls, onlyPull, change, inspect, baseCommit } =
      await createRepository('again');
    const { url } = await run();
    const { head } = await onlyPull();

    expect(await run()).toMatchObject({ ok: true, url });
    const samePatch = { ...SECOND_WORKLOAD, objective: 'The same patch' };
    expect(await run({ request: samePatch })).toMatchObject({ ok: true, url });
    expect(await pulls()).toMatchObject([{ head: { sha: head.sha } }]);

    const second = await change('echo three > a.txt');
    await run({
      ...second,
      request: RUN_AGAIN,
      approved: { title: 'New title' },
    });
    expect(await pulls()).toMatchObject([{ title: 'New title' }]);
    expect(await inspect(head.ref)).toEqual([second.tree, baseCommit]);

    const parameters = { command: 'a corrected command' };
    const samePrompt = { jobId: 'w-3', series: 'series-3', parameters };
    const third = await change('echo four > a.txt');
    expect(await run({ ...third, request: samePrompt })).toMatchObject({
      ok: true,
      url,
    });
  });

  it('uses the branch that a released version announced, and finds it after the base branch is renamed', async () => {
    const { run, git, api, change, onlyPull } =
      await createRepository('old-name');
    await api('PATCH', '/branches/trunk', { name: 'master' });
    const id = hash('component:default/shop', 'master').slice(0, 6);
    const branch = `agent-workloads/shop-${id}-0123abcd`;
    await run({ approved: { baseBranch: 'master', branch } });
    const second = await change('echo three > a.txt');
    await git('fetch', 'origin', branch);
    await git('checkout', 'FETCH_HEAD');
    const message = (await git('log', '-1', '--format=%B')).replace(
      /^Agent-Workloads-(Branch|Patch).*\n/gm,
      '',
    );
    await git('commit', '--amend', '--message', message);
    await git('push', '--force', 'origin', `HEAD:refs/heads/${branch}`);
    await api('PATCH', '/branches/master', { name: 'trunk' });
    expect(await run({ ...second, request: RUN_AGAIN })).toMatchObject({
      message: 'Pull request 1 was updated',
    });
    expect((await onlyPull()).head.ref).toBe(branch);
  });

  it('keeps the title and description that a person has edited', async () => {
    const { run, api, onlyPull } = await createRepository('edited');
    await run();
    const { number, body } = await onlyPull();
    const edit = {
      title: 'SHOP-12 Upgrade',
      body: `Merge on Monday.\n${body}`,
    };
    await api('PATCH', `/pulls/${number}`, edit);

    for (const request of [SECOND_WORKLOAD, RUN_AGAIN]) {
      expect(await run({ request })).toMatchObject({
        message: expect.stringContaining('their text was kept'),
      });
    }
    const pull = await onlyPull();
    expect(pull.title).toBe(edit.title);
    expect(pull.body.match(/Merge on Monday|Approved in|-Keys/g)).toHaveLength(
      3,
    );
  });

  it('opens one pull request for each component with its own diff, wherever the step is killed', async () => {
    const { run, pulls, inspect, change, baseCommit } =
      await createRepository('killed');
    const start = Date.now();
    await run();
    const duration = Date.now() - start;
    const rounds = Number(process.env.KILL_ROUNDS ?? 4);

    for (let round = 0; round < rounds; round++) {
      const component = `part-${round}`;
      const killAfterMs = (duration * (round + Math.random())) / rounds;
      const { patch, tree } = await change(`echo ${component} > a.txt`);
      const input = { component, patch, approved: { title: component } };
      await run({ ...input, killAfterMs });
      const result = await run(input);

      const own = (await pulls()).filter(({ title }) => title === component);
      const note = `killed after ${killAfterMs} of ${duration} ms: ${result.message}`;
      expect(own, note).toMatchObject([{ html_url: result.url }]);
      expect(await inspect(own[0]?.head.ref ?? '')).toEqual([tree, baseCommit]);
    }
  });

  it('leaves one pull request open for two workloads and another component at the same moment', async () => {
    const { run, pulls } = await createRepository('race');
    const results = await Promise.all([
      run(),
      run({ request: SECOND_WORKLOAD }),
      run({ component: 'worker' }),
    ]);
    const open = (await pulls()).filter(({ state }) => state === 'open');
    expect(open).toHaveLength(1);
    const result = { ok: true, url: open[0]?.html_url };
    expect(results).toMatchObject([result, result, result]);
  });

  it("never overwrites a person's commit, or our commit after a person has amended it", async () => {
    const { run, pulls, onlyPull, git, change, inspect } =
      await createRepository('person');
    await run();
    const { head } = await onlyPull();
    const second = await change('echo three > a.txt');
    await inspect(head.ref);

    for (const how of ['--message=Fix a typo', '--amend']) {
      await git('checkout', head.sha);
      await git('rm', 'a.txt');
      await git('commit', '--allow-empty', '--no-edit', how);
      await git('push', '--force', 'origin', `HEAD:refs/heads/${head.ref}`);
      expect(await run({ ...second, request: RUN_AGAIN })).toMatchObject(
        failure(/Somebody else has committed/),
      );
      expect(await git('ls-remote', 'origin', head.ref)).toContain(
        await git('rev-parse', 'HEAD'),
      );
    }
    expect(await pulls()).toHaveLength(1);
  });

  it('opens another pull request after a close or a merge only for another workload', async () => {
    const { run, pulls, api, git, change } = await createRepository('ended');
    await run();
    await api('PATCH', '/pulls/1', { state: 'closed' });
    expect(await run()).toMatchObject(failure(/was closed: http/));
    expect(await run({ request: RUN_AGAIN })).toMatchObject(
      failure(/was closed/),
    );

    const { url } = await run({ request: SECOND_WORKLOAD });
    const merge = { Do: 'squash', delete_branch_after_merge: true };
    // Gitea first checks for conflicts.
    await expect
      .poll(() => api('POST', '/pulls/2/merge', merge).then(() => true), {
        timeout: 60_000,
        interval: 200,
      })
      .toBe(true);
    const merged = {
      ok: true,
      url,
      message: 'Pull request 2 is already merged',
    };
    expect(await run({ request: SECOND_WORKLOAD })).toMatchObject(merged);
    expect(
      await run({ request: { jobId: 'late', series: 'late' } }),
    ).toMatchObject(merged);

    await git('pull', 'origin', 'trunk');
    await run({
      ...(await change('echo three > a.txt')),
      baseCommit: await git('rev-parse', 'HEAD'),
      request: { ...SECOND_WORKLOAD, jobId: 'next-run-of-the-schedule' },
    });
    expect((await pulls()).map(({ state }) => state)).toEqual([
      'open',
      'closed',
      'closed',
    ]);
  });

  it('only pushes a branch with the provider git, and reuses it', async () => {
    const { run, pulls, branches, change, inspect, baseCommit } =
      await createRepository('plain');
    const env = { GIT_PROVIDER: 'git' };
    await run({ env });
    const second = await change('echo three > a.txt');
    const result = await run({ ...second, env, request: RUN_AGAIN });

    const [branch = '', ...others] = await branches();
    expect(result).toMatchObject({
      ok: true,
      message: expect.stringContaining(branch),
    });
    expect(await inspect(branch)).toEqual([second.tree, baseCommit]);
    expect([...others, ...(await pulls())]).toEqual([]);
  });

  it("works through a company's proxy, with its certificate authority", async () => {
    const { run } = await createRepository('proxied');
    const proxy = await startCompanyProxy(
      'git.example.test',
      new URL(gitea.url),
    );
    const repository = 'https://git.example.test/robot/proxied';
    const env = { HTTPS_PROXY: proxy.url };
    expect(await run({ repository, env })).toMatchObject(
      failure(/agent-workloads-ca/),
    );
    expect(
      await run({
        repository,
        env: { ...env, CA_CERTIFICATES: proxy.certificate },
      }),
    ).toMatchObject({ ok: true });
  });

  it("names the scope that GitHub's refusal of a workflow file is about", async () => {
    const scenario = new Scenario();
    const hook = join(scenario.origin, '.git/hooks/pre-receive');
    const refusal =
      'refusing to allow a Personal Access Token to create or update workflow';
    fs.writeFileSync(hook, `#!/bin/sh\necho ${refusal}; exit 1`, {
      mode: 0o755,
    });
    scenario.write({ 'shop/a.txt': 'two\n' });
    const result = await runPullRequestStep({
      repository: scenario.target.repository,
      baseCommit: scenario.git('rev-parse', 'HEAD'),
      patch: Buffer.from(`${scenario.git('diff')}\n`),
      env: { GIT_PROVIDER: 'git', GIT_TOKEN: 'unused-token' },
    });
    expect(result).toMatchObject(failure(/Give the token the workflow scope/));
  });

  it('pushes nothing that was not approved or allowed, and names the cause of each failure', async () => {
    const { run, api, git, url, branches } = await createRepository('refused');
    const expectFailure = async (cause: RegExp, input?: Partial<StepInput>) =>
      expect(await run(input)).toMatchObject(failure(cause));

    expect(await run({ patch: Buffer.alloc(0) })).toEqual({});
    await expectFailure(/expected "open-pull-request"/, { kind: 'comment' });
    await expectFailure(/SHA-256 differs/, {
      approved: { patchSha256: '0'.repeat(64) },
    });
    await expectFailure(/The approval is for/, {
      approved: { repository: `${url}-2` },
    });
    await expectFailure(/doesn't allow/, {
      env: { ALLOWED_REPOSITORIES: `${url}-2` },
    });
    await expectFailure(/wrong or expired/, {
      env: { GIT_TOKEN: 'e'.repeat(40) },
    });
    await git('push', 'origin', 'trunk:agent-workloads');
    await expectFailure(/has a branch named agent-workloads/);
    await git('push', 'origin', ':agent-workloads');
    await expectFailure(/lacks permission/, {
      env: { GIT_TOKEN: gitea.readToken },
    });
    await expectFailure(/branch old no longer exists/, {
      approved: { baseBranch: 'old' },
    });

    await api('POST', '/branch_protections', {
      rule_name: 'agent-workloads/*',
    });
    await expectFailure(/a rule protects this branch name/);
    await git('commit', '--amend', '--message=Remove a secret');
    await git('push', '--force', 'origin', 'trunk');
    await expectFailure(/is gone from trunk/);
    expect(await branches()).toEqual([]);

    await api('PATCH', '', { archived: true });
    await expectFailure(/is archived/);
    await api('PATCH', '', { name: 'renamed' });
    await expectFailure(/renamed or moved/);
  });
});
