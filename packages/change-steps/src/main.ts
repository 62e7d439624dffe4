import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { Environment } from './environment';
import { openPullRequest } from './pullRequest/openPullRequest';
import { StepError } from './StepError';
import { change } from './steps/change';
import { checkout } from './steps/checkout';
import { inspect } from './steps/inspect';
import { meter } from './steps/meter';
import { propose } from './steps/propose';
import { readToken } from './steps/readToken';
import { sandbox } from './steps/sandbox';
import { trustCertificates } from './trustCertificates';
import { shorten } from './shorten';

/** It can return an exit code. */
type Step = (
  environment: Environment,
  args: string[],
) => Promise<number | void>;

const STEPS = new Map<string, Step>([
  ['inspect', inspect],
  ['read-token', readToken],
  ['checkout', checkout],
  ['change', change],
  ['sandbox', sandbox],
  ['propose', propose],
  ['pull-request', openPullRequest],
  ['meter', meter],
]);

async function main(): Promise<number | void> {
  const step = STEPS.get(process.argv[2] ?? '');
  if (!step) {
    throw new StepError(`Usage: main.js <${[...STEPS.keys()].join('|')}>`);
  }
  // Custom pipelines that use the meter have no work folder.
  const trusted = trustCertificates({ WORK_DIR: tmpdir(), ...process.env });
  return step({ ...process.env, ...trusted }, process.argv.slice(3));
}

function fail(error: unknown, exitCode = 1): never {
  const message = error instanceof Error ? error.message : String(error);
  console.error(error instanceof StepError ? message : error);
  try {
    // Argo copies this file to the step's message, where people look first.
    const file = process.env.TERMINATION_LOG;
    if (file) writeFileSync(file, shorten(message, 1000));
  } catch {
    // The log also has the message.
  }
  process.exit(exitCode);
}

// Node is process 1 of the container. Without a handler it would ignore SIGTERM.
process.once('SIGTERM', () => fail('The step was stopped.', 143));
main().then(exitCode => process.exit(exitCode ?? 0), fail);
