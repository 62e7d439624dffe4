import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  ANNOTATIONS,
  LABELS,
  type GateView,
  type WorkloadDetail,
  type WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, assert, beforeAll, describe, expect, it, vi } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { hasEnded, signInAll, type People } from '../../Person';
import {
  archiveWorkflows,
  listArchivedWorkflows,
} from './support/argoDatabase';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PodHistory } from './support/PodHistory';
import { portalToken, ROOT } from './support/portalAccount';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS } from './support/portalSettings';
import { until } from './support/until';
import { listWorkflows, workflowsPath, type Live } from './support/workloads';

const PORT = 25_191;
const WAIT_MS = 180_000;
const COMPLETED = 'workflows.argoproj.io/completed';
const SPECS: Record<string, object> = parse(
  readFileSync(join(__dirname, 'fixtures/job-workflows.yaml'), 'utf8'),
);
const FIRST_ATTEMPT = ['build', 'deploy', 'onExit'];
const BOTH_ATTEMPTS = [...FIRST_ATTEMPT, 'deploy', 'verify', 'onExit'];

const admin = KubeApi.asAdmin();
const team = new ArgoNamespace(`jobs-${Date.now().toString(36)}`);
/** Argo runs one Workflow at a time there. */
const crowded = new ArgoNamespace(`crowded-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
const PODS = `/api/v1/namespaces/${team.name}/pods`;
let portal: PortalProcess;
let people: People;
let pods: PodHistory;
let backend: KubeApi;

interface Run {
  ref: WorkloadRef;
  workflow: string;
}

/** Only a run for production has a start gate. */
async function launch(
  template: string,
  env: 'staging' | 'production',
  { name: namespace } = team,
): Promise<Run> {
  const { name } = await people.rita.client.launch(
    {
      ...place,
      namespace,
      objective: `Run ${template}`,
      pipeline: { name: template },
      parameters: { env },
    },
    { idempotencyKey: randomUUID() },
  );
  const ref = { ...place, namespace, name };
  const { metadata } = await until(
    `${name} has a Workflow`,
    async () => (await listWorkflows(admin, ref))[0],
    WAIT_MS,
  );
  return { ref, workflow: metadata.name };
}

const getStartGate = ({ gateHistory }: WorkloadDetail, attempt = 1) =>
  gateHistory.find(gate => gate.beforeStart && gate.attempt === attempt);

async function untilOpen({ ref }: Run, attempt = 1): Promise<GateView> {
  const workload = await people.adam.until(ref, seen => {
    const gate = getStartGate(seen, attempt);
    return gate?.state === 'Waiting' && gate.policy !== undefined;
  });
  const gate = getStartGate(workload, attempt);
  assert(gate);
  return gate;
}

const decide = ({ ref }: Run, decision: 'approve' | 'reject') =>
  people.adam.decide(ref, { decision, comment: 'Reviewed' });

async function untilEnded(run: Run, attempt = 1): Promise<WorkloadDetail> {
  const workload = await people.rita.until(
    run.ref,
    seen => seen.attempt === attempt && hasEnded(seen),
  );
  await team.untilCompleted(run.workflow);
  return workload;
}

const repair = (workflow: string) =>
  team.kubectl(['create', 'configmap', workflow, '--from-literal=READY=yes']);

async function retry(run: Run): Promise<void> {
  await repair(run.workflow);
  expect(
    await people.rita.client.retryRun(run.ref, { attempt: 1 }),
  ).toMatchObject({ changed: true });
}

async function listPods(workflow: string): Promise<Live[]> {
  const selector = `workflows.argoproj.io/workflow=${workflow}`;
  const { body } = await admin.get(
    `${PODS}?labelSelector=${encodeURIComponent(selector)}`,
  );
  return body.items;
}

const listPodIds = async ({ workflow }: Run) =>
  (await listPods(workflow)).map(({ metadata }) => metadata.uid);

// Most of the time, a test waits for Argo.
vi.setConfig({ maxConcurrency: 20 });

beforeAll(async () => {
  await team.create();
  pods = new PodHistory(team.name);
  await team.add(
    ...Object.entries(SPECS).map(([name, spec]) => ({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'WorkflowTemplate',
      metadata: { name },
      spec: {
        entrypoint: 'main',
        arguments: { parameters: [{ name: 'env', value: 'staging' }] },
        ...spec,
      },
    })),
  );
  await team.connect();
  await crowded.create();
  await crowded.add(
    ...parseAllDocuments(
      readFileSync(join(__dirname, 'fixtures/crowded-templates.yaml'), 'utf8'),
    ).map(document => document.toJS()),
  );
  await crowded.kubectl([
    'label',
    'namespace',
    crowded.name,
    'workflows.argoproj.io/parallelism-limit=1',
  ]);
  await crowded.connect();
  backend = admin.withToken(await portalToken(admin));
  portal = await PortalProcess.start(admin, PORT, {
    connectedNamespaces: [team, crowded].map(({ name }) => ({
      namespace: name,
      owner: 'group:default/platform',
      approvers: ['group:default/approvers'],
      unknownRequester: 'allow',
      showAllRuns: true,
      templates: [{ name: '*', parameters: ['env'], launchers: LAUNCHERS }],
      artifacts: { bucket: name, prefix: '' },
      approvalRules: [
        {
          name: 'production',
          beforeStart: true,
          match: { template: '*', parameters: { env: 'production' } },
          approvers: ['group:default/approvers'],
        },
      ],
    })),
  });
  people = await signInAll(portal.url);
  for (const name of Object.keys(SPECS)) await people.rita.untilPipeline(name);
});

afterAll(async () => {
  pods?.stop();
  try {
    // Only a running backend removes the finalizers of launched workloads.
    for (const each of [team, crowded])
      await each.kubectl([
        'delete',
        'workflows,agentworkloads',
        '--all',
        '--timeout=90s',
      ]);
  } finally {
    await portal?.stop();
    await Promise.all([team.remove(), crowded.remove()]);
  }
});

describe('without the role for retries', () => {
  it('runs a job, and says how to enable them', async () => {
    const run = await launch('job', 'staging');
    expect(await untilEnded(run)).toMatchObject({ phase: 'Failed' });
    const { client } = people.rita;
    expect((await client.previewRetry(run.ref)).refusal).toContain('--retry');
    await expect(client.retryRun(run.ref, { attempt: 1 })).rejects.toThrow(
      "Retries aren't enabled",
    );
    expect(JSON.stringify(await people.petra.client.getSetup())).toContain(
      '--clusterrole=agent-workloads-portal-retry',
    );
    expect((await team.readWorkflow(run.workflow)).status.phase).toBe('Failed');
    expect(pods.listSteps(run.workflow)).toEqual(FIRST_ATTEMPT);
  });
});

describe('with the role for retries', () => {
  beforeAll(async () => {
    const binding = join(ROOT, 'install/connected-retry.yaml');
    await team.kubectl(['apply', '-f', binding]);
    await until(
      'the backend may delete pods',
      async () => (await backend.delete(`${PODS}/none`)).status === 404,
    );
  });

  it('names a newer run from argo submit in the dialog and at the gate of a retry', async () => {
    const run = await launch('overwritten', 'production');
    await untilOpen(run);
    await decide(run, 'approve');
    await untilEnded(run);
    await repair('from-argo');
    await team.argo(
      'submit',
      '--from=workflowtemplate/overwritten',
      '--name=from-argo',
      '--parameter=env=production-eu',
    );
    const { client } = people.rita;
    const preview = await until(
      'the outside run has completed',
      async () => {
        const found = await client.previewRetry(run.ref);
        return found.newerRuns?.[0]?.runState === 'Completed' && found;
      },
      WAIT_MS,
    );
    const newerRuns = [
      {
        workflowName: 'from-argo',
        differences: [
          { name: 'env', value: 'production-eu', ownValue: 'production' },
        ],
      },
    ];
    // A launcher may not read the values of an outside run.
    expect(preview.newerRuns).toMatchObject([{ workflowName: 'from-argo' }]);
    expect(preview.newerRuns?.[0]).not.toHaveProperty('differences');
    expect(preview).not.toHaveProperty('newerRunsIncomplete');
    await retry(run);
    const { nodeId } = await untilOpen(run, 2);
    const gate = await people.petra.client.getGate(run.ref, {
      attempt: 2,
      nodeId,
    });
    expect(gate.context).toMatchObject({ newerRuns });

    const templateRef = { name: 'overwritten', template: 'step' };
    await team.kubectl(['create', '-f', '-'], {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'Workflow',
      metadata: { name: 'caller' },
      spec: {
        entrypoint: 'main',
        templates: [{ name: 'main', steps: [[{ name: 'call', templateRef }]] }],
      },
    });
    await until(
      'the gate names the run that calls the template',
      async () =>
        (await people.adam.client.getGate(run.ref, { attempt: 2, nodeId }))
          .context?.newerRuns?.[0]?.workflowName === 'caller',
      WAIT_MS,
    );
    await decide(run, 'reject');
  });

  describe.concurrent('a start gate', () => {
    it.each<[string, string, (run: Run) => Promise<unknown>]>([
      ['a rejection', 'Rejected', run => decide(run, 'reject')],
      [
        'Stop',
        'Cancelled',
        ({ ref }) =>
          people.rita.client.stopRun(ref, { attempt: 1, strategy: 'Stop' }),
      ],
      ['argo stop', 'Cancelled', ({ workflow }) => team.argo('stop', workflow)],
    ])(
      'starts no pod after %s, not even the exit handler',
      async (_, state, end) => {
        const run = await launch('job', 'production');
        await untilOpen(run);
        await end(run);
        expect(getStartGate(await untilEnded(run))).toMatchObject({ state });
        expect(pods.listSteps(run.workflow)).toEqual([]);
        expect(
          (await people.rita.client.previewRetry(run.ref)).refusal,
        ).toContain("can't be retried");
      },
    );

    it("sends no request of a rejected run, which Argo's commands can't start either", async () => {
      const run = await launch('request', 'production');
      await untilOpen(run);
      await decide(run, 'reject');
      await untilEnded(run);
      expect((await team.readWorkflow(run.workflow)).spec.suspend).toBe(true);
      await expect(team.argo('retry', run.workflow)).rejects.toThrow(
        'this run has ended',
      );
      await expect(team.argo('resubmit', run.workflow)).rejects.toThrow(
        'only the portal',
      );
      await team.argo('resume', run.workflow);
      // Argo would have started its agent within two passes.
      await sleep(10_000);
      const { status } = await team.readWorkflow(run.workflow);
      expect([status.phase, status.nodes]).toEqual(['Failed', undefined]);
      expect(
        await team.kubectl(['get', 'workflowtasksets', '-o', 'name']),
      ).toBe('');
      expect(await listPods(run.workflow)).toEqual([]);
      expect(getStartGate(await untilEnded(run))).toMatchObject({
        state: 'Rejected',
      });
    });

    it("leaves a rejected run to the template's TTL", async () => {
      const run = await launch('short-lived', 'production');
      await untilOpen(run);
      await decide(run, 'reject');
      await until(
        `${run.workflow} is deleted`,
        async () => (await listWorkflows(admin, run.ref)).length === 0,
        WAIT_MS,
      );
      expect(await people.rita.until(run.ref, hasEnded)).toMatchObject({
        state: 'Rejected',
      });
    });

    it('releases the lock of a rejected run that has artifactGC', async () => {
      const holder = await launch('collected', 'production');
      await untilOpen(holder);
      const next = await launch('collected', 'staging');
      await until(
        `${next.workflow} waits for the lock`,
        async () =>
          /lock/i.test(
            (await team.readWorkflow(next.workflow)).status?.message ?? '',
          ),
        WAIT_MS,
      );
      await decide(holder, 'reject');
      expect(await untilEnded(next)).toMatchObject({ phase: 'Completed' });
      // The namespace has no role for Argo's collector, so the run that has artifacts couldn't be deleted.
      await team.kubectl([
        'patch',
        'workflow',
        next.workflow,
        '--type=merge',
        '--patch={"metadata":{"finalizers":null}}',
      ]);
    });

    it("doesn't use up the template's deadline", async () => {
      const run = await launch('hurried', 'production');
      await untilOpen(run);
      const { status } = await team.readWorkflow(run.workflow);
      const seconds = status.storedWorkflowTemplateSpec.activeDeadlineSeconds;
      const deadline = Date.parse(status.startedAt) + seconds * 1000;
      await sleep(deadline + 3000 - Date.now());
      expect(pods.listSteps(run.workflow)).toEqual([]);
      await decide(run, 'approve');
      expect(await untilEnded(run)).toMatchObject({ phase: 'Completed' });
      expect(pods.listSteps(run.workflow)).toEqual(['build']);
    });

    it("holds the Workflow's lock for up to an hour, which a retry takes again", async () => {
      const holder = await launch('locked', 'production');
      const { deadline } = await untilOpen(holder);
      const { metadata } = await team.readWorkflow(holder.workflow);
      const waitMs =
        Date.parse(deadline) - Date.parse(metadata.creationTimestamp);
      expect(Math.round(waitMs / 60_000)).toBe(60);

      const blocked = await launch('locked', 'staging');
      await until(
        `${blocked.workflow} waits for the lock`,
        async () =>
          /lock/i.test(
            (await team.readWorkflow(blocked.workflow)).status?.message ?? '',
          ),
        WAIT_MS,
      );
      expect(pods.listSteps(blocked.workflow)).toEqual([]);
      await decide(holder, 'reject');
      expect(await untilEnded(blocked)).toMatchObject({ phase: 'Failed' });
      expect(pods.listSteps(holder.workflow)).toEqual([]);

      const next = await launch('locked', 'production');
      await untilOpen(next);
      await retry(blocked);
      await until(
        `the retry of ${blocked.workflow} waits for the lock`,
        async () => {
          const { spec, status } = await team.readWorkflow(blocked.workflow);
          return !spec.suspend && /lock/i.test(status.message ?? '');
        },
        WAIT_MS,
      );
      expect(pods.listSteps(blocked.workflow)).toEqual(['build', 'deploy']);
      await decide(next, 'reject');
      expect(await untilEnded(blocked, 2)).toMatchObject({
        phase: 'Completed',
      });
    });

    it('is bypassed by argo resume', async () => {
      const run = await launch('job', 'production');
      await untilOpen(run);
      await team.argo('resume', run.workflow);
      expect(getStartGate(await untilEnded(run))).toMatchObject({
        state: 'Bypassed',
      });
      expect(
        (await people.rita.client.previewRetry(run.ref)).refusal,
      ).toContain('was bypassed');
    });
  });

  describe.concurrent('a retry', () => {
    it('runs these steps if Argo does it', async () => {
      const twin = await team.argo(
        'submit',
        '--from=workflowtemplate/job',
        '--output=name',
      );
      await team.untilCompleted(twin);
      await repair(twin);
      await team.argo('retry', twin);
      expect((await team.untilCompleted(twin)).status.phase).toBe('Succeeded');
      expect(pods.listSteps(twin)).toEqual(BOTH_ATTEMPTS);
    });

    it('runs the same steps without a gate, and keeps the failed log', async () => {
      const run = await launch('job', 'staging');
      await untilEnded(run);
      // The other tests run the same template meanwhile.
      const {
        newerRuns: _newerRuns,
        newerRunsIncomplete: _incomplete,
        newerRunsGap: _gap,
        ...preview
      } = await people.rita.client.previewRetry(run.ref);
      expect(preview).toEqual({
        attempt: 1,
        failedSteps: ['deploy'],
        laterSteps: ['verify'],
        exitHandlers: [expect.any(String)],
      });
      await retry(run);
      expect(await untilEnded(run, 2)).toMatchObject({
        phase: 'Completed',
        gateHistory: [],
      });
      expect(pods.listSteps(run.workflow)).toEqual(BOTH_ATTEMPTS);
      expect(await listWorkflows(admin, run.ref)).toHaveLength(1);

      const { status } = await team.readWorkflow(run.workflow);
      const deploy = Object.values<Live>(status.nodes).find(
        ({ displayName }) => displayName === 'deploy',
      );
      const readLog = async (attempt: number) => {
        const response = await people.rita.ask(
          `/agent-workloads/workloads/${CLUSTER}/${team.name}/${run.ref.name}/attempts/${attempt}/nodes/${deploy?.id}/log`,
        );
        return response.text();
      };
      expect((await readLog(1)).match(/ready: \w+/g)).toEqual(['ready: no']);
      expect((await readLog(2)).match(/ready: \w+/g)).toEqual(['ready: yes']);
    });

    it('runs the same steps behind a gate, and touches no pod before the approval', async () => {
      const run = await launch('job', 'production');
      await untilOpen(run);
      expect(pods.listSteps(run.workflow)).toEqual([]);
      await decide(run, 'approve');
      await untilEnded(run);
      const failedPods = await listPodIds(run);

      await retry(run);
      await untilOpen(run, 2);
      expect(await listPodIds(run)).toEqual(failedPods);
      expect(pods.listSteps(run.workflow)).toEqual(FIRST_ATTEMPT);
      await decide(run, 'approve');
      const workload = await untilEnded(run, 2);
      expect(workload.phase).toBe('Completed');
      expect(getStartGate(workload, 2)).toMatchObject({ state: 'Approved' });
      expect(pods.listSteps(run.workflow)).toEqual(BOTH_ATTEMPTS);
    });

    it('starts and deletes no pod if it is rejected', async () => {
      const run = await launch('job', 'production');
      await untilOpen(run);
      await decide(run, 'approve');
      await untilEnded(run);
      const failedPods = await listPodIds(run);
      await retry(run);
      await untilOpen(run, 2);
      await decide(run, 'reject');
      expect(getStartGate(await untilEnded(run, 2), 2)).toMatchObject({
        state: 'Rejected',
      });
      expect(await listPodIds(run)).toEqual(failedPods);
      expect(pods.listSteps(run.workflow)).toEqual(FIRST_ATTEMPT);
    });

    it('says what is stuck if argo resume passes its gate', async () => {
      const run = await launch('job', 'production');
      await untilOpen(run);
      await decide(run, 'approve');
      await untilEnded(run);
      await retry(run);
      await untilOpen(run, 2);
      await team.argo('resume', run.workflow);
      const { blocked } = await people.rita.until(
        run.ref,
        ({ standing }) => standing === 'Blocked',
      );
      expect(blocked).toMatch(
        /^Step deploy .*resumed in Argo.*Terminate the run/,
      );
      await people.rita.client.stopRun(run.ref, {
        attempt: 2,
        strategy: 'Terminate',
      });
      expect(await untilEnded(run, 2)).toMatchObject({ standing: 'Stopped' });
    });

    it("repeats a step that hung until a user's Stop, and Argo doesn't kill it", async () => {
      const run = await launch('hanging', 'staging');
      await until(
        'deploy runs',
        async () =>
          Object.values<Live>(
            (await team.readWorkflow(run.workflow)).status?.nodes ?? {},
          ).some(
            ({ displayName, phase }) =>
              displayName === 'deploy' && phase === 'Running',
          ),
        WAIT_MS,
      );
      await people.rita.client.stopRun(run.ref, {
        attempt: 1,
        strategy: 'Stop',
      });
      await untilEnded(run);
      await retry(run);
      expect(await untilEnded(run, 2)).toMatchObject({ phase: 'Completed' });
      expect(pods.listSteps(run.workflow)).toEqual([
        '[0].build',
        '[1].deploy',
        '[1].deploy',
      ]);
    });

    it('is refused until podGC has deleted the failed pod', async () => {
      const run = await launch('delayed', 'staging');
      await untilEnded(run);
      const preview = () => people.rita.client.previewRetry(run.ref);
      expect((await preview()).refusal).toMatch(/retried in \d+ seconds/);
      await until(
        'Retry is offered',
        async () => !(await preview()).refusal,
        WAIT_MS,
      );
      expect(await listPodIds(run)).toEqual([]);
      await retry(run);
      expect(await untilEnded(run, 2)).toMatchObject({ phase: 'Completed' });
    });

    it("lists the steps in a loop, and tells a library's harmless edits from others", async () => {
      const run = await launch('looped', 'production');
      await untilOpen(run);
      await decide(run, 'approve');
      await untilEnded(run);
      const preview = () => people.rita.client.previewRetry(run.ref);
      const edit = (change: object) =>
        team.kubectl([
          'patch',
          'workflowtemplate',
          'library',
          '--type=json',
          `--patch=${JSON.stringify([change])}`,
        ]);
      const path = '/spec/templates/2/container/envFrom';
      const [, , { container }] = Object(SPECS.library).templates;
      await edit({ op: 'remove', path });
      await until('Retry is refused', async () =>
        (await preview()).refusal?.includes('has changed'),
      );
      await edit({ op: 'add', path, value: container.envFrom });
      await until('Retry is offered', async () => !(await preview()).refusal);
      expect(await preview()).toEqual({
        attempt: 1,
        failedSteps: ['deploy'],
        laterSteps: ['verify'],
        exitHandlers: [],
        approval: expect.anything(),
      });

      await retry(run);
      const gate = await untilOpen(run, 2);
      const { context } = await people.adam.client.getGate(run.ref, gate);
      expect(context?.suspend?.next).toMatchObject({
        afterApprove: [
          { name: 'region', steps: [{ name: 'deploy' }, { name: 'verify' }] },
        ],
      });
      await decide(run, 'approve');
      expect(await untilEnded(run, 2)).toMatchObject({ phase: 'Completed' });
    });
  });

  describe.concurrent('the admission policies', () => {
    const untilPhase = (name: string, phase: string) =>
      until(
        `the pod ${name} is ${phase}`,
        async () =>
          (await admin.get(`${PODS}/${name}`)).body.status?.phase === phase,
        WAIT_MS,
      );
    const tryDelete = (api: KubeApi, name: string) =>
      api.delete(`${PODS}/${name}?dryRun=All`);

    it("don't let the backend delete a Workflow's pod that runs", async () => {
      // The pod of an entrypoint has the Workflow's name.
      const name = await team.argo(
        'submit',
        '--from=workflowtemplate/endless',
        '--output=name',
      );
      await untilPhase(name, 'Running');
      expect(await tryDelete(backend, name)).toMatchObject({
        status: 403,
        body: { message: expect.stringContaining('pods that have ended') },
      });
      expect((await tryDelete(admin, name)).status).toBe(200);
      await team.argo('terminate', name);
    });

    it("don't let any account with the role delete a finished pod that no Workflow owns", async () => {
      const name = 'foreign';
      await team.kubectl(['create', 'serviceaccount', name]);
      await team.kubectl([
        'create',
        'rolebinding',
        name,
        '--clusterrole=agent-workloads-portal-retry',
        `--serviceaccount=${team.name}:${name}`,
      ]);
      const token = await team.kubectl(['create', 'token', name]);
      const image = 'agent-workloads/busybox:1';
      await team.add({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec: {
          restartPolicy: 'Never',
          containers: [{ name, image, command: ['echo'] }],
        },
      });
      await untilPhase(name, 'Succeeded');
      for (const account of [backend, admin.withToken(token.trim())])
        expect(await tryDelete(account, name)).toMatchObject({
          status: 403,
          body: { message: expect.stringContaining('pods of Argo Workflows') },
        });
    });

    it('let only the backend reset a run, only outside environments, and only if it suspends it', async () => {
      const workflows = workflowsPath(team.name);
      for (const [name, annotations] of Object.entries({
        connected: {},
        environment: { [ANNOTATIONS.prefix]: 'runs' },
      })) {
        // Argo leaves a Workflow with the label completed alone.
        const labels = { [LABELS.workloadUid]: name, [COMPLETED]: 'true' };
        const created = await backend.post(workflows, {
          apiVersion: 'argoproj.io/v1alpha1',
          kind: 'Workflow',
          metadata: { name, labels, annotations },
          spec: { workflowTemplateRef: { name: 'job' } },
        });
        expect(created).toMatchObject({ status: 201 });
      }
      const tryReset = async (api: KubeApi, name: string, suspend = true) => {
        const { status, body } = await api.patch(
          `${workflows}/${name}?dryRun=All`,
          { metadata: { labels: { [COMPLETED]: null } }, spec: { suspend } },
        );
        return status === 200 ? 'allowed' : body.message;
      };
      const refusal = 'this run has ended';
      expect(await tryReset(backend, 'connected')).toBe('allowed');
      expect(await tryReset(backend, 'connected', false)).toContain(refusal);
      expect(await tryReset(backend, 'environment')).toContain(refusal);
      expect(await tryReset(admin, 'connected')).toContain(refusal);
    });

    it("don't let people retry a launched run in Argo", async () => {
      const run = await launch('job', 'staging');
      await untilEnded(run);
      await expect(team.argo('retry', run.workflow)).rejects.toThrow(
        'this run has ended',
      );
      expect((await team.readWorkflow(run.workflow)).status.phase).toBe(
        'Failed',
      );
    });
  });
});

describe('in a namespace with a limit on parallelism', () => {
  const setText = (text: string) =>
    crowded.kubectl([
      'patch',
      'workflowtemplate',
      'library',
      '--type=json',
      '--patch',
      JSON.stringify([
        { op: 'add', path: '/spec/templates/0/container/args', value: [text] },
      ]),
    ]);
  const listTexts = async ({ workflow }: Run) => {
    const selector = `workflows.argoproj.io/workflow=${workflow},team=data`;
    const log = ['logs', '--container=main', `--selector=${selector}`];
    return (await crowded.kubectl(log)).match(/REVIEWED|EDITED/g);
  };

  async function approveAfterEdit(run: Run): Promise<void> {
    await untilOpen(run);
    await setText('EDITED');
    // Like Argo's controller, its CLI writes the whole Workflow in its own format.
    await crowded.argo('suspend', run.workflow);
    await decide(run, 'approve');
    expect(await people.rita.until(run.ref, hasEnded)).toMatchObject({
      phase: 'Completed',
    });
  }

  it('starts what was reviewed, although Argo postponed the run and its library was edited', async () => {
    await setText('REVIEWED');
    await crowded.argo('submit', '--from=workflowtemplate/busy', '--name=busy');
    const run = await launch('gated', 'production', crowded);
    await until('Argo has postponed the run', async () =>
      (await crowded.readWorkflow(run.workflow)).status?.message?.includes(
        'postponed',
      ),
    );
    await crowded.argo('delete', 'busy');
    await approveAfterEdit(run);
    expect(await listTexts(run)).toEqual(['REVIEWED']);
  });

  it("starts what was reviewed in a step's hook and under a computed name", async () => {
    await setText('REVIEWED');
    const run = await launch('indirect', 'production', crowded);
    await approveAfterEdit(run);
    expect(await listTexts(run)).toEqual(['REVIEWED', 'REVIEWED']);
  });

  it('holds a run whose value a ConfigMap may override, and says so', async () => {
    const run = await launch('configured', 'staging', crowded);
    expect((await untilOpen(run)).terms.rules).toMatchObject([
      { reason: expect.stringContaining('a ConfigMap may override env') },
    ]);
    await decide(run, 'reject');
    await people.rita.until(run.ref, hasEnded);
  });

  it('ends and refuses the runs that call a stopped template', async () => {
    const run = await launch('waiting', 'staging', crowded);
    await people.rita.until(run.ref, ({ phase }) => phase === 'Running');
    const { client } = people.petra;
    const stop = await client.createEmergencyStop({
      scope: { ...place, namespace: crowded.name, pipeline: 'library' },
      reason: 'Wrong amounts',
    });
    try {
      expect(stop.callers).toEqual(['gated', 'indirect', 'waiting']);
      expect(await people.rita.until(run.ref, hasEnded)).toMatchObject({
        standing: 'Stopped',
      });
      await expect(launch('gated', 'staging', crowded)).rejects.toThrow(
        'gated calls that pipeline',
      );
    } finally {
      await client.releaseEmergencyStop(stop.id);
    }
  });
});

describe("with Argo's archive", () => {
  let undo: (() => Promise<void>) | undefined;
  afterAll(() => undo?.());

  it('archives a run that was rejected at its start gate', async () => {
    undo = await archiveWorkflows(admin);
    const run = await launch('job', 'production');
    await untilOpen(run);
    await decide(run, 'reject');
    const archived = await until('Argo has archived the run', async () =>
      (await listArchivedWorkflows(admin)).find(
        ({ name }) => name === run.workflow,
      ),
    );
    expect(archived.phase).toBe('Failed');
  });
});
