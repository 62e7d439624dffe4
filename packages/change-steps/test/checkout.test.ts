import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Git } from '../src/git/Git';
import { fetchBranch } from '../src/source/fetchBranch';
import { Scenario } from './support/Scenario';

const TOKEN = 'token-that-can-read';
const BASIC = Buffer.from(`x-access-token:${TOKEN}`).toString('base64');

async function serve(s: Scenario, listener: RequestListener): Promise<void> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  s.target.repository = `http://127.0.0.1:${port}/acme/certificates`;
}

describe('checkout', () => {
  it('splits a branch with slashes from the folder', async () => {
    const s = new Scenario();
    s.git('switch', '--create', 'release/1.x');
    s.commit({ 'packages/größe/a.txt': 'one\n' });
    s.git('switch', 'trunk');
    s.target.treePath = 'release/1.x/packages/größe/';
    await s.run('echo two >> a.txt');
    expect(s.proposal.actions[0].parameters.baseBranch).toBe('release/1.x');
    s.git('switch', 'release/1.x');
    expect(s.applyPatch()).toEqual(['M\tpackages/größe/a.txt']);
  });

  it.each([
    ['master/api', /no branch for "master\/api". Its default branch is trunk/],
    ['HEAD/api', /no folder "api" on trunk/],
    ['trunk/a.txt', /no folder "a.txt"/],
  ])('names what is wrong with %s', async (treePath, message) => {
    const s = new Scenario();
    s.target.treePath = treePath;
    await expect(s.step('checkout')).rejects.toThrow(message);
  });

  it('refuses an empty repository, and one that is not allowed', async () => {
    const s = new Scenario({});
    await expect(s.step('checkout')).rejects.toThrow(/is empty/);
    await expect(
      s.step('checkout', { ALLOWED_REPOSITORIES: '' }),
    ).rejects.toThrow(/doesn't allow/);
  });

  it('names certificates that it cannot read', async () => {
    await expect(
      new Scenario({}).step('checkout', { CA_CERTIFICATES: 'junk' }),
    ).rejects.toThrow(/Can't read ca.crt/);
  });

  it.each([
    { downloadMib: 1, filesMib: 9 },
    { downloadMib: 9, filesMib: 1 },
  ])('refuses a repository over %o', async limits => {
    const { root, target } = new Scenario({ big: randomBytes(1_100_000) });
    const { repository } = target;
    const git = await Git.init(
      { ...process.env, WORK_DIR: root, ALLOWED_REPOSITORIES: repository },
      repository,
    );
    await expect(fetchBranch(git, 'trunk', limits)).rejects.toThrow(
      /too large/,
    );
  });

  it.each([
    [401, /token is missing, wrong or expired/],
    [403, /lacks permission/],
    [404, /doesn't exist/],
    [429, /rate limit/],
    [301, /redirects/],
    [503, /unavailable/],
  ])('explains HTTP %i without the token', async (status, cause) => {
    const s = new Scenario({});
    const paths: unknown[] = [];
    await serve(s, (request, response) => {
      paths.push(request.url);
      response
        .writeHead(status, { 'content-type': 'text/plain', location: '/moved' })
        .end(`Got ${TOKEN} as ${request.headers.authorization}`);
    });
    await expect(s.step('checkout', { GIT_TOKEN: TOKEN })).rejects.toThrow(
      cause,
    );
    expect(s.read('message')).not.toMatch(new RegExp(`${TOKEN}|${BASIC}`));
    expect(paths).not.toContain('/moved');
  });

  it('leaves no credential for an agent that looks for one', async () => {
    const s = new Scenario();
    await serve(s, (request, response) => {
      if (request.headers.authorization !== `Basic ${BASIC}`) {
        response.writeHead(401).end();
        return;
      }
      const isList = request.method === 'GET';
      const type = isList ? 'advertisement' : 'result';
      response.setHeader(
        'content-type',
        `application/x-git-upload-pack-${type}`,
      );
      if (isList) response.write('001e# service=git-upload-pack\n0000');
      const options = [
        '--stateless-rpc',
        `--${isList ? '' : 'no-'}advertise-refs`,
      ];
      const git = spawn('git', ['upload-pack', ...options, s.origin]);
      request.pipe(git.stdin);
      git.stdout.pipe(response);
    });
    s.parameters.command = `{
      env; git config --list; git remote -v
      echo url=${s.target.repository} | GIT_TERMINAL_PROMPT=0 git credential fill
      find ${s.root}/checkout ${s.root}/change -type f -exec cat {} +
    } > ${s.root}/found`;
    await s.step('checkout', { GIT_TOKEN: TOKEN });
    await s.step('change');
    const found = s.read('found', 'latin1');
    expect(found).toMatch(/PROMPT_FILE=.*core\.bare=false.*baseCommit/s);
    expect(found).not.toMatch(new RegExp(`${TOKEN}|${BASIC}|password=`));
  });
});
