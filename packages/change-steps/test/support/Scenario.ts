import { execFile, execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';

type Files = Record<string, string | Buffer>;
type Variables = Record<string, string>;

const MAIN = join(__dirname, '../../dist/main.js');

/** A real repository, and the steps as the pipeline runs them: each in folders of its own. */
export class Scenario {
  readonly root = fs.mkdtempSync(join(tmpdir(), 'change-steps-'));
  readonly origin = join(this.root, 'shop');
  readonly target = {
    entityRef: 'component:default/shop',
    repository: `file://${this.origin}`,
    treePath: '',
  };
  objective = 'Upgrade the shop\n\nThe old version is unsupported.';
  parameters: Variables = {};
  /** More fields of request.json. */
  request: object = {};
  budget: { usd?: number; tokens?: number } | undefined;

  /** Commits the files byte for byte, whatever their attributes say. */
  constructor(files: Files = { 'a.txt': 'one\n' }) {
    // After an aborted download, Git's child processes write for another moment.
    onTestFinished(() =>
      fs.promises.rm(this.root, { recursive: true, maxRetries: 10 }),
    );
    this.write({ 'shop/.git/info/attributes': '* -text -ident\n' });
    this.git('init', '--initial-branch=trunk');
    this.commit(files);
  }

  git(...args: string[]): string {
    const user = ['-c', 'user.name=Test', '-c', 'user.email=t@example.com'];
    return execFileSync('git', [...user, ...args], {
      cwd: this.origin,
      env: { PATH: process.env.PATH },
      encoding: 'utf8',
      stdio: 'pipe',
    }).trimEnd();
  }

  commit(files: Files): void {
    if (Object.keys(files).length === 0) return;
    this.write(files, this.origin);
    this.git('add', '--force', '--', ...Object.keys(files));
    this.git('commit', '--message=Add files');
  }

  write(files: Files, folder = this.root): void {
    for (const [name, content] of Object.entries(files)) {
      fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
      fs.writeFileSync(join(folder, name), content);
    }
  }

  read(name: string, encoding: BufferEncoding = 'utf8'): string {
    return fs.readFileSync(join(this.root, name), encoding);
  }

  /** Rejects with the step's termination message. */
  async step(name: string, variables: Variables = {}): Promise<void> {
    const { objective, parameters, target, budget } = this;
    const request = {
      jobId: 'w-1',
      objective,
      parameters,
      target,
      budget,
      ...this.request,
    };
    this.write({ [`${name}/in/request.json`]: JSON.stringify(request) });
    const earlier = {
      change: ['checkout'],
      propose: ['inspect', 'checkout', 'change'],
    };
    for (const step of new Map(Object.entries(earlier)).get(name) ?? []) {
      const out = join(this.root, step, 'out');
      if (fs.existsSync(out))
        fs.cpSync(out, join(this.root, name, 'work'), { recursive: true });
    }
    const env = {
      PATH: process.env.PATH,
      AGENT_DIR: join(this.root, name),
      WORK_DIR: join(this.root, name, 'work'),
      TERMINATION_LOG: join(this.root, 'message'),
      ALLOWED_REPOSITORIES: target.repository,
      ...variables,
    };
    const SANDBOX_SOCKET = join(env.WORK_DIR, 'sandbox.sock');
    const hasSandbox = name === 'change' && variables.SANDBOX_SOCKET !== '';
    const shared = { ...env, ...(hasSandbox && { SANDBOX_SOCKET }) };
    const sandbox =
      hasSandbox &&
      spawn(process.execPath, [MAIN, 'sandbox'], {
        env: { ...shared, OPENAI_API_KEY: undefined },
        stdio: 'ignore',
      });
    await promisify(execFile)(process.execPath, [MAIN, name], { env: shared })
      .catch(() => Promise.reject(new Error(this.read('message'))))
      .finally(() => sandbox && sandbox.kill());
  }

  /** Runs all three steps. Without a command, `variables` name the coding agent. */
  async run(command: string, variables?: Variables): Promise<void> {
    this.parameters.command = command;
    await this.step('checkout');
    await this.step('change', variables);
    await this.step('propose');
  }

  get proposal() {
    return JSON.parse(this.read('propose/out/proposal.json'));
  }

  get usage() {
    return JSON.parse(this.read('change/out/usage.json'));
  }

  get diff(): string {
    return this.read('propose/out/evidence/change.diff', 'latin1');
  }

  /** Applies the proposed patch to the origin's index, and lists what it changes. */
  applyPatch(): string[] {
    this.git(
      'apply',
      '--cached',
      join(this.root, 'propose/out/evidence/change.diff'),
    );
    const list = ['diff', '--cached', '--name-status'];
    return this.git('-c', 'core.quotePath=false', ...list).split('\n');
  }
}
