import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Environment } from '../environment';
import { StepError } from '../StepError';
import { OutputExcerpt } from './OutputExcerpt';

const SHELL = /(^|[/ ])(ba|da|z|k|a)?sh( |$)/;

export interface Outcome {
  exitCode: number;
  /** Both ends of what the command printed. The step's log has all of it. */
  output: string;
}

/** As a shell reports it. */
export const getExitCode = ({ exitCode, signalCode }: ChildProcess): number =>
  exitCode ?? 128 + constants.signals[signalCode ?? 'SIGKILL'];

interface ScriptOptions {
  cwd: string;
  env: Environment;
  /** For the file of a script with a `#!` line. */
  folder: string;
  stopsOnError: boolean;
  print(text: string): void;
  stop?: AbortSignal;
}

async function toCommandLine(
  script: string,
  { folder, stopsOnError }: ScriptOptions,
): Promise<string[]> {
  const interpreter = /^#!(.*)/.exec(script)?.[1]?.trim();
  const flags = stopsOnError && SHELL.test(interpreter ?? 'sh') ? ['-e'] : [];
  if (!interpreter) return ['sh', ...flags, '-c', script];
  const file = join(folder, 'script');
  await writeFile(file, `${script}\n`);
  // After "-" or "--", a shell would take a flag for its script.
  const words = interpreter.split(/\s+/);
  const end = /^--?$/.test(words.at(-1) ?? '') ? words.splice(-1) : [];
  return [...words, ...flags, ...end, file];
}

/** Runs a script, and ends what it left running, so that nothing edits files afterwards. */
export async function runScript(
  script: string,
  options: ScriptOptions,
): Promise<Outcome> {
  const { cwd, env, print, stop } = options;
  const [program = '', ...args] = await toCommandLine(
    script.replaceAll('\r\n', '\n'),
    options,
  );
  const child = spawn(program, args, {
    cwd,
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const output = new OutputExcerpt();
  const record = (text: string) => {
    print(text);
    output.add(text);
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
  await once(child, 'exit').catch((error: Error) => {
    throw new StepError(
      `Can't start ${program}: ${error.message}. Use an interpreter that the environment's image has.`,
    );
  });
  process.off('exit', killGroup);
  killGroup();
  // A daemon that left the group can keep the pipes open.
  await Promise.race([closed, setTimeout(2000)]);
  return {
    exitCode: getExitCode(child),
    output: output.toString(),
  };
}
