import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, assert, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { Person } from '../../Person';
import { readCodeBlocks } from '../../readCodeBlocks';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { until } from './support/until';
import type { Live } from './support/workloads';

const PORT = 25_185;
const WAIT_MS = 120_000;
const OLD_RUNS = Array.from({ length: 30 }, (_, index) => `old-${index}`);
const FAILS = {
  entrypoint: 'main',
  templates: [
    {
      name: 'main',
      container: {
        image: 'agent-workloads/busybox:1',
        command: ['sh', '-c', 'echo "The disk is full"; exit 1'],
      },
    },
  ],
};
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

const team = new ArgoNamespace(`all-runs-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
/** She is in the group that owns the namespace. */
let petra: Person;
let firstBackup: string;

const submit = (from: string) =>
  team.argo('submit', `--from=${from}`, '--output=name');

async function listRuns(query: object = {}): Promise<WorkloadSummary[]> {
  return (await petra.client.listWorkloads({ ...place, limit: 100, ...query }))
    .items;
}

function untilShown(
  workflow: string,
  state: WorkloadSummary['state'],
): Promise<WorkloadSummary> {
  return until(
    `${workflow} is shown as ${state}`,
    async () =>
      (await listRuns()).find(
        run => run.external?.workflowName === workflow && run.state === state,
      ),
    WAIT_MS,
  );
}

/** Petra's notifications about the namespace. */
async function listNotices(field = 'title'): Promise<string[]> {
  const response = await petra.ask(`/notifications?search=${team.name}`);
  const { notifications }: Live = await response.json();
  return notifications.map(({ payload }: Live) => payload[field]);
}

beforeAll(async () => {
  await team.create();
  await team.add(
    anArgoObject('WorkflowTemplate', 'short-lived', {
      ...FAILS,
      ttlStrategy: { secondsAfterCompletion: 3 },
      podGC: { strategy: 'OnPodCompletion' },
    }),
    anArgoObject('WorkflowTemplate', 'slow', waits('1h')),
    anArgoObject('CronWorkflow', 'backup', {
      schedules: ['* * * * *'],
      failedJobsHistoryLimit: 10,
      workflowSpec: FAILS,
    }),
    anArgoObject('Workflow', 'old-failure', FAILS),
    ...OLD_RUNS.map(name => anArgoObject('Workflow', name, waits('1s'))),
  );
  firstBackup = await submit('cronwf/backup');
  for (const name of [...OLD_RUNS, 'old-failure', firstBackup])
    await team.untilCompleted(name);

  await team.connect();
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
});

afterAll(async () => {
  try {
    await portal?.stop();
  } finally {
    await team.remove();
  }
});

it('shows the finished runs within a minute, and writes nothing to their Workflows', async () => {
  const names = [...OLD_RUNS, 'old-failure', firstBackup];
  const ended = await until(
    'all earlier runs are shown',
    async () => {
      const found = (await listRuns()).filter(
        ({ external, finishedAt }) =>
          finishedAt && names.includes(external?.workflowName ?? ''),
      );
      return found.length >= names.length && found;
    },
    60_000,
  );
  expect(
    ended.map(({ objective, state }) => `${objective} ${state}`).sort(),
  ).toEqual(
    [
      ...OLD_RUNS.map(name => `${name} Completed`),
      'old-failure Failed',
      `${firstBackup} Failed`,
    ].sort(),
  );
  const { metadata } = await team.readWorkflow('old-failure');
  expect(JSON.stringify(metadata)).not.toContain('agent-workloads.io');
});

it("lists a CronWorkflow's runs together", async () => {
  for (const archived of [false, true]) {
    const runs = await listRuns({ cronWorkflow: 'backup', archived });
    expect(runs.map(({ objective }) => objective)).toContain(firstBackup);
    for (const { external, pipeline } of runs)
      expect([external?.cronWorkflow, pipeline.name]).toEqual([
        'backup',
        'backup',
      ]);
  }
});

it('keeps the failure of a run whose Workflow and pod are gone, and says that its log is', async () => {
  const workflow = await submit('workflowtemplate/short-lived');
  await until(
    `Argo has deleted ${workflow}`,
    async () =>
      !(await team.kubectl(['get', 'workflows', '--output=name'])).includes(
        workflow,
      ),
    WAIT_MS,
  );
  const { name, message } = await untilShown(workflow, 'Failed');
  expect(message).toContain('exit code 1');
  const { nodes } = await petra.client.getAttempt({ ...place, name }, 1);
  const step = nodes.find(({ type }) => type === 'Pod');
  assert(step);
  const log = await petra.ask(
    `/agent-workloads/workloads/${CLUSTER}/${team.name}/${name}/attempts/1/nodes/${step.id}/log`,
  );
  expect(log.status).toBe(404);
  expect(await log.text()).toContain('is gone');
});

it("names a step's pod with its real containers, and reads the log of each", async () => {
  const says = (name: string) => ({
    name,
    image: 'agent-workloads/busybox:1',
    command: ['sh', '-c', `echo "I am ${name}"; sleep 2`],
  });
  const templates = {
    sidecars: {
      container: says('main'),
      initContainers: [says('prepare')],
      sidecars: [says('proxy')],
    },
    'container-set': {
      containerSet: { containers: [says('first'), says('second')] },
    },
  };
  for (const [workflow, template] of Object.entries(templates)) {
    await team.add(
      anArgoObject('Workflow', workflow, {
        entrypoint: 'main',
        templates: [{ name: 'main', ...template }],
      }),
    );
    const { name } = await untilShown(workflow, 'Completed');
    const { nodes } = await petra.client.getAttempt({ ...place, name }, 1);
    const step = nodes.find(({ type }) => type === 'Pod');
    assert(step?.pod);
    const real = await team.kubectl([
      'get',
      'pod',
      step.pod.name,
      '--output=jsonpath={.spec.initContainers[*].name} {.spec.containers[*].name}',
    ]);
    const { containers } = step.pod;
    expect(containers.map(each => each.name).sort()).toEqual(
      real.trim().split(' ').sort(),
    );
    for (const container of containers.filter(({ image }) => image)) {
      const log = await petra.ask(
        `/agent-workloads/workloads/${CLUSTER}/${team.name}/${name}/attempts/1/nodes/${step.id}/log?container=${container.name}`,
      );
      expect(await log.text()).toContain(`I am ${container.name}`);
    }
  }
});

it('tells the owner once about each series that fails, but not about imported runs', async () => {
  const expected = ['backup', 'short-lived'].map(
    name => `Failing: ${name} in ${team.name}`,
  );
  const titles = await until(
    'Petra is notified',
    async () => {
      const found = await listNotices();
      return expected.every(title => found.includes(title)) && found;
    },
    WAIT_MS,
  );
  expect(titles.sort()).toEqual(expected);
});

it('catches up after a restart, and records no run twice', async () => {
  const resumed = await submit('workflowtemplate/slow');
  const deleted = await submit('workflowtemplate/slow');
  for (const workflow of [resumed, deleted]) {
    await until(
      `${workflow} waits`,
      async () =>
        Object.values<Live>(
          (await team.readWorkflow(workflow)).status?.nodes ?? {},
        ).some(({ type }) => type === 'Suspend'),
      WAIT_MS,
    );
    await untilShown(workflow, 'Running');
  }
  const { name: removed } = await untilShown('old-0', 'Completed');
  await team.kubectl(['delete', 'agentworkload', removed]);

  await portal.stop();
  await team.argo('resume', resumed);
  await team.kubectl(['delete', 'workflow', deleted]);
  await team.add(anArgoObject('Workflow', 'meanwhile', waits('1s')));
  for (const name of [resumed, 'meanwhile']) await team.untilCompleted(name);
  portal = await portal.startAgain();
  petra = await Person.signIn(portal.url, 'petra');

  await untilShown(resumed, 'Completed');
  await untilShown('meanwhile', 'Completed');
  expect((await untilShown(deleted, 'Failed')).message).toContain(
    'was deleted',
  );
  expect((await listRuns()).map(({ name }) => name)).not.toContain(removed);
  const archived = (await listRuns({ archived: true })).map(
    ({ objective }) => objective,
  );
  expect(archived).toContain('old-0');
  expect(archived).toEqual([...new Set(archived)]);
});

it('keeps why a step could not start after its end, a restart and the deletion of its Workflow', async () => {
  const image = 'agent-workloads/busybox:1';
  const container = { image, command: ['true'] };
  const mounts = (secretName: string) => ({
    volumes: [{ name: 'key', secret: { secretName } }],
    container: {
      image,
      command: ['sleep', '600'],
      volumeMounts: [{ name: 'key', mountPath: '/key' }],
    },
  });
  const clone = {
    name: 'clone',
    image,
    command: ['sh', '-c', 'echo cloning; x=a; while :; do x=$x$x; done'],
    resources: { limits: { memory: '100Mi' } },
  };
  const templates = {
    'no-image': { container: { image: 'team/backup:typo', command: ['sh'] } },
    'no-secret': mounts('missing'),
    terminated: mounts('missing'),
    'late-secret': mounts('late'),
    'init-memory': { container, initContainers: [clone] },
  };
  await team.add(
    ...Object.entries(templates).map(([name, template]) =>
      anArgoObject('Workflow', name, {
        entrypoint: 'main',
        activeDeadlineSeconds: 90,
        templates: [{ name: 'main', ...template }],
      }),
    ),
  );
  for (const workflow of ['no-image', 'no-secret', 'terminated', 'late-secret'])
    await until(
      `${workflow} is blocked`,
      async () => (await untilShown(workflow, 'Running')).blocked,
      WAIT_MS,
    );

  const { name } = await untilShown('init-memory', 'Failed');
  const readLog = async (of: string) => {
    const path = `${CLUSTER}/${team.name}/${name}/attempts/1/nodes/init-memory`;
    return (
      await petra.ask(`/agent-workloads/workloads/${path}/log?container=${of}`)
    ).text();
  };
  expect(await readLog('clone')).toContain('cloning');
  expect(await readLog('main')).toContain('never started');

  // The backend sees neither that one step starts, nor how the others end.
  await portal.stop();
  await team.kubectl(['create', 'secret', 'generic', 'late']);
  await team.argo('terminate', 'terminated');
  for (const workflow of Object.keys(templates))
    await team.untilCompleted(workflow);
  portal = await portal.startAgain();
  petra = await Person.signIn(portal.url, 'petra');

  const causes = {
    'no-image': /the image \S*team\/backup:typo/,
    'no-secret': /The Secret missing does not exist/,
    terminated: /The Secret missing does not exist/,
    'init-memory': /The init container clone ran out of memory/,
  };
  const expectCauses = async () => {
    for (const [workflow, cause] of Object.entries(causes)) {
      const run = await untilShown(workflow, 'Failed');
      const { nodes } = await petra.client.getAttempt(run, 1);
      expect(run.message).toMatch(cause);
      expect(nodes[0]?.blocked?.message).toMatch(cause);
    }
  };
  await expectCauses();
  const late = await untilShown('late-secret', 'Failed');
  expect(late.message).not.toContain('Secret');
  await team.kubectl(['delete', 'workflow', ...Object.keys(templates)]);
  await expectCauses();
  for (const kind of ['unavailable image', 'missing Secret', 'out of memory'])
    await until(
      `Petra is told: ${kind}`,
      async () =>
        (await listNotices('description')).some(text => text.includes(kind)),
      WAIT_MS,
    );
}, 600_000);
