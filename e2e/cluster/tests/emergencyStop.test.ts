import { afterAll, beforeAll, expect, it } from 'vitest';
import { gatePipeline, gateWorkload } from './support/gatePipeline';
import { KubeApi } from './support/KubeApi';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import {
  IGNORE_SIGTERM,
  shellPipeline,
  shellStep,
} from './support/shellPipeline';
import { until } from './support/until';
import {
  removeWorkloads,
  untilPhase,
  untilWorkload,
  listWorkflows,
  workflowsPath,
  workloadsPath,
  type Live,
  type WorkloadRef,
} from './support/workloads';

const PORTS = [25_081, 25_082] as const;
const TIMEOUT_MS = 600_000;
const RUNS = 20;
const namespace = 'team-a';
const TEMPLATES = workflowsPath(namespace).replace(
  /workflows$/,
  'workflowtemplates',
);
const ID = Date.now().toString(36);

const STUBBORN = shellPipeline('stubborn', [shellStep('main', IGNORE_SIGTERM)]);

const admin = KubeApi.asAdmin();
const made: WorkloadRef[] = [];
const portals: PortalProcess[] = [];

beforeAll(async () => {
  for (const template of [STUBBORN, gatePipeline()])
    await admin.post(TEMPLATES, template);
  for (const port of PORTS)
    portals.push(await PortalProcess.start(admin, port));
}, TIMEOUT_MS);

afterAll(async () => {
  if (portals.some(({ alive }) => alive)) await removeWorkloads(admin, made);
  await Promise.all(portals.map(portal => portal.stop()));
  for (const name of ['stubborn', 'gates-only'])
    await admin.delete(`${TEMPLATES}/${name}`);
}, TIMEOUT_MS);

async function apply(name: string, pipeline: string): Promise<WorkloadRef> {
  const at = { namespace, name: `${name}-${ID}` };
  const workload: Live = gateWorkload(at.name);
  workload.spec.orchestration.workflowTemplateRef.name = pipeline;
  workload.spec.approval = {
    mode: 'Manual',
    approvers: ['group:default/approvers', 'group:default/platform'],
  };
  const { status, body } = await admin.post(workloadsPath(namespace), workload);
  expect({ status, body }).toMatchObject({ status: 201 });
  made.push(at);
  return at;
}

async function listOwn(path: string): Promise<Live[]> {
  const { body } = await admin.get(path);
  return body.items.filter(
    ({ metadata }: Live) =>
      metadata.name.startsWith('stubborn-') && metadata.name.includes(ID),
  );
}

const listRunningPods = async () =>
  (await listOwn(`/api/v1/namespaces/${namespace}/pods`)).filter(
    ({ status }) => status.phase === 'Running',
  );

it(
  'terminates 20 runs from the replica that does not lead, and drains until their pods are killed',
  async () => {
    const signIn = (port: number, user: string) =>
      PortalApi.signIn(`http://localhost:${port}`, user);
    const [leaderPort, followerPort] = PORTS;
    const petra = await signIn(followerPort, USERS.petra);
    const adam = await signIn(leaderPort, USERS.adam);
    const waiting = await apply('waiting', 'gates-only');
    const [opened] = (await untilPhase(admin, waiting, 'Suspended')).status
      .gates;
    // A replica fetches Backstage's keys for its first request, which can time out while 20 pods start.
    for (const user of [petra, adam])
      expect((await user.workload(namespace, waiting.name)).status).toBe(200);
    const runs: WorkloadRef[] = [];
    for (let i = 0; i < RUNS; i += 1)
      runs.push(await apply(`stubborn-${i}`, 'stubborn'));
    await until(
      'all runs have a Workflow',
      async () => (await listOwn(workflowsPath(namespace))).length === RUNS,
      120_000,
    );
    // The runs whose pods are still pending must end too.
    await until(
      'pods run',
      async () => (await listRunningPods()).length >= 3,
      180_000,
    );

    const began = Date.now();
    const scope = { cluster: CLUSTER, namespace };
    const { status, body: stop } = await petra.post('/emergency-stops', {
      scope,
      reason: 'A test',
    });
    expect({ status, stop }).toMatchObject({
      status: 201,
      stop: { state: 'Draining', notStopped: [] },
    });
    const getStop = async (): Promise<Live> =>
      (await petra.get('/emergency-stops')).body.items.find(
        ({ id }: Live) => id === stop.id,
      );
    let released: Live;
    let applied: WorkloadRef;
    try {
      expect((await adam.decide(waiting, 'approve', 'Fine')).status).toBe(409);
      await until(
        'all runs have their termination request',
        async () =>
          (await listOwn(workflowsPath(namespace))).every(
            ({ spec }) => spec.shutdown === 'Terminate',
          ),
        10_000 - (Date.now() - began),
      );
      console.info(`All termination requests after ${Date.now() - began} ms`);
      applied = await apply('applied', 'stubborn');
      await untilWorkload(
        admin,
        applied,
        'is stopped',
        one => one.status?.state === 'Stopped',
      );
      expect((await listRunningPods()).length).toBeGreaterThan(0);
      expect(await getStop()).toMatchObject({ state: 'Draining' });
      await until(
        'the stop has drained',
        async () => (await getStop()).state === 'Stopped',
        180_000,
      );
      expect(await listRunningPods()).toEqual([]);
      console.info(`Drained after ${Date.now() - began} ms`);
      // The other replica takes over, and knows the stop from the cluster.
      await portals[0]?.stop();
      expect((await petra.decide(waiting, 'approve', 'Fine')).status).toBe(409);
    } finally {
      released = (await petra.post(`/emergency-stops/${stop.id}/release`, {}))
        .body;
    }

    const moved = await untilWorkload(
      admin,
      waiting,
      'has more time',
      one => one.status.gates[0].extension !== undefined,
    );
    const added =
      Date.parse(moved.status.gates[0].extension.deadline) -
      Date.parse(opened.deadline);
    const duration = Date.parse(released.releasedAt) - Date.parse(stop.at);
    expect(added).toBe(Math.floor(duration / 1000) * 1000);
    const ended = await petra.get(
      `/emergency-stops/${stop.id}/workloads?limit=100`,
    );
    expect(ended.body.items.map(({ name }: Live) => name)).toEqual(
      expect.arrayContaining([...runs, applied].map(({ name }) => name)),
    );
    expect(await listWorkflows(admin, applied)).toEqual([]);
    expect((await petra.decide(waiting, 'approve', 'Fine')).status).toBe(201);
  },
  TIMEOUT_MS,
);
