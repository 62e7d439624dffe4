import {
  spawn,
  type ChildProcess,
  type SpawnOptions,
} from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { lastWords } from '../../../../scripts/lib/commands';
import {
  killGroup,
  removeRecord,
  writeRecord,
} from '../../../../scripts/lib/processes';
import type { Log } from './Service';

/** Enough for PostgreSQL's crash recovery on a busy machine. */
const START_TIMEOUT_MS = 300_000;

export interface ProgramOptions extends Pick<
  SpawnOptions,
  'cwd' | 'env' | 'uid' | 'gid'
> {
  /** For people, e.g. `Chrome`. */
  name: string;
  command: readonly string[];
  stopSignal?: NodeJS.Signals;
  /** Records the process, so that it can be ended if this program crashes. */
  recordFile?: string;
  log?: Log;
}

export const cannotStart = (name: string, words: string) =>
  new Error(`${name} can't start. Its last words:\n${lastWords(words)}`);

/** A program that runs in a process group of its own, so that we can stop it in order after Ctrl-C. */
export class Program {
  /** Resolves to the exit code. */
  readonly exited: Promise<number | null>;
  private readonly child: ChildProcess;
  /** The end of what it printed. */
  private words = '';

  constructor(private readonly options: ProgramOptions) {
    const { command, recordFile, stopSignal, log, ...context } = options;
    const [file = '', ...args] = command;
    const stdio: SpawnOptions['stdio'] = ['ignore', 'pipe', 'pipe'];
    this.child = spawn(file, args, { ...context, detached: true, stdio });
    const { pid, stdout, stderr } = this.child;
    for (const stream of [stdout, stderr]) {
      stream?.on('data', (chunk: Buffer) => {
        this.words = (this.words + chunk.toString()).slice(-8192);
        log?.(chunk.toString().trimEnd());
      });
    }
    this.exited = new Promise(resolve => {
      this.child.once('exit', resolve);
      this.child.once('error', error => {
        this.words += error.message;
        resolve(null);
      });
    });
    if (pid !== undefined && recordFile) {
      writeRecord(recordFile, pid, true, stopSignal);
    }
  }

  get failure(): Error {
    return cannotStart(this.options.name, this.words);
  }

  private get isRunning(): boolean {
    const { pid, exitCode, signalCode } = this.child;
    return pid !== undefined && exitCode === null && signalCode === null;
  }

  /** Asks until the program answers, or until `isRefusal` says that asking again won't help. */
  async ready<T>(
    ask: () => Promise<T>,
    isRefusal?: (error: unknown) => boolean,
  ): Promise<T> {
    const deadline = Date.now() + START_TIMEOUT_MS;
    for (;;) {
      if (!this.isRunning) throw this.failure;
      try {
        return await ask();
      } catch (cause) {
        const isRefused = isRefusal?.(cause);
        if (isRefused || Date.now() > deadline) {
          const problem = isRefused
            ? 'refused the connection'
            : `did not answer within ${START_TIMEOUT_MS / 1000} s`;
          throw new Error(
            `${this.options.name} ${problem}. If its data is from another installation, run \`npm run reset\`. Its last words:\n${this.words}`,
            { cause },
          );
        }
      }
      await sleep(40);
    }
  }

  /** Stops the program and its helpers. */
  async stop(graceMs: number): Promise<void> {
    const { stopSignal, recordFile } = this.options;
    if (this.isRunning) this.child.kill(stopSignal);
    const late = setTimeout(() => this.child.kill('SIGKILL'), graceMs);
    await this.exited;
    clearTimeout(late);
    if (this.child.pid !== undefined) killGroup(this.child.pid);
    if (recordFile) removeRecord(recordFile);
  }
}
