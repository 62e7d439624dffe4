import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';

const MAIN = join(__dirname, '../../dist/main.js');

export interface StepInput {
  repository: string;
  baseCommit: string;
  patch: Buffer;
  env: Record<string, string>;
  component?: string;
  request?: object;
  /** Replaces parameters of the approved action. */
  approved?: object;
  kind?: string;
  killAfterMs?: number;
}

export interface StepResult {
  ok?: boolean;
  message?: string;
  url?: string;
}

function writeInput(folder: string, input: StepInput): void {
  const { repository, baseCommit, patch, component = 'shop' } = input;
  const request = {
    jobId: 'w-1',
    series: 'series-1',
    objective: 'Upgrade the shop',
    target: { entityRef: `component:default/${component}`, repository },
    ...input.request,
  };
  const sha256 = createHash('sha256').update(patch).digest('hex');
  const parameters = {
    title: 'Upgrade the shop',
    description: 'The old version is unsupported.',
    repository,
    baseBranch: 'trunk',
    baseCommit,
    patchSha256: sha256,
    ...input.approved,
  };
  const { kind = 'open-pull-request' } = input;
  const actions = [
    { id: 'pull-request', kind, parameters, evidence: { sha256 } },
  ];
  const approved = { by: ['user:default/adam'], actions };
  fs.mkdirSync(join(folder, 'in'));
  fs.writeFileSync(join(folder, 'in/request.json'), JSON.stringify(request));
  fs.writeFileSync(join(folder, 'change.diff'), patch);
  if (patch.length === 0) return;
  fs.writeFileSync(join(folder, 'in/approved.json'), JSON.stringify(approved));
}

/** Runs the step as a new pod would, and returns its action's result. Every run must keep the token to itself. */
export async function runPullRequestStep(
  input: StepInput,
): Promise<StepResult> {
  const folder = fs.mkdtempSync(join(tmpdir(), 'pull-request-'));
  writeInput(folder, input);
  const step = spawn(process.execPath, [MAIN, 'pull-request'], {
    // A process group, so that Git dies with the step, as in a pod.
    detached: true,
    env: {
      PATH: process.env.PATH,
      AGENT_DIR: folder,
      WORK_DIR: folder,
      DIFF_FILE: join(folder, 'change.diff'),
      ALLOWED_REPOSITORIES: input.repository,
      ...input.env,
    },
  });
  if (input.killAfterMs !== undefined) {
    const kill = () => step.pid && process.kill(-step.pid, 'SIGKILL');
    const timer = setTimeout(kill, input.killAfterMs);
    step.once('exit', () => clearTimeout(timer));
  }
  try {
    const [[code, signal], ...logs] = await Promise.all([
      once(step, 'exit'),
      text(step.stdout),
      text(step.stderr),
    ]);
    if (signal) return {};
    const file = fs.readFileSync(join(folder, 'out/result.json'), 'utf8');
    const [result = {}]: StepResult[] = JSON.parse(file).done;
    expect(code).toBe(result.ok === false ? 1 : 0);
    expect([...logs, file].join()).not.toContain(input.env.GIT_TOKEN);
    return result;
  } finally {
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
