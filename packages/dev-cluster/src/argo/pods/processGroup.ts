import { spawn } from 'node:child_process';
import {
  identify,
  isAlive,
  type ProcessIdentity,
} from '../../../../../scripts/lib/processIdentity';
import { notInstalled } from './withoutImages';

export interface Launch {
  command: string;
  args: readonly string[];
  env: Readonly<Record<string, string>>;
  cwd: string;
  /** Open file for the output. */
  output: number;
  /** Receives standard output too. */
  onStdout?: (chunk: Buffer) => void;
}

/** The exit code is 128 + signal if a signal ended the process. */
export interface Exit {
  code: number;
  problem?: string;
}

const SIGNALS: Record<string, number> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGABRT: 6,
  SIGKILL: 9,
  SIGSEGV: 11,
  SIGTERM: 15,
};

/** Starts a process in its own group. */
export function launch(options: Launch): {
  /** The leader of the process group. */
  record: ProcessIdentity | undefined;
  exit: Promise<Exit>;
} {
  const { output, onStdout } = options;
  const child = spawn(options.command, options.args, {
    cwd: options.cwd,
    env: { ...options.env },
    detached: true,
    stdio: ['ignore', onStdout ? 'pipe' : output, output],
  });
  if (onStdout) child.stdout?.on('data', onStdout);
  const exit = new Promise<Exit>(resolve => {
    child.once('error', (error: NodeJS.ErrnoException) =>
      resolve(
        error.code === 'ENOENT'
          ? { code: 127, problem: notInstalled(options.command) }
          : {
              code: 64,
              problem: `failed to start ${options.command}: ${error.message}`,
            },
      ),
    );
    child.once('close', (code, signal) =>
      resolve({ code: code ?? 128 + (SIGNALS[signal ?? ''] ?? 0) }),
    );
  });
  const { pid } = child;
  return { record: pid === undefined ? undefined : identify(pid), exit };
}

/** Signals a process group of this engine. Its leader may have ended before its children. */
export function signalGroup(
  record: ProcessIdentity,
  signal: NodeJS.Signals,
): void {
  if (identify(record.pid) && !isAlive(record)) return;
  try {
    process.kill(-record.pid, signal);
  } catch {
    // The group has ended in the meantime.
  }
}

/** Kills a process group of an earlier engine. If the leader has ended, the group may belong to another program. */
export function killLeftover(record: ProcessIdentity): void {
  if (isAlive(record)) signalGroup(record, 'SIGKILL');
}
