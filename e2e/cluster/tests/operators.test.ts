import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type {
  RequestResult,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, assert, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { hasEnded, isWaiting, signInAll, type People } from '../../Person';
import { readCodeBlocks } from '../../readCodeBlocks';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PodHistory } from './support/PodHistory';
import { groupsOf, PORTAL, ROOT } from './support/portalAccount';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { until } from './support/until';

const PORT = 25_188;
const WAIT_MS = 120_000;
const AUTHOR_LABEL = /^workflows\.argoproj\.io\/(creator|actor)/;
const SCHEDULED_TIME = 'workflows.argoproj.io/scheduled-time';

/** Each step runs the template of its name. `push` fails until the ConfigMap `fix` exists. */
function aSpec(steps: string[], fix = 'never') {
  const image = 'agent-workloads/busybox:1';
  return {
    entrypoint: 'main',
    arguments: { parameters: [{ name: 'database', value: 'orders' }] },
    templates: [
      { name: 'main', steps: steps.map(name => [{ name, template: name }]) },
      { name: 'build', container: { image, command: ['true'] } },
      {
        name: 'push',
        container: {
          image,
          command: ['sh', '-c', 'echo "ready: ${READY:-no}"; test "$READY"'],
          envFrom: [{ configMapRef: { name: fix, optional: true } }],
        },
      },
      { name: 'wait', suspend: { duration: '1h' } },
      { name: 'approve', suspend: {} },
    ],
  };
}
const anArgoObject = (kind: string, metadata: object, spec: object) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind,
  metadata,
  spec,
});
const aCronWorkflow = (name: string, spec: object) =>
  anArgoObject(
    'CronWorkflow',
    { name },
    { schedules: [`0 ${(new Date().getUTCHours() + 12) % 24} * * *`], ...spec },
  );

const team = new ArgoNamespace(`operators-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
/** Petra is in the group that owns the namespace, so she is its operator. */
let people: People;
let pods: PodHistory;

const submit = (cron: string) =>
  team.argo('submit', `--from=cronwf/${cron}`, '--output=name');
const fix = (name: string) =>
  team.kubectl(['create', 'configmap', name, '--from-literal=READY=yes']);

async function untilShown(workflow: string): Promise<WorkloadRef> {
  const { name } = await until(
    `${workflow} is shown`,
    async () =>
      (
        await people.petra.client.listWorkloads({ ...place, limit: 100 })
      ).items.find(({ external }) => external?.workflowName === workflow),
    WAIT_MS,
  );
  return { ...place, name };
}

async function untilFailed(workflow: string): Promise<WorkloadRef> {
  expect((await team.untilCompleted(workflow)).status.phase).toBe('Failed');
  const ref = await untilShown(workflow);
  await people.petra.until(ref, hasEnded);
  return ref;
}

async function readNewRun({ workload }: RequestResult) {
  assert(workload);
  const ref = { ...place, name: workload };
  const { external } = await until(`${workload} is shown`, () =>
    people.petra.client.getWorkload(ref).catch(() => undefined),
  );
  assert(external);
  return { ref, workflow: external.workflowName };
}

async function runNow(name: string) {
  const { client } = people.petra;
  const cron = { ...place, name };
  await until(`${name} is shown`, () =>
    client.getCronWorkflow(cron).catch(() => undefined),
  );
  return readNewRun(
    await client.runCronWorkflow(cron, { idempotencyKey: randomUUID() }),
  );
}

async function runAgain(ref: WorkloadRef) {
  const body = { attempt: 1, specDigest: '' };
  return readNewRun(await people.petra.client.runAgain(ref, body));
}

/** An ended Workflow and the steps that it ran, without names, times and authors. */
async function readResult(name: string) {
  const { metadata, spec, status } = await team.untilCompleted(name);
  return {
    labels: Object.fromEntries(
      Object.entries(metadata.labels).filter(
        ([key]) => !AUTHOR_LABEL.test(key),
      ),
    ),
    annotations: {
      ...metadata.annotations,
      [SCHEDULED_TIME]: typeof metadata.annotations?.[SCHEDULED_TIME],
    },
    ownerReferences: metadata.ownerReferences,
    finalizers: metadata.finalizers,
    spec,
    phase: status.phase,
    steps: pods.listSteps(name),
  };
}

beforeAll(async () => {
  await team.create();
  await team.connect();
  pods = new PodHistory(team.name);
  const [settings = ''] = readCodeBlocks(
    'how-to/connect-a-namespace.md',
    'yaml',
  );
  const [connection] = parse(settings).agentWorkloads.connectedNamespaces;
  const [operators = ''] = readCodeBlocks('how-to/control-runs.md', 'yaml');
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    connectedNamespaces: [
      {
        ...connection,
        ...parse(operators).agentWorkloads.connectedNamespaces[0],
        namespace: team.name,
        templates: [],
        approvers: ['platform', 'market-research', 'approvers'].map(
          group => `group:default/${group}`,
        ),
      },
    ],
  });
  people = await signInAll(portal.url);
});

afterAll(async () => {
  pods?.stop();
  try {
    // Only a running backend removes its finalizers.
    await team.kubectl([
      'delete',
      'workflows,agentworkloads',
      '--all',
      '--timeout=90s',
    ]);
  } finally {
    await portal?.stop();
    await team.remove();
  }
});

it('writes the Workflows of argo submit --from and argo resubmit', async () => {
  await team.add(
    anArgoObject(
      'WorkflowTemplate',
      { name: 'backup' },
      aSpec(['push'], 'backup'),
    ),
    aCronWorkflow('backup', {
      workflowMetadata: {
        labels: { team: 'data' },
        annotations: { note: 'nightly' },
      },
      workflowSpec: { workflowTemplateRef: { name: 'backup' } },
    }),
  );
  const failed = await submit('backup');
  const ref = await untilFailed(failed);
  await fix('backup');

  for (const [{ workflow }, twin] of [
    [await runNow('backup'), await submit('backup')],
    [await runAgain(ref), await team.argo('resubmit', failed, '--output=name')],
  ] as const) {
    const result = await readResult(workflow);
    expect(result).toMatchObject({ phase: 'Succeeded', steps: ['[0].push'] });
    expect(result).toEqual(await readResult(twin));
  }
});

it('names the role that Retry needs, and then resets a run as argo retry does', async () => {
  const { client } = people.petra;
  const spec = aSpec(['build', 'push'], 'release');
  await team.add(
    anArgoObject('Workflow', { name: 'release' }, spec),
    anArgoObject('Workflow', { name: 'twin' }, spec),
  );
  const ref = await untilFailed('release');
  await untilFailed('twin');
  await expect(client.retryRun(ref, { attempt: 1 })).rejects.toThrow(
    `--connect ${team.name} --retry`,
  );
  expect(JSON.stringify(await client.getSetup())).toContain(
    `kubectl -n ${team.name} create rolebinding agent-workloads-portal-retry`,
  );

  const binding = join(ROOT, 'install/connected-retry.yaml');
  await team.kubectl(['apply', '-f', binding]);
  await until(
    'Retry is offered',
    async () => !(await client.previewRetry(ref)).refusal,
    WAIT_MS,
  );
  await client.retryRun(ref, { attempt: 1 });
  await team.argo('retry', 'twin');
  const result = await readResult('release');
  expect(result).toMatchObject({
    phase: 'Failed',
    steps: ['[0].build', '[1].push', '[1].push'],
  });
  expect(result).toEqual(await readResult('twin'));

  // The Workflow is still the team's own.
  await people.petra.until(ref, run => run.attempt === 2 && hasEnded(run));
  await fix('release');
  await team.argo('retry', 'release');
  expect(await readResult('release')).toMatchObject({ phase: 'Succeeded' });

  await people.petra.until(ref, run => run.attempt === 3 && hasEnded(run));
  const readLog = async (attempt: number, step: string) => {
    const { nodes } = await client.getAttempt(ref, attempt);
    const node = nodes.find(({ displayName }) => displayName === step);
    assert(node);
    const log = { workload: ref, attempt, nodeId: node.id, container: 'main' };
    return (await client.downloadLog(log)).text();
  };
  expect(await readLog(1, 'push')).toContain('the step was retried');
  await expect(readLog(2, 'push')).rejects.toThrow("wasn't kept");
  expect(await readLog(2, 'build')).toBe(await readLog(3, 'build'));
});

it('refuses a run beside an active one under Forbid', async () => {
  await team.add(
    aCronWorkflow('exclusive', {
      concurrencyPolicy: 'Forbid',
      workflowSpec: aSpec(['wait']),
    }),
  );
  const active = await submit('exclusive');
  await untilShown(active);
  await expect(runNow('exclusive')).rejects.toThrow(
    `${active} is still active`,
  );
});

it('suspends and resumes a CronWorkflow, and names the operator only for their own suspension', async () => {
  const { client } = people.petra;
  const cron = { ...place, name: 'paused' };
  const untilState = (state: string) =>
    until(`it is ${state}`, async () => {
      const view = await client.getCronWorkflow(cron).catch(() => undefined);
      return view?.state === state && view;
    });
  await team.add(aCronWorkflow('paused', { workflowSpec: aSpec(['build']) }));
  await untilState('Active');
  await client.setCronWorkflowSuspension(cron, { suspend: true });
  expect((await untilState('Suspended')).suspendedBy).toBe(
    'user:default/petra',
  );

  await team.argo('cron', 'resume', 'paused');
  await untilState('Active');
  await team.argo('cron', 'suspend', 'paused');
  expect((await untilState('Suspended')).suspendedBy).toBeUndefined();
  await client.setCronWorkflowSuspension(cron, { suspend: false });
  await untilState('Active');
});

it("lets the backend's account change only spec.suspend of a CronWorkflow", async () => {
  const admin = KubeApi.asAdmin();
  const backend = admin.as(PORTAL.user, groupsOf(PORTAL.namespace));
  const path = `/apis/argoproj.io/v1alpha1/namespaces/${team.name}/cronworkflows/confined`;
  const cron = aCronWorkflow('confined', {
    timezone: 'Etc/UTC',
    workflowSpec: aSpec(['build']),
  });
  await team.add(cron);
  for (const suspend of [true, false, null])
    expect((await backend.patch(path, { spec: { suspend } })).status).toBe(200);

  for (const change of [
    { spec: { schedules: ['0 0 1 1 *'] } },
    { spec: { suspend: true, concurrencyPolicy: 'Replace' } },
    { spec: { timezone: null } },
    { spec: { workflowSpec: { serviceAccountName: 'other' } } },
    { metadata: { labels: { team: 'other' } } },
    { metadata: { annotations: { note: 'other' } } },
    { metadata: { finalizers: ['example.com/keep'] } },
    { status: { phase: 'Stopped', failed: 1, succeeded: 0 } },
  ]) {
    const { status, body } = await backend.patch(path, change);
    expect({ change, status, message: body.message }).toEqual({
      change,
      status: 403,
      message: expect.stringContaining('changes only spec.suspend'),
    });
  }
  expect((await backend.put(path, cron)).status).toBe(403);
  const edit = { spec: { timezone: 'Europe/Berlin' } };
  expect((await admin.patch(path, edit)).status).toBe(200);
});

it("lets neither the operator nor the failed run's creator approve", async () => {
  const labels = { 'workflows.argoproj.io/creator-preferred-username': 'rita' };
  await team.add(
    anArgoObject(
      'Workflow',
      { name: 'deploy', labels },
      aSpec(['push', 'approve'], 'deploy'),
    ),
  );
  const failed = await untilFailed('deploy');
  await fix('deploy');
  const { ref, workflow } = await runAgain(failed);
  await people.adam.until(ref, isWaiting);
  const approval = { decision: 'approve', comment: 'Reviewed' } as const;
  for (const author of [people.petra, people.rita])
    await expect(author.decide(ref, approval)).rejects.toThrow(
      "You can't approve a run whose values you chose",
    );
  await people.adam.decide(ref, approval);
  expect((await team.untilCompleted(workflow)).status.phase).toBe('Succeeded');
});

it("terminates an operator's run in an emergency stop, but not the team's", async () => {
  const { client } = people.petra;
  await team.add(aCronWorkflow('slow', { workflowSpec: aSpec(['wait']) }));
  const own = await submit('slow');
  await untilShown(own);
  const { workflow } = await runNow('slow');
  const { id } = await client.createEmergencyStop({
    scope: place,
    reason: 'A test',
  });
  try {
    const { spec } = await team.untilCompleted(workflow);
    expect(spec.shutdown).toBe('Terminate');
    await expect(runNow('slow')).rejects.toThrow('Emergency stop');
    await until(
      'the stop has drained',
      async () =>
        (await client.listEmergencyStops()).items.some(
          stop => stop.id === id && stop.state === 'Stopped',
        ),
      WAIT_MS,
    );
    const left = await team.readWorkflow(own);
    expect(left.spec).not.toHaveProperty('shutdown');
    expect(left.status.phase).toBe('Running');
  } finally {
    await client.releaseEmergencyStop(id);
  }
});
