import { spawn, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { expect } from '@playwright/test';

export const EXAMPLES = join(__dirname, '../../examples');
/** Keeps Python's compiled files out of the examples. */
const PYTHONPYCACHEPREFIX = join(__dirname, '../../.tools/pycache');

/** A running example client, and what it has printed. */
export class ClientProcess {
  stdout = '';
  stderr = '';
  /** The exit code, or the signal that ended the process. */
  readonly exit: Promise<number | string | null>;
  readonly #child: ChildProcess;

  constructor(program: string, args: string[], env: NodeJS.ProcessEnv) {
    const child = spawn(program, args, {
      cwd: join(EXAMPLES, 'clients'),
      env: { ...process.env, PYTHONPYCACHEPREFIX, ...env },
    });
    child.stdout.setEncoding('utf8').on('data', text => (this.stdout += text));
    child.stderr.setEncoding('utf8').on('data', text => (this.stderr += text));
    this.exit = new Promise((resolve, reject) => {
      child.on('error', reject);
      child.on('close', (code, signal) => resolve(code ?? signal));
    });
    this.#child = child;
  }

  /** Waits until the client has printed the links of `count` requests, and returns their ids. */
  async waitForRequests(count = 1): Promise<string[]> {
    await expect
      .poll(() => this.stderr, { timeout: 90_000 })
      .toMatch(
        new RegExp(`(Waiting for approval at [^]*?/gate[^]*){${count}}`),
      );
    return this.stderr.match(/approval-\w+(?=\/gate)/g) ?? [];
  }

  kill(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }
}
