/**
 * Kills the portal with `kill -9` at random moments while people launch and decide. Counts what was lost or done twice.
 * With --templates, programs ask for templates, and the portal runs them.
 *   npx tsx e2e/killPortal.ts [--runs 300] [--seed N] [--templates]
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import {
  ApiError,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import { localEnv } from '../scripts/lib/localEnv';
import {
  claimPlace,
  embeddedEnv,
  runPortal,
  startProduct,
} from '../scripts/lib/product';
import { inRoot, readSettings } from '../scripts/lib/settings';
import { onStopSignals } from '../scripts/lib/signals';
import { Supervisor } from '../scripts/lib/Supervisor';
import { prepare } from '../scripts/lib/toolchain';
import { EmbeddedApi } from './browser/EmbeddedApi';
import { hasEnded, Person, refOf } from './Person';

const BASE = 24_100;
const AT_ONCE = 10;
const PATIENCE_MS = 15 * 60_000;
const PIPELINE = 'gate-only';

const settings = readSettings({
  AGENT_WORKLOADS_DATA_DIR: inRoot('.agent-workloads-kills'),
  AGENT_WORKLOADS_PORT_BASE: String(BASE),
  AGENT_WORKLOADS_PORTAL_PORT: String(BASE + 8),
});
const portal = `http://127.0.0.1:${settings.portalPort}`;
const people: Record<string, Person> = {};

/** A pipeline with a gate and no pods, so that the test spends its time on decisions. */
const TEMPLATE = {
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'WorkflowTemplate',
  metadata: {
    name: PIPELINE,
    labels: { 'agent-workloads.io/pipeline': 'true' },
  },
  spec: {
    entrypoint: 'gate',
    arguments: { parameters: [{ name: 'job_id' }, { name: 'objective' }] },
    templates: [{ name: 'gate', suspend: {} }],
  },
};

/** With the same seed, kills and decisions come in the same order. */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 1_664_525 + 1_013_904_223) % 4_294_967_296;
    return state / 4_294_967_296;
  };
}

/** Repeats a request with the same key, as a browser does, until the portal answers. */
async function insist<T>(
  user: string,
  ask: (person: Person) => Promise<T>,
): Promise<T> {
  const giveUpAt = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      people[user] ??= await Person.signIn(portal, user);
      return await ask(people[user]);
    } catch (error) {
      const status = error instanceof ApiError ? error.status : 0;
      if (status === 401) delete people[user];
      // Until a plugin has started, Backstage answers 404 for it.
      const isRefused = ![0, 401, 404, 429].includes(status) && status < 500;
      if (isRefused || Date.now() > giveUpAt) throw error;
    }
    await sleep(200);
  }
}

/** Waits until a workload is as wanted, also while no portal runs. */
async function until(
  name: string,
  isSo: (workload: WorkloadDetail) => boolean,
): Promise<WorkloadDetail> {
  const giveUpAt = Date.now() + PATIENCE_MS;
  for (;;) {
    const workload = await insist('adam', adam =>
      adam.client.getWorkload(refOf(name)),
    );
    if (isSo(workload)) return workload;
    if (Date.now() > giveUpAt)
      throw new Error(`${name} does not go on: ${JSON.stringify(workload)}`);
    await sleep(300);
  }
}

/** Launches one run, decides, and compares the result with the portal's answers. Returns the problems. */
async function play(
  number: number,
  decision: 'approve' | 'reject',
): Promise<string | undefined> {
  const { name } = await insist('rita', rita =>
    rita.client.launch(
      {
        cluster: 'embedded',
        namespace: settings.namespace,
        objective: `Run ${number}`,
        pipeline: { name: PIPELINE },
        approval: { mode: 'Manual' },
      },
      { idempotencyKey: `launch-${number}` },
    ),
  );
  const { gateHistory } = await until(name, run => run.gateHistory.length > 0);
  const [gate] = gateHistory;
  if (!gate) throw new Error(`${name} has no gate`);
  const { nodeId, evidenceDigest } = gate;
  const body = { decision, comment: 'why', evidenceDigest };
  await insist('adam', adam =>
    adam.client.decide(refOf(name), nodeId, body, {
      idempotencyKey: `decide-${number}`,
    }),
  );
  const ended = await until(name, hasEnded);
  const [after] = ended.gateHistory;
  const wanted = decision === 'approve' ? 'Approved' : 'Rejected';
  const decisions = after?.decisions.length;
  const attempts = ended.attempts.length;
  const problems = [
    ...(after?.state === wanted
      ? []
      : [`${decision} was answered, ${after?.state} is`]),
    ...(decisions === 1 ? [] : [`${decisions} decisions`]),
    ...(attempts === 1 ? [] : [`${attempts} attempts`]),
  ];
  return problems.length > 0 ? `${name}: ${problems.join(', ')}` : undefined;
}

/** Asks for two templates, approves, and continues after each kill. Then counts their tasks. Returns the problems. */
async function playTemplates(number: number): Promise<string | undefined> {
  const actions = ['a', 'b'].map(id => ({
    id,
    title: id,
    use: 'scaffolder:execute-template',
    parameters: {
      templateRef: 'template:default/database',
      values: { name: `run-${number}-${id}` },
    },
  }));
  const { id } = await insist('rita', rita =>
    rita.client.requestApproval(
      { title: `Run ${number}`, actions },
      { idempotencyKey: `ask-${number}` },
    ),
  );
  const { gateHistory } = await until(id, run => run.gateHistory.length > 0);
  const { nodeId = '', evidenceDigest = '' } = gateHistory[0] ?? {};
  const body = { decision: 'approve', evidenceDigest } as const;
  await insist('adam', adam =>
    adam.client.decide(refOf(id), nodeId, body, {
      idempotencyKey: `decide-${number}`,
    }),
  );
  while (!hasEnded(await until(id, run => hasEnded(run) || !!run.blocked)))
    await insist('adam', async adam => {
      // The run may have ended since.
      await adam.client.continueActions(refOf(id), nodeId).catch(error => {
        if (error.status !== 409) throw error;
      });
      await sleep(300);
    });
  const approval = await insist('rita', rita => rita.client.getApproval(id));
  const started = await insist('adam', async adam => {
    const { tasks } = await (await adam.ask('/scaffolder/v2/tasks')).json();
    return JSON.stringify(
      tasks.map(({ spec }: { spec: object }) => Object(spec).parameters),
    );
  });
  const seen = approval.actions.map(action => {
    const tasks = started.split(`"run-${number}-${action.id}"`).length - 1;
    return `${action.result?.state} with ${tasks} tasks`;
  });
  console.log(`${id}: ${seen.join(', ')}`);
  const isRight = (text: string) =>
    /^(done with 1|perhapsDone with [01]) /.test(text);
  return seen.length === 2 && seen.every(isRight)
    ? undefined
    : `${id}: ${seen}`;
}

async function main() {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '300' },
      templates: { type: 'boolean', default: false },
      seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    },
  });
  const runs = Number(values.runs);
  const random = randomFrom(Number(values.seed));
  const abort = new AbortController();
  const { signal } = abort;
  onStopSignals(
    name => abort.abort(new Error(`stopped by ${name}`)),
    () => process.exit(130),
  );
  const tools = await prepare(settings, signal);
  await claimPlace(settings);
  const start = { tools, settings, example: false, signal };
  const product = await startProduct({ ...start, onDeath: () => {} });
  const approvals = readFileSync(inRoot('examples/approvals/pipeline.yaml'));
  await new EmbeddedApi(settings.kubeconfig).create(
    `/apis/argoproj.io/v1alpha1/namespaces/${settings.namespace}/workflowtemplates`,
    values.templates ? parse(approvals.toString()) : TEMPLATE,
  );
  if (values.templates)
    await insist('rita', rita => rita.untilTemplate('database'));

  const failures: string[] = [];
  let begun = 0;
  let ended = 0;
  const play1 = async () => {
    while (begun < runs && !signal.aborted) {
      begun += 1;
      const number = begun;
      const decision = random() < 0.5 ? 'approve' : 'reject';
      const played = values.templates
        ? playTemplates(number)
        : play(number, decision);
      const failure = await played.catch((error: Error) => error.message);
      if (failure) failures.push(failure);
      ended += 1;
    }
  };
  const everybody = Promise.all(Array.from({ length: AT_ONCE }, play1));

  let kills = 0;
  try {
    while (ended < runs && !signal.aborted) {
      // After a kill, the next portal leads when the old Lease has expired. This takes up to 15 s.
      await sleep(5_000 + random() * 25_000);
      const record = join(settings.pidsDir, 'portal.json');
      process.kill(-JSON.parse(readFileSync(record, 'utf8')).pid, 'SIGKILL');
      kills += 1;
      await runPortal(new Supervisor(settings, () => {}), {
        tools,
        settings,
        env: localEnv(tools.env),
        laterEnv: embeddedEnv(settings, product.cluster),
        configs: [inRoot('app-config.yaml')],
        signal,
      });
      console.log(`${ended} of ${runs} runs, ${kills} kills`);
    }
    await everybody;
  } finally {
    await product.stop();
  }
  failures.forEach(failure => console.error(failure));
  console.log(
    `${ended} runs, ${kills} kills, seed ${values.seed}: ${failures.length} with a decision that was lost or done twice`,
  );
  process.exitCode = failures.length > 0 ? 1 : 0;
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
