import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import type { Environment } from '../environment';

const KEPT_CHARACTERS = 32_000;

export interface Outcome {
  exitCode: number;
  /** The end of what the command printed. The step's log has all of it. */
  output: string;
}

/** As a shell reports it. */
export const getExitCode = ({ exitCode, signalCode }: ChildProcess): number =>
  exitCode ?? 128 + constants.signals[signalCode ?? 'SIGKILL'];

/** Runs a command, and ends what it left running, so that nothing edits files afterwards. */
export async function runShell(
  command: string,
  options: { cwd: string; env: Environment },
  stop?: AbortSignal,
): Promise<Outcome> {
  const child = spawn('sh', ['-c', command.replaceAll('\r\n', '\n')], {
    ...options,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  const record = (text: string) => {
    process.stdout.write(text);
    output = (output + text).slice(-KEPT_CHARACTERS);
  };
  child.stdout.setEncoding('utf8').on('data', record);
  child.stderr.setEncoding('utf8').on('data', record);
  const killGroup = () => {
    try {
      if (child.pid) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // Nothing was left running.
    }
  };
  process.once('exit', killGroup);
  stop?.addEventListener('abort', killGroup);
  const closed = new Promise(resolve => child.once('close', resolve));
  await once(child, 'exit');
  process.off('exit', killGroup);
  killGroup();
  // A daemon that left the group can keep the pipes open.
  await Promise.race([closed, setTimeout(2000)]);
  return {
    exitCode: getExitCode(child),
    output: stripVTControlCharacters(output).trim(),
  };
}
