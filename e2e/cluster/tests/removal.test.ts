import { afterAll, beforeAll, expect, it } from 'vitest';
import { credentialsOf } from './support/faults/FaultEnvironment';
import { gateWorkload } from './support/gatePipeline';
import { KubeApi } from './support/KubeApi';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import {
  removeEnvironment,
  scaffoldEnvironment,
} from './support/scaffoldedEnvironment';
import { shellPipeline, shellStep } from './support/shellPipeline';
import { teamValues } from './support/teamValues';
import { until } from './support/until';
import { type Live, removeWorkloads, workloadsPath } from './support/workloads';

const PORT = 25_175;
const namespace = `scaffolded-removal-${Date.now().toString(36)}`;
const PAY =
  'trap "echo interrupted; exit 1" TERM; for i in $(seq 900); do echo paid $i; sleep 1; done';
const PIPELINE = shellPipeline(
  'pay',
  [
    { name: 'main', steps: [[{ name: 'pay', template: 'pay' }]] },
    shellStep('pay', PAY),
    shellStep('clean-up', 'echo cleaned'),
  ],
  { onExit: 'clean-up' },
);

const admin = KubeApi.asAdmin();
let portal: PortalProcess;
let petra: PortalApi;

beforeAll(async () => {
  const { agentImage, s3Endpoint, serviceNamespaces } = teamValues();
  const secrets = { s3: 'config:s3' };
  const values = { agentImage, s3Endpoint, serviceNamespaces, secrets };
  portal = await PortalProcess.start(admin, PORT, {
    provisioning: {
      namespaces: ['scaffolded-*'],
      secrets: { s3: await credentialsOf(admin, 's3') },
      sharedServices: [{ cluster: CLUSTER, values }],
    },
  });
  petra = await PortalApi.signIn(portal.url, USERS.petra);
  // The bucket is outside the namespace, so it outlives the removal.
  const task = await scaffoldEnvironment(portal.url, namespace, {
    pipeline: 'none',
    s3: 'shared',
    postgres: 'none',
    browserless: 'none',
    litellm: 'none',
  });
  if (task.status !== 'completed') throw new Error(task.log.join('\n'));
  await admin.post(
    `/apis/argoproj.io/v1alpha1/namespaces/${namespace}/workflowtemplates`,
    PIPELINE,
  );
}, 420_000);

afterAll(async () => {
  await portal?.stop();
  await admin.delete(`/api/v1/namespaces/${namespace}`);
});

/** The attempt of a run, with the step of a template and its log. */
async function read(name: string, template: string) {
  const { body: attempt } = await petra.workload(
    namespace,
    name,
    '/attempts/1',
  );
  const step: Live = attempt.nodes?.find(
    ({ templateName }: Live) => templateName === template,
  );
  const { status, bytes } = await petra.download(
    `/workloads/${CLUSTER}/${namespace}/${name}/attempts/1/nodes/${step?.id}/log`,
  );
  return { attempt, step, log: status === 200 ? bytes.toString() : '' };
}

async function startPaying(name: string): Promise<void> {
  const workload: Live = gateWorkload(name);
  workload.spec.orchestration.workflowTemplateRef.name = 'pay';
  await admin.post(workloadsPath(namespace), workload);
  await until(
    `${name} is paying`,
    async () => (await read(name, 'pay')).log.includes('paid 2'),
    120_000,
  );
}

it('keeps the log of a running step when kubectl deletes its run, and runs no exit handler', async () => {
  await startPaying('deleted');
  expect((await read('deleted', 'pay')).attempt.dataLoss).toBeUndefined();
  await removeWorkloads(admin, [{ namespace, name: 'deleted' }]);
  const { attempt, step, log } = await until('it is in History', async () => {
    const found = await read('deleted', 'pay');
    return found.attempt.archived && found;
  });
  expect(attempt.standing).toBe('Stopped');
  expect(step.stopped).toBe(true);
  expect(log).toContain('paid 1\npaid 2\n');
  expect((await read('deleted', 'clean-up')).log).toBe('');
});

it('stops a run when its environment is removed, and keeps the logs of its step and exit handler', async () => {
  await startPaying('removed');
  const task = await removeEnvironment(portal.url, namespace);
  expect(task.status, task.log.join('\n')).toBe('completed');
  const { attempt, step, log } = await read('removed', 'pay');
  expect(attempt).toMatchObject({
    archived: true,
    standing: 'Stopped',
    message: expect.stringContaining('removed the environment during the run'),
  });
  expect(step.stopped).toBe(true);
  expect(log).toContain('paid 1\npaid 2\n');
  expect((await read('removed', 'clean-up')).log).toContain('cleaned');
});
