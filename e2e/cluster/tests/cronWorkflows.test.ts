import { join } from 'node:path';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { Person } from '../../Person';
import { readCodeBlocks } from '../../readCodeBlocks';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { ROOT } from './support/portalAccount';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { until } from './support/until';
import type { Live } from './support/workloads';

const PORT = 25_186;
const WAIT_MS = 120_000;
const ROLE = 'agent-workloads-portal-connected';
/** Needs no pod. A step with a duration is no gate. */
const waits = (duration: string) => ({
  entrypoint: 'main',
  templates: [
    { name: 'main', steps: [[{ name: 'wait', template: 'wait' }]] },
    { name: 'wait', suspend: { duration } },
  ],
});
const anArgoObject = (kind: string, name: string, spec: object) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind,
  metadata: { name },
  spec,
});
const aMinutely = (
  name: string,
  workflowSpec: object,
  concurrencyPolicy = 'Allow',
) =>
  anArgoObject('CronWorkflow', name, {
    schedules: ['* * * * *'],
    concurrencyPolicy,
    workflowSpec,
  });

const team = new ArgoNamespace(`cron-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
/** She is in the group that owns the namespace. */
let petra: Person;

const applyCurrentRole = () =>
  team.kubectl([
    'replace',
    '-f',
    join(ROOT, 'install/base/portal-connected.yaml'),
  ]);

function untilRun(
  workflow: string,
  isExpected: (run: WorkloadSummary) => unknown,
): Promise<WorkloadSummary> {
  return until(
    `${workflow} is shown as expected`,
    async () =>
      (await petra.client.listWorkloads({ ...place, limit: 100 })).items.find(
        run => run.external?.workflowName === workflow && isExpected(run),
      ),
    WAIT_MS,
  );
}

beforeAll(async () => {
  await team.create();
  await team.connect();
  const role = JSON.parse(
    await team.kubectl(['get', 'clusterrole', ROLE, '--output=json']),
  );
  const rules = role.rules.filter(
    ({ resources }: Live) => !resources.includes('cronworkflows'),
  );
  await team.kubectl(['replace', '-f', '-'], { ...role, rules });
  const [settings = ''] = readCodeBlocks(
    'how-to/connect-a-namespace.md',
    'yaml',
  );
  const [connection] = parse(settings).agentWorkloads.connectedNamespaces;
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    connectedNamespaces: [
      { ...connection, namespace: team.name, templates: [] },
    ],
  });
  petra = await Person.signIn(portal.url, 'petra');
  await team.add(
    anArgoObject('WorkflowTemplate', 'export', waits('1s')),
    aMinutely('forbids', waits('1h'), 'Forbid'),
    aMinutely('replaces', waits('1h'), 'Replace'),
    aMinutely('never-valid', { workflowTemplateRef: { name: 'renamed' } }),
    aMinutely('typo', { ...waits('1s'), entrypoint: 'typo' }),
    aMinutely('invalid-later', { workflowTemplateRef: { name: 'export' } }),
  );
});

afterAll(async () => {
  try {
    await applyCurrentRole();
    await portal?.stop();
  } finally {
    await team.remove();
  }
});

// No run is recorded before the role is current.
it('says what an older role lacks, and lists the CronWorkflows once it is applied', async () => {
  const { items, incomplete } = await petra.client.listCronWorkflows(place);
  expect([items, incomplete?.length]).toEqual([[], 1]);
  const setup = await petra.ask('/agent-workloads/setup');
  expect(await setup.text()).toContain(
    'They lack list cronworkflows.argoproj.io, watch cronworkflows.argoproj.io',
  );

  await applyCurrentRole();
  await until(
    'they are listed',
    async () => (await petra.client.listCronWorkflows(place)).total === 5,
    WAIT_MS,
  );
});

it('shows a queued run with the holder of its lock, and a paused run', async () => {
  const spec = {
    ...waits('1h'),
    synchronization: { mutexes: [{ name: 'deploy' }] },
  };
  await team.add(anArgoObject('Workflow', 'first', spec));
  const holder = await untilRun('first', ({ startedAt }) => startedAt);
  await team.add(anArgoObject('Workflow', 'second', spec));
  const queued = await untilRun('second', ({ wait }) => wait);
  expect(queued.wait).toMatchObject({
    state: 'Queued',
    holders: [{ workflowName: 'first', name: holder.name }],
  });
  await team.argo('suspend', 'first');
  await untilRun('first', ({ wait }) => wait?.state === 'Paused');
  await team.argo('resume', 'first');
  await untilRun('second', ({ wait, state }) => !wait && state === 'Running');
});

it('tells the owner of each CronWorkflow that has stopped working', async () => {
  const patch = JSON.stringify({ spec: { entrypoint: 'typo' } });
  await team.kubectl([
    'patch',
    'workflowtemplate',
    'export',
    '--type=merge',
    `--patch=${patch}`,
  ]);
  const expected: Record<string, [state: string, text: string]> = {
    forbids: ['Overdue', 'skipped at least two scheduled times'],
    replaces: ['Failing', 'Two runs in a row were'],
    'never-valid': [
      'Can’t start',
      "The WorkflowTemplate renamed doesn't exist",
    ],
    typo: ['Overdue', 'Argo has ignored its first scheduled time'],
    'invalid-later': ['Can’t start', "Open it for Argo's error"],
  };
  const received = await until(
    'Petra is notified',
    async () => {
      const response = await petra.ask(`/notifications?search=${team.name}`);
      const { notifications }: Live = await response.json();
      return notifications.length >= 5 && notifications;
    },
    280_000,
  );
  expect(
    Object.fromEntries(
      received.map(({ payload }: Live) => [payload.title, payload.description]),
    ),
  ).toEqual(
    Object.fromEntries(
      Object.entries(expected).map(([name, [state, text]]) => [
        `${state}: ${name} in ${team.name}`,
        expect.stringContaining(text),
      ]),
    ),
  );
  const { problem } = await petra.client.getCronWorkflow({
    ...place,
    name: 'invalid-later',
  });
  expect(problem).toContain('typo');
});
