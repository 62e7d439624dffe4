import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  DecisionRequest,
  GateDossier,
  GateView,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, assert, beforeAll, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { openRecord } from '../../contract/engine/backend';
import { hasEnded, signInAll, type People } from '../../Person';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PORTAL, PROVISIONER, ROOT } from './support/portalAccount';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS } from './support/portalSettings';
import { until } from './support/until';
import { listWorkflows, type Live } from './support/workloads';

const PORT = 25_181;
const WAIT_MS = 180_000;
const ADAM = 'user:default/adam';
const SPECS: Record<string, object> = parse(
  readFileSync(join(__dirname, 'fixtures/connected-workflows.yaml'), 'utf8'),
);
const SAMPLE: object = parse(
  readFileSync(
    join(ROOT, 'examples/connected/plan-and-apply.yaml'),
    'utf8',
  ).replace(/busybox:[\d.]+/g, 'agent-workloads/busybox:1'),
);

const admin = KubeApi.asAdmin();
const team = new ArgoNamespace(`connected-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
let people: People;

interface Run {
  ref: WorkloadRef;
  workflow: string;
}

async function launch(
  name: string,
  parameters?: Record<string, string>,
  kind?: 'ClusterWorkflowTemplate',
): Promise<Run> {
  const workload = await people.rita.client.launch(
    {
      ...place,
      objective: `Run ${name}`,
      pipeline: { name, kind },
      parameters,
    },
    { idempotencyKey: randomUUID() },
  );
  const ref = { ...place, name: workload.name };
  const { metadata } = await until(
    `${ref.name} has a Workflow`,
    async () => (await listWorkflows(admin, ref))[0],
  );
  return { ref, workflow: metadata.name };
}

async function findInInbox(workflow: string) {
  const { items } = await people.adam.client.listWorkloads({
    waitingForMe: true,
  });
  return items.find(({ external }) => external?.workflowName === workflow);
}

/** Starts a run outside Backstage, and waits until it is in Adam's inbox. */
async function submit(template: string): Promise<Run> {
  const workflow = await team.argo(
    'submit',
    `--from=workflowtemplate/${template}`,
    '--output=name',
  );
  const { name } = await until(
    `${workflow} is in the inbox`,
    () => findInInbox(workflow),
    WAIT_MS,
  );
  return { ref: { ...place, name }, workflow };
}

async function untilGate(
  { ref }: Run,
  matches: (gate: GateView) => boolean,
): Promise<GateDossier> {
  const { gateHistory } = await people.adam.until(ref, workload =>
    workload.gateHistory.some(matches),
  );
  const gate = gateHistory.find(matches);
  assert(gate);
  return people.adam.client.getGate(ref, gate);
}

const untilOpen = (run: Run) =>
  untilGate(
    run,
    ({ state, policy, decisions }) =>
      state === 'Waiting' && policy !== undefined && decisions.length === 0,
  );

const untilClosed = async (run: Run) =>
  (await untilGate(run, ({ state }) => state !== 'Waiting')).gate;

/** Decides at an open gate, and returns what it showed. */
async function decide(
  run: Run,
  request: Partial<DecisionRequest> = {},
): Promise<GateDossier> {
  const dossier = await untilOpen(run);
  const { nodeId, evidenceDigest } = dossier.gate;
  await people.adam.client.decide(
    run.ref,
    nodeId,
    { decision: 'approve', comment: 'Reviewed', evidenceDigest, ...request },
    { idempotencyKey: randomUUID() },
  );
  // The API's cache follows a moment later.
  await people.adam.until(run.ref, ({ gateHistory }) =>
    gateHistory.every(
      gate => gate.nodeId !== nodeId || gate.decisions.length > 0,
    ),
  );
  return dossier;
}

/** Waits for the end. Returns the phase of each step, and that of the Workflow as `run`. */
async function finish({ workflow }: Run): Promise<Record<string, string>> {
  const { status } = await team.untilCompleted(workflow);
  const steps = Object.values<Live>(status.nodes).map(
    ({ displayName, phase }) => [displayName, phase],
  );
  return { ...Object.fromEntries(steps), run: status.phase };
}

/** Returns undefined if the signature is wrong. */
async function readSignedRecord({ ref }: Run, gate: GateView) {
  const { client } = people.adam;
  const [key] = await client.listSigningKeys();
  assert(key);
  const file = await client.downloadAttestation(ref, gate);
  return openRecord(JSON.parse(await file.text()), key.publicKey)?.predicate;
}

async function expectUntouched({ workflow }: Run): Promise<void> {
  const { metadata, status } = await team.readWorkflow(workflow);
  const writers = metadata.managedFields.map(({ manager }: Live) => manager);
  expect(new Set(writers)).toEqual(new Set(['argo', 'workflow-controller']));
  for (const field of ['finalizers', 'ownerReferences', 'deletionTimestamp'])
    expect(metadata).not.toHaveProperty(field);
  expect(status.phase).toBe('Running');
}

// Most of the time, a test waits for Argo.
vi.setConfig({ maxConcurrency: 10 });

beforeAll(async () => {
  await team.create();
  await team.add(
    SAMPLE,
    ...Object.entries(SPECS).map(([name, spec]) => ({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'WorkflowTemplate',
      metadata: { name },
      spec: { entrypoint: 'main', ...spec },
    })),
  );
  await team.connect();
  portal = await PortalProcess.start(admin, PORT, {
    provisioning: { namespaces: ['connected-*'], secrets: {} },
    connectedNamespaces: [
      {
        namespace: team.name,
        owner: 'group:default/platform',
        approvers: ['group:default/approvers'],
        unknownRequester: 'allow',
        templates: [
          { name: 'plan-and-apply', parameters: ['stack'] },
          { name: 'own-values', parameters: ['tag'] },
          { name: `${team.name}-*`, clusterScope: true },
          ...Object.keys(SPECS)
            .filter(name => !['plain', 'own-values'].includes(name))
            .map(name => ({ name })),
        ].map(template => ({ ...template, launchers: LAUNCHERS })),
        timedGates: ['timed/approve', 'canary/approve'],
        artifacts: { bucket: team.name, prefix: '' },
      },
    ],
  });
  people = await signInAll(portal.url);
  await people.rita.untilPipeline('plan-and-apply');
});

afterAll(async () => {
  try {
    // Only a running backend removes the finalizers of launched workloads.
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

describe.concurrent('the templates of a connected namespace', () => {
  it("shows the plan from Argo's default .tgz, and applies it after approval", async () => {
    const run = await launch('plan-and-apply', { stack: 'production' });
    const { context } = await decide(run);
    expect(context).toMatchObject({
      inputs: [
        { name: 'summary', value: '1 to add, 1 to change, 1 to destroy' },
      ],
      parameters: [
        { name: 'stack', value: 'production' },
        { name: 'version', value: '18' },
      ],
      files: [
        {
          artifact: 'plan',
          text: expect.stringContaining(
            '"orders-production-reports" will be destroyed',
          ),
        },
      ],
      suspend: { next: { afterApprove: [{ name: 'apply' }] } },
    });
    expect(await finish(run)).toMatchObject({ apply: 'Succeeded' });
  });

  it('keeps parallel gates with the same name apart', async () => {
    const run = await launch('regions');
    await people.adam.until(run.ref, ({ gates }) => gates.length === 2);
    const shown = [await decide(run), await decide(run)].map(
      ({ gate, context }) => [
        gate.title,
        context?.outputs.flatMap(({ parameters }) =>
          parameters.map(({ value }) => value),
        ),
      ],
    );
    expect(Object.fromEntries(shown)).toEqual({
      'eu / approve': ['after 0'],
      'us / approve': ['after 15'],
    });
    expect(await finish(run)).toMatchObject({ run: 'Succeeded' });
  });

  it("ends at the template's own deadline", async () => {
    const run = await launch('own-deadline');
    expect(await finish(run)).toMatchObject({
      run: 'Failed',
      approve: 'Failed',
    });
    expect((await untilClosed(run)).state).not.toBe('Approved');
  });

  it("keeps the template's parameters, deadline and TTL", async () => {
    const run = await launch('own-values', { tag: 'v2' });
    await untilOpen(run);
    const { status } = await team.readWorkflow(run.workflow);
    const spec = status.storedWorkflowTemplateSpec;
    expect(spec).toMatchObject({
      activeDeadlineSeconds: 14_400,
      ttlStrategy: { secondsAfterCompletion: 4321 },
    });
    expect(
      spec.arguments.parameters
        .map(({ name, value }: Live) => `${name}=${value}`)
        .sort(),
    ).toEqual([
      'bucket=lake',
      'job_id=4711',
      'objective=rmse',
      'prefix=scratch/2024',
      'tag=v2',
    ]);
  });

  it('ends a run at a timed gate under an emergency stop', async () => {
    const run = await launch('canary');
    await untilOpen(run);
    const { client } = people.petra;
    const stop = await client.createEmergencyStop({
      scope: { ...place, pipeline: 'canary' },
      reason: 'A drill',
    });
    try {
      const phases = await finish(run);
      expect(phases).toMatchObject({ approve: 'Failed', run: 'Failed' });
      expect(phases.apply).not.toBe('Succeeded');
    } finally {
      await client.releaseEmergencyStop(stop.id);
    }
  });

  it('refuses what the connection or the template does not allow', async () => {
    await expect(launch('plain')).rejects.toThrow(/plain/);
    await expect(launch('own-values')).rejects.toThrow(/tag/);
    await expect(launch('plan-and-apply', { version: '9' })).rejects.toThrow(
      /version/,
    );
    await expect(launch('plan-and-apply', { stack: 'other' })).rejects.toThrow(
      /stack/,
    );
  });

  it.each(['pause', 'chosen-step', 'retry-all'])(
    'runs %s with one decision',
    async name => {
      const run = await launch(name);
      await decide(run);
      expect(await finish(run)).toMatchObject({ run: 'Succeeded' });
      const { gateHistory } = await people.adam.until(run.ref, hasEnded);
      expect(gateHistory).toMatchObject([{ state: 'Approved' }]);
    },
  );
});

describe.concurrent.each([
  ['from Backstage', launch],
  ['from argo submit', submit],
])('a run %s', (_, start) => {
  it('continues at a timed gate without anybody, which is no approval', async () => {
    const run = await start('timed');
    expect((await untilOpen(run)).context?.suspend?.continuesAt).toBeDefined();
    expect(await finish(run)).toMatchObject({ apply: 'Succeeded' });
    expect(await untilClosed(run)).toMatchObject({ state: 'Bypassed' });
  });

  it('gets an answer as a step output and as a global one', async () => {
    const run = await start('answer');
    const { questions } = await decide(run, {
      selection: { answers: { answer: 'back' } },
    });
    expect(questions).toMatchObject([{ id: 'answer', enum: ['go', 'back'] }]);
    expect(await finish(run)).toMatchObject({
      promote: 'Skipped',
      rollback: 'Succeeded',
    });
    expect(await untilClosed(run)).toMatchObject({ state: 'Answered' });
  });

  it('rolls back after a rejection', async () => {
    const run = await start('rollback');
    const { context } = await decide(run, { decision: 'reject' });
    expect(context?.suspend?.next).toMatchObject({
      afterReject: [{ name: 'rollback' }],
      rejectStopsRun: false,
    });
    expect(await finish(run)).toMatchObject({
      promote: 'Omitted',
      rollback: 'Succeeded',
      [`${run.workflow}.onExit`]: 'Succeeded',
    });
  });

  it('has a signed record for each of 10 gates in a loop', async () => {
    const run = await start('loop');
    const gates: GateView[] = [];
    while (gates.length < 10) gates.push((await decide(run)).gate);
    expect(await finish(run)).toMatchObject({ run: 'Succeeded' });
    await people.adam.until(run.ref, hasEnded);
    for (const gate of gates)
      expect(await readSignedRecord(run, gate)).toMatchObject({
        gate: { nodeId: gate.nodeId },
        outcome: { state: 'Approved' },
      });
  });
});

describe.concurrent('a run that starts elsewhere', () => {
  it('is unchanged until the decision, whose signed record outlives it', async () => {
    const run = await submit('plan-and-apply');
    await untilOpen(run);
    await sleep(3000);
    await expectUntouched(run);
    const { gate, context } = await decide(run);
    expect(context?.files[0]?.text).toContain('will be destroyed');
    expect(await finish(run)).toMatchObject({ apply: 'Succeeded' });
    await people.adam.until(run.ref, hasEnded);

    await team.argo('delete', run.workflow);
    expect(await readSignedRecord(run, gate)).toMatchObject({
      outcome: { state: 'Approved', by: [ADAM] },
    });
  });

  it.each([
    ['resume', 'Bypassed'],
    ['stop', 'Cancelled'],
    ['delete', 'Cancelled'],
  ])('records argo %s as %s', async (command, state) => {
    const run = await submit('plain');
    await team.argo(command, run.workflow);
    expect(await untilClosed(run)).toMatchObject({
      state,
      reason: expect.stringContaining('outside Backstage'),
    });
    await people.adam.until(run.ref, hasEnded);
    expect(await findInInbox(run.workflow)).toBeUndefined();
  });

  it.each(['reject', 'approve'] as const)(
    'needs a new decision after %s and argo retry',
    async decision => {
      const run = await submit('plain');
      const first = await decide(run, { decision });
      await finish(run);
      await people.adam.until(run.ref, hasEnded);

      // Without these flags, Argo retries no suspend step, not even a failed one.
      await team.argo(
        'retry',
        run.workflow,
        '--restart-successful',
        '--node-field-selector=displayName=approve',
      );
      const second = await decide(run);
      expect(second.gate).toMatchObject({
        attempt: 2,
        nodeId: first.gate.nodeId,
      });
      expect(await finish(run)).toMatchObject({ run: 'Succeeded' });
      expect(await readSignedRecord(run, first.gate)).toMatchObject({
        decisions: [{ decision }],
      });
    },
  );

  it('runs nothing after a rejection in its exit handler', async () => {
    const run = await submit('teardown');
    await decide(run, { decision: 'reject' });
    expect((await finish(run)).destroy).not.toBe('Succeeded');
    expect(await people.adam.until(run.ref, hasEnded)).toMatchObject({
      state: 'Rejected',
    });
  });

  it('keeps waiting when its record is deleted, and gets a new one', async () => {
    const run = await submit('plain');
    const { uid } = await people.adam.client.getWorkload(run.ref);
    await people.petra.client.deleteWorkload(run.ref, uid);
    await until('the run is in the inbox again', async () => {
      const found = await findInInbox(run.workflow);
      return found && found.uid !== uid;
    });
    await expectUntouched(run);
    await decide(run);
    expect(await finish(run)).toMatchObject({ run: 'Succeeded' });
  });
});

describe('a connected namespace', () => {
  // All tests above ran without the optional role.
  it('launches a new ClusterWorkflowTemplate that matches a pattern, once its role is bound', async ({
    onTestFinished,
  }) => {
    const kind = 'ClusterWorkflowTemplate';
    const name = `${team.name}-deploy`;
    const role = '--clusterrole=agent-workloads-portal-cluster-templates';
    onTestFinished(async () => {
      await team.kubectl([
        'delete',
        'clusterworkflowtemplate,clusterrolebinding',
        name,
        '--ignore-not-found',
      ]);
    });
    await team.add({
      apiVersion: 'argoproj.io/v1alpha1',
      kind,
      metadata: { name },
      spec: { entrypoint: 'main', ...SPECS.plain },
    });
    await expect(launch(name, {}, kind)).rejects.toThrow(
      "can't read ClusterWorkflowTemplates",
    );
    expect(JSON.stringify(await people.petra.client.getSetup())).toContain(
      role,
    );

    await team.kubectl([
      'create',
      'clusterrolebinding',
      name,
      role,
      `--user=${PORTAL.user}`,
    ]);
    await people.rita.untilPipeline(name);
    const run = await launch(name, {}, kind);
    await decide(run);
    expect(await finish(run)).toMatchObject({ apply: 'Succeeded' });
    const { metadata } = await team.readWorkflow(run.workflow);
    expect(metadata.labels).toMatchObject({
      'workflows.argoproj.io/cluster-workflow-template': name,
    });
  });

  it('refuses provisioning, although the config allows its name', async () => {
    const { client } = people.petra;
    const manifests = [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: team.name } },
    ];
    const refusal = /is a connected namespace/;
    await expect(client.applyManifests(CLUSTER, { manifests })).rejects.toThrow(
      refusal,
    );
    await expect(client.deleteEnvironment(place)).rejects.toThrow(refusal);
    const { body } = await admin.get(`/api/v1/namespaces/${team.name}`);
    expect(body.status.phase).toBe('Active');
    expect(body.metadata.labels).toEqual({
      'kubernetes.io/metadata.name': team.name,
    });
  });

  it.each([PORTAL, PROVISIONER])(
    'hides its Secrets from $name',
    async ({ user }) => {
      const { status } = await admin
        .as(user)
        .get(`/api/v1/namespaces/${team.name}/secrets/s3`);
      expect(status).toBe(403);
    },
  );
});
