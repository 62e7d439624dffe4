import { execFile, spawn } from 'node:child_process';
import fs from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import type { Environment } from '../../packages/change-steps/src/environment';
import type { Options } from './readOptions';
import type { ScratchRepository } from './ScratchRepository';

const MAIN = join(__dirname, '../../packages/change-steps/dist/main.js');

export interface TestContext {
  options: Options;
  scratch: ScratchRepository;
  folder: string;
  signal: AbortSignal;
}

/** Runs the pipeline's steps as one workload, approves what they propose, and returns the pull request's URL. */
export async function runSteps(
  { options, scratch, folder, signal }: TestContext,
  command: string,
): Promise<string> {
  const root = fs.mkdtempSync(join(folder, 'run-'));
  const write = (name: string, value: object) =>
    fs.writeFileSync(join(root, 'in', name), JSON.stringify(value));
  const read = (name: string) =>
    JSON.parse(fs.readFileSync(join(root, 'out', name), 'utf8'));
  const shared = {
    PATH: process.env.PATH,
    AGENT_DIR: root,
    WORK_DIR: join(root, 'out'),
    DIFF_FILE: join(root, 'out/evidence/change.diff'),
    SANDBOX_SOCKET: join(root, 'out/sandbox.sock'),
    BRANCH_PREFIX: scratch.prefix,
  };
  const runStep = async (name: string, variables: Environment = {}) => {
    signal.throwIfAborted();
    const env = { ...variables, ...shared };
    // It isn't aborted, because its push could then arrive after the cleanup.
    await promisify(execFile)(process.execPath, [MAIN, name], { env }).catch(
      ({ stderr }) => {
        signal.throwIfAborted();
        throw new Error(`The step ${name} failed: ${stderr}`);
      },
    );
  };

  fs.mkdirSync(join(root, 'in'));
  write('request.json', {
    objective:
      'test: try Agent Workloads\n\nThe test closes or merges this pull request by itself.',
    jobId: basename(root),
    batch: scratch.id,
    parameters: { command },
    target: {
      entityRef: `component:default/${scratch.id}`,
      repository: options.repository,
      treePath: scratch.baseBranch,
    },
  });
  await runStep('inspect', options.environment);
  await runStep('checkout', options.environment);
  const sandbox = spawn(process.execPath, [MAIN, 'sandbox'], {
    env: shared,
    stdio: 'ignore',
  });
  await runStep('change').finally(() => sandbox.kill());
  await runStep('propose');
  const { actions } = read('proposal.json');
  for (const warning of actions[0].evidence.warnings ?? [])
    console.log(`Warning at the gate: ${warning}`);
  write('approved.json', { by: ['user:default/test'], actions });
  await runStep('pull-request', options.environment);
  const [{ message, url }] = read('result.json').done;
  console.log(`${message}: ${url}`);
  return url;
}
