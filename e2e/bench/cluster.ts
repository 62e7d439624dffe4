/**
 * Measures two replicas of the portal on the real cluster of `npm run cluster:up`, with a pipeline that has only a gate: how
 * fast workloads reach it, beside the same runs without the portal; how long the event loop waits meanwhile; and when the
 * second replica takes over.
 */
import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  ARCHIVE_FINALIZER,
  ARGO_API_VERSION,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  gatePipeline,
  gateWorkload,
  PIPELINE,
} from '../cluster/tests/support/gatePipeline';
import { KubeApi } from '../cluster/tests/support/KubeApi';
import { PortalProcess } from '../cluster/tests/support/portalProcess';
import { until } from '../cluster/tests/support/until';
import {
  workflowsPath,
  workloadsPath,
} from '../cluster/tests/support/workloads';
import { checkLimit } from './checkLimit';
import { reachGate } from './reachGate';

const COUNT = Number(process.env.BENCH_COUNT || 2_000);
const NAMESPACE = 'team-a';
const PORTS = [25_021, 25_022] as const;
const IDLE_MS = 10_000;

interface Delay {
  p95: number;
  max: number;
}

/** Asks a portal for the delay of its event loop since the last question. */
async function delayOf(portal: PortalProcess, file: string): Promise<Delay> {
  const changed = async () =>
    (await stat(file).catch(() => undefined))?.mtimeMs;
  const before = await changed();
  process.kill(portal.pid, 'SIGUSR2');
  await until('the delay is written', async () => (await changed()) !== before);
  return JSON.parse(await readFile(file, 'utf8'));
}

const workflow = (name: string) => ({
  apiVersion: ARGO_API_VERSION,
  kind: 'Workflow',
  metadata: { name },
  spec: {
    workflowTemplateRef: { name: PIPELINE },
    arguments: {
      parameters: ['job_id', 'objective', 'target_urls'].map(parameter => ({
        name: parameter,
        value: name,
      })),
    },
  },
});

const workload = (name: string) => {
  const made = gateWorkload(name) as AgentWorkload;
  const approvers = ['group:default/approvers'];
  return {
    ...made,
    // as the portal launches them
    metadata: { ...made.metadata, finalizers: [ARCHIVE_FINALIZER] },
    spec: { ...made.spec, approval: { mode: 'Manual', approvers } },
  };
};

const isWaiting = ({ status }: AgentWorkload) => status?.phase === 'Suspended';

/** A request that deletes thousands can take too long, so it asks again. */
async function deleteAll(admin: KubeApi, path: string): Promise<void> {
  await until(
    `nothing is left in ${path}`,
    async () => {
      const options = { propagationPolicy: 'Background' };
      await admin.delete(path, options).catch(() => undefined);
      return (await admin.get(`${path}?limit=1`)).body.items.length === 0;
    },
    900_000,
  );
}

async function main(): Promise<void> {
  const admin = KubeApi.asAdmin();
  const workflows = workflowsPath(NAMESPACE);
  const workloads = workloadsPath(NAMESPACE);
  const templates = workflows.replace(/workflows$/, 'workflowtemplates');
  const folder = await mkdtemp(join(tmpdir(), 'bench-'));
  const file = join(folder, 'delay.json');
  process.env.LOOP_DELAY_FILE = file;
  const portals: PortalProcess[] = [];
  const start = async (port: number) => {
    const preload = join(__dirname, 'loopDelay.cjs');
    const portal = await PortalProcess.start(admin, port, { preload });
    portals.push(portal);
    return portal;
  };
  const print = (what: string, ...numbers: number[]) =>
    console.log(
      numbers.reduce((text, one) => text.replace('#', one.toFixed(1)), what),
    );
  try {
    await admin.post(templates, gatePipeline());
    const alone = await reachGate(admin, {
      path: workflows,
      count: COUNT,
      make: workflow,
      isWaiting: ({ status }) => status?.phase === 'Running',
    });
    print('Argo alone: # gates a second', COUNT / alone);
    await deleteAll(admin, workflows);

    const leader = await start(PORTS[0]);
    await delayOf(leader, file);
    await new Promise(resolve => setTimeout(resolve, IDLE_MS));
    const idle = await delayOf(leader, file);
    const seconds = await reachGate(admin, {
      path: workloads,
      count: COUNT,
      make: workload,
      isWaiting,
    });
    const busy = await delayOf(leader, file);
    print('with the portal: # gates a second', COUNT / seconds);
    print('# × Argo alone', alone / seconds);
    checkLimit(seconds / alone, 1 / 0.8, '× the time of Argo alone');
    print('event loop, p95: # ms meanwhile, # ms idle', busy.p95, idle.p95);
    checkLimit(busy.p95, 20, 'ms');

    await start(PORTS[1]);
    await leader.kill();
    const takeover = await reachGate(admin, {
      path: workloads,
      count: 1,
      make: () => workload('after-the-leader'),
      isWaiting,
    });
    print('the second replica takes over after # s', takeover);
    checkLimit(takeover, 20, 's');
  } finally {
    await deleteAll(admin, workloads);
    await admin.delete(`${templates}/${PIPELINE}`);
    await Promise.all(portals.map(portal => portal.stop()));
    await rm(folder, { recursive: true });
  }
}

main().then(
  () => process.exit(),
  error => {
    console.error(error);
    process.exit(1);
  },
);
