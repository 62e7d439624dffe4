import { join } from 'node:path';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { Person } from '../../Person';
import { readCodeBlocks } from '../../readCodeBlocks';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { ROOT } from './support/portalAccount';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS } from './support/portalSettings';
import { until } from './support/until';

const PORT = 25_196;
const WAIT_MS = 120_000;
const PAUSES = {
  entrypoint: 'main',
  templates: [
    { name: 'main', steps: [[{ name: 'approve', template: 'approve' }]] },
    { name: 'approve', suspend: {} },
  ],
};
const anArgoObject = (kind: string, name: string, spec: object) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind,
  metadata: { name },
  spec,
});

const team = new ArgoNamespace(`read-only-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
const [WRITABLE, READ_ONLY] = readCodeBlocks(
  'how-to/connect-a-namespace.md',
  'yaml',
).flatMap(block => parse(block).agentWorkloads?.connectedNamespaces ?? []);
let portal: PortalProcess;
/** She is in the group that owns the namespace. */
let petra: Person;

async function restartWith(
  connection: object,
  namespace = team.name,
): Promise<void> {
  await portal?.stop();
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    connectedNamespaces: [{ ...connection, namespace }],
  });
  petra = await Person.signIn(portal.url, 'petra');
}

function untilRun(
  name: string,
  isExpected: (run: WorkloadSummary) => unknown,
): Promise<WorkloadSummary> {
  return until(
    `${name} is shown as expected`,
    async () =>
      (await petra.client.listWorkloads(place)).items.find(
        run => run.name.startsWith(name) && isExpected(run),
      ),
    WAIT_MS,
  );
}

async function readSetup(): Promise<string> {
  return (await petra.ask('/agent-workloads/setup')).text();
}

beforeAll(async () => {
  await team.create();
  const binding = join(ROOT, 'install/connected-read-only.yaml');
  await team.kubectl(['apply', '-f', binding]);
  await restartWith(READ_ONLY);
});

afterAll(async () => {
  try {
    await portal?.stop();
  } finally {
    await team.remove();
  }
});

it('shows a failure with its log and a pause, and notifies, with nothing but the read-only role', async () => {
  const container = {
    image: 'agent-workloads/busybox:1',
    command: ['sh', '-c', 'echo "The disk is full"; exit 1'],
  };
  await team.add(
    anArgoObject('Workflow', 'pauses', PAUSES),
    anArgoObject('CronWorkflow', 'backup', {
      schedules: ['0 0 1 1 *'],
      workflowSpec: {
        entrypoint: 'main',
        templates: [{ name: 'main', container }],
      },
    }),
  );
  await team.argo('submit', '--from=cronwf/backup', '--name=fails');
  const paused = await untilRun('pauses', ({ wait }) => wait);
  expect(paused).toMatchObject({ gates: [], wait: { state: 'Paused' } });

  const { name } = await untilRun('fails', ({ state }) => state === 'Failed');
  const attempt = `/agent-workloads/workloads/${CLUSTER}/${team.name}/${name}/attempts/1`;
  const log = await petra.ask(`${attempt}/nodes/fails/log`);
  expect(await log.text()).toContain('The disk is full');
  await until(
    'Petra is notified',
    async () => {
      const response = await petra.ask(`/notifications?search=${team.name}`);
      return (await response.text()).includes('backup');
    },
    WAIT_MS,
  );
  const setup = await readSetup();
  expect(setup).toContain(`${team.name} is connected read-only`);
  expect(setup).not.toContain(`${team.name}: `);
  expect(portal.log).not.toMatch(/forbidden|isn't allowed/i);
});

it('keeps a pause that was resumed before the connection became writable', async () => {
  const container = {
    image: 'agent-workloads/busybox:1',
    command: ['sleep', '900'],
  };
  await team.add(
    anArgoObject('Workflow', 'resumed', {
      entrypoint: 'main',
      templates: [
        {
          name: 'main',
          steps: [
            [{ name: 'pause', template: 'pause' }],
            [{ name: 'work', template: 'work' }],
          ],
        },
        { name: 'pause', suspend: {} },
        { name: 'work', container },
      ],
    }),
    anArgoObject('WorkflowTemplate', 'release', PAUSES),
  );
  await untilRun('resumed', ({ wait, state }) => wait && state !== 'Pending');
  await team.argo('resume', 'resumed');
  const { name } = await untilRun('resumed', ({ wait }) => !wait);
  const run = { ...place, name };
  await until(
    'the step after the pause runs',
    async () =>
      (await petra.client.getAttempt(run, 1)).nodes.some(
        ({ type, phase }) => type === 'Pod' && phase === 'Running',
      ),
    WAIT_MS,
  );

  await team.connect();
  await restartWith({
    ...WRITABLE,
    templates: [{ name: 'release', launchers: LAUNCHERS }],
  });
  await untilRun('pauses', ({ state }) => state === 'Suspended');
  await team.argo('terminate', 'resumed');
  await until(
    'the end of the run is recorded',
    async () => (await petra.client.getWorkload(run)).phase === 'Failed',
    WAIT_MS,
  );
  expect((await petra.client.getWorkload(run)).gateHistory).toEqual([]);
});

it('approves nothing when it becomes read-only again, and names what is left', async () => {
  const rita = await Person.signIn(portal.url, 'rita');
  await rita.client.launch(
    {
      ...place,
      name: 'launched',
      objective: 'Go',
      pipeline: { name: 'release' },
    },
    { idempotencyKey: `${team.name}-launched` },
  );
  await untilRun('launched', ({ state }) => state === 'Suspended');

  await restartWith(READ_ONLY);
  expect(await readSetup()).toContain('The backend still has write access');
  const role = 'rolebinding/agent-workloads-portal-connected';
  await team.kubectl(['delete', role]);
  for (const name of ['pauses', 'launched'])
    await untilRun(name, ({ message }) => message?.includes('read-only'));
  expect(await readSetup()).toMatch(/approve or stop launched, pauses-/);

  const workflows = (await team.argo('list', '--running', '-o', 'name')).split(
    '\n',
  );
  expect(workflows).toHaveLength(2);
  await team.argo('resume', ...workflows);
  for (const name of ['pauses', 'launched'])
    await untilRun(name, ({ state }) => state === 'Completed');
  expect(await readSetup()).toContain('can no longer remove its finalizer');
  await team.kubectl([
    'patch',
    'workflow',
    workflows.find(name => name !== 'pauses') ?? '',
    '--type=merge',
    '--patch={"metadata":{"finalizers":null}}',
  ]);
  await until(
    'Setup has nothing left to say',
    async () => !(await readSetup()).includes(`${team.name}: `),
    WAIT_MS,
  );
});

it('connects read-only by a pattern, and names write access there', async () => {
  const roles = ['-f', join(ROOT, 'install/connected-patterns.yaml')];
  await team.kubectl(['apply', ...roles]);
  onTestFinished(async () => {
    await team.kubectl(['delete', ...roles]);
  });
  await restartWith(READ_ONLY, 'read-only-*');
  await team.kubectl([
    'label',
    'namespace',
    team.name,
    'agent-workloads.io/connected=true',
  ]);
  await team.add(anArgoObject('Workflow', 'matched', PAUSES));
  const paused = await untilRun('matched', ({ wait }) => wait);
  expect(paused).toMatchObject({
    gates: [],
    wait: { state: 'Paused' },
    connection: { readOnly: true },
  });
  expect(await readSetup()).not.toContain(`${team.name}: `);

  await team.connect();
  expect(await readSetup()).toContain(
    `${team.name}: The backend still has write access`,
  );
  await team.argo('resume', 'matched');
  await untilRun('matched', ({ state }) => state === 'Completed');
});
