import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { findGitea } from './findGitea';

const run = promisify(execFile);
const USER = 'robot';
const PASSWORD = 'only-for-tests';
const NOBODY = 65534;
const START_TIMEOUT_MS = 120_000;

export interface GiteaPullRequest {
  number: number;
  html_url: string;
  title: string;
  body: string;
  state: 'open' | 'closed';
  head: { ref: string; sha: string };
  base: { ref: string };
}

const formatConfig = (host: string, port: number): string => `
[server]
HTTP_ADDR = ${host}
HTTP_PORT = ${port}
ROOT_URL = http://${host}:${port}/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[oauth2]
ENABLED = false
[actions]
ENABLED = false
[indexer]
ISSUE_INDEXER_TYPE = db
[cron.update_checker]
ENABLED = false
[log]
LEVEL = Error
`;

/** Throws if `wanted` is taken. Otherwise the tests would talk to somebody else's server. */
async function findFreePort(host: string, wanted = 0): Promise<number> {
  const server = createServer().listen(wanted, host);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** A real Gitea in a temporary folder, with one user. Its repositories are private. */
export class Gitea {
  readonly username = USER;
  readToken = '';
  writeToken = '';

  private constructor(
    readonly url: string,
    private readonly folder: string,
    private readonly server: ChildProcess,
  ) {}

  /** `host` is an IP address of this machine. Pods of a real cluster need another one than loopback. */
  static async start(
    options: { host?: string; port?: number } = {},
  ): Promise<Gitea> {
    const source = await findGitea();
    const host = options.host ?? '127.0.0.1';
    const port = await findFreePort(host, options.port);
    const folder = await fs.mkdtemp(join(tmpdir(), 'gitea-'));
    const home = join(folder, 'server');
    const [program, config] = [join(home, 'gitea'), join(home, 'app.ini')];
    await fs.mkdir(home);
    await fs.copyFile(source, program);
    await fs.writeFile(config, formatConfig(host, port));
    // Gitea doesn't run as root. The other user may be unable to read the checkout, so it gets a copy of the program.
    const user = process.getuid?.() === 0 && { uid: NOBODY, gid: NOBODY };
    if (user) {
      await fs.chmod(folder, 0o755);
      await Promise.all([home, config].map(f => fs.chown(f, NOBODY, NOBODY)));
    }
    const env = { PATH: process.env.PATH, HOME: home, GITEA_WORK_DIR: home };
    const settings = { ...user, cwd: home, env };
    const server = spawn(program, ['web', '-c', config], settings);
    const gitea = new Gitea(`http://${host}:${port}`, folder, server);
    process.once('exit', () => server.kill('SIGKILL'));
    try {
      await gitea.waitUntilReady();
      await run(
        program,
        [
          'admin',
          'user',
          'create',
          '-c',
          config,
          '--admin',
          '--username',
          USER,
          '--password',
          PASSWORD,
          '--email',
          `${USER}@example.com`,
          '--must-change-password=false',
        ],
        settings,
      );
      gitea.readToken = await gitea.createToken('read:repository');
      gitea.writeToken = await gitea.createToken('write:repository');
      return gitea;
    } catch (error) {
      await gitea.stop();
      throw error;
    }
  }

  /** Calls `/api/v1` as the administrator. */
  async api<T>(method: string, path: string, body?: object): Promise<T> {
    const response = await fetch(`${this.url}/api/v1${path}`, {
      method,
      headers: {
        authorization: `Basic ${btoa(`${USER}:${PASSWORD}`)}`,
        'content-type': 'application/json',
      },
      body: body && JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) {
      throw new Error(`${method} ${path}: ${response.status} ${text}`);
    }
    return text ? JSON.parse(text) : (undefined as T);
  }

  /** Creates `robot/NAME` with one commit. Returns its URL, and a clone in which `git` can push. */
  async createRepository(
    name: string,
    files: Record<string, string | Buffer>,
    branch = 'main',
  ): Promise<{ url: string; clone: string }> {
    await this.api('POST', '/user/repos', {
      name,
      private: true,
      default_branch: branch,
    });
    const url = `${this.url}/${USER}/${name}`;
    const clone = join(this.folder, 'clones', name);
    for (const [path, content] of Object.entries(files)) {
      await fs.mkdir(dirname(join(clone, path)), { recursive: true });
      await fs.writeFile(join(clone, path), content);
    }
    await this.git(clone, 'init', '--initial-branch', branch);
    await this.git(clone, 'remote', 'add', 'origin', url);
    await this.git(clone, 'add', '--all');
    await this.git(clone, 'commit', '--message', 'Add the first files');
    await this.git(clone, 'push', 'origin', branch);
    // Gitea notices the first push a little later, and has no pull requests until then.
    const path = `/repos/${USER}/${name}`;
    while ((await this.api<{ empty: boolean }>('GET', path)).empty) {
      await sleep(50);
    }
    return { url, clone };
  }

  /** Runs Git as a person who can push, without the machine's Git config. Returns the trimmed output. */
  async git(cwd: string, ...args: string[]): Promise<string> {
    const login = btoa(`${USER}:${this.writeToken}`);
    const config = [
      'user.name=Rita',
      'user.email=rita@example.com',
      `http.${this.url}.extraHeader=Authorization: Basic ${login}`,
    ].flatMap(setting => ['-c', setting]);
    const env = { PATH: process.env.PATH, GIT_CONFIG_NOSYSTEM: '1' };
    return (await run('git', [...config, ...args], { cwd, env })).stdout.trim();
  }

  /** Gitea counts signatures only if the user has proved to have the key, which only its pages offer. */
  async addSigningKey(file: string): Promise<void> {
    const key = await fs.readFile(`${file}.pub`, 'utf8');
    await this.api('POST', '/user/keys', { title: 'Signing', key });
    const path = join(this.folder, 'server/data/gitea.db');
    const database = new DatabaseSync(path, { timeout: 20_000 });
    database.exec('UPDATE public_key SET verified = 1');
    database.close();
  }

  /** Open and closed ones, the newest first. */
  listPullRequests(name: string): Promise<GiteaPullRequest[]> {
    return this.api('GET', `/repos/${USER}/${name}/pulls?state=all`);
  }

  /** Throws unless the repository has exactly one. */
  async getOnlyPullRequest(name: string): Promise<GiteaPullRequest> {
    const pulls = await this.listPullRequests(name);
    if (pulls[0] && pulls.length === 1) return pulls[0];
    throw new Error(`${name} has ${pulls.length} pull requests.`);
  }

  async stop(): Promise<void> {
    if (this.server.kill('SIGKILL')) await once(this.server, 'exit');
    await fs.rm(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  private async createToken(scope: string): Promise<string> {
    const { sha1 } = await this.api<{ sha1: string }>(
      'POST',
      `/users/${USER}/tokens`,
      { name: scope, scopes: [scope] },
    );
    return sha1;
  }

  private async waitUntilReady(): Promise<void> {
    let output = '';
    this.server.on('error', error => (output += error.message));
    this.server.stdout?.on('data', chunk => (output += chunk));
    this.server.stderr?.on('data', chunk => (output += chunk));
    const deadline = Date.now() + START_TIMEOUT_MS;
    while (this.server.exitCode === null && Date.now() < deadline) {
      const response = await fetch(`${this.url}/api/healthz`).catch(() => {});
      if (response?.ok) return;
      await sleep(100);
    }
    throw new Error(`Gitea did not start.\n${output}`);
  }
}
