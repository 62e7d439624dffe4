import { afterAll, beforeAll, expect, it } from 'vitest';
import { gateWorkload } from './support/gatePipeline';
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
  nodesOf,
  removeWorkloads,
  untilPhase,
  untilWorkload,
  workflowsPath,
  workloadsPath,
  type Live,
  type WorkloadRef,
} from './support/workloads';

const PORT = 25_083;
const namespace = 'team-a';
const TEMPLATES = workflowsPath(namespace).replace(
  /workflows$/,
  'workflowtemplates',
);
const ID = Date.now().toString(36);

const PIPELINES = [
  shellPipeline(
    'ignores-sigterm',
    [shellStep('main', IGNORE_SIGTERM), shellStep('clean-up', 'true')],
    { onExit: 'clean-up' },
  ),
  shellPipeline('tolerant', [
    {
      name: 'main',
      steps: [[{ name: 'job', template: 'job', continueOn: { failed: true } }]],
    },
    shellStep('job', 'trap "exit 0" TERM; sleep 900 & wait'),
  ]),
  shellPipeline('exclusive', [shellStep('main', 'sleep 900')], {
    synchronization: { mutexes: [{ name: 'exclusive' }] },
  }),
];

const admin = KubeApi.asAdmin();
const made: WorkloadRef[] = [];
let portal: PortalProcess;
let petra: PortalApi;

beforeAll(async () => {
  for (const pipeline of PIPELINES) await admin.post(TEMPLATES, pipeline);
  portal = await PortalProcess.start(admin, PORT);
  petra = await PortalApi.signIn(portal.url, USERS.petra);
});

afterAll(async () => {
  if (portal?.alive) await removeWorkloads(admin, made);
  await portal?.stop();
  for (const { metadata } of PIPELINES)
    await admin.delete(`${TEMPLATES}/${metadata.name}`);
});

const pathOf = ({ name }: WorkloadRef) =>
  `/workloads/${CLUSTER}/${namespace}/${name}`;

async function apply(pipeline: string): Promise<WorkloadRef> {
  const at = { namespace, name: `${pipeline}-${made.length}-${ID}` };
  const workload: Live = gateWorkload(at.name);
  workload.spec.orchestration.workflowTemplateRef.name = pipeline;
  const { status, body } = await admin.post(workloadsPath(namespace), workload);
  expect({ status, body }).toMatchObject({ status: 201 });
  made.push(at);
  return at;
}

async function countRunningPods({ name }: WorkloadRef): Promise<number> {
  const { body } = await admin.get(
    `/api/v1/namespaces/${namespace}/pods?labelSelector=workflows.argoproj.io/workflow=${name}-1&fieldSelector=status.phase=Running`,
  );
  return body.items.length;
}

async function start(pipeline: string): Promise<WorkloadRef> {
  const at = await apply(pipeline);
  await until(
    'its pod runs',
    async () => (await countRunningPods(at)) === 1,
    120_000,
  );
  return at;
}

async function stop(at: WorkloadRef, strategy: string): Promise<Live> {
  const answer = await petra.post(`${pathOf(at)}/stop`, {
    attempt: 1,
    strategy,
  });
  expect(answer).toMatchObject({ status: 200 });
  return (await untilPhase(admin, at, 'Failed')).status;
}

it('kills a pod that ignores SIGTERM after a Stop, once the exit handler has ended', async () => {
  const at = await start('ignores-sigterm');
  expect(await stop(at, 'Stop')).toMatchObject({ state: 'Stopped' });
  expect(await nodesOf(admin, at)).toContainEqual(
    expect.objectContaining({ templateName: 'clean-up', phase: 'Succeeded' }),
  );

  await until(
    'the pod has ended',
    async () => (await countRunningPods(at)) === 0,
    120_000,
  );
  const { body } = await petra.get(`${pathOf(at)}/attempts/1`);
  expect(body).toMatchObject({ standing: 'Stopped' });
});

it('shows a terminated run as stopped, although Argo tolerates its interrupted step', async () => {
  expect(await stop(await start('tolerant'), 'Terminate')).toMatchObject({
    argoPhase: 'Succeeded',
    state: 'Stopped',
  });
});

it('shows a terminated run as stopped, although Argo reports success while it waits for a lock', async () => {
  await start('exclusive');
  const at = await apply('exclusive');
  await untilWorkload(admin, at, 'waits for the lock', ({ status }) =>
    /lock/i.test(status?.message ?? ''),
  );
  expect(await stop(at, 'Terminate')).toMatchObject({
    argoPhase: 'Succeeded',
    state: 'Stopped',
  });
});
