import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { hasEnded, signInAll, type People } from '../../Person';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS } from './support/portalSettings';
import { until } from './support/until';
import type { Live } from './support/workloads';

const PORT = 25_251;
const WAIT_MS = 180_000;
const SPECS: Record<string, object> = parse(
  readFileSync(join(__dirname, 'fixtures/output-workflows.yaml'), 'utf8'),
  { merge: true },
);

const team = new ArgoNamespace(`outputs-${Date.now().toString(36)}`);
const place = { cluster: CLUSTER, namespace: team.name };
let portal: PortalProcess;
let people: People;

/** Answers the run's gate, and returns the name of its Workflow. */
async function answer(ref: WorkloadRef): Promise<string> {
  await people.adam.decide(ref, {
    decision: 'approve',
    selection: { answers: { version: '1.0' } },
  });
  return until('the gate is answered', async () => {
    const output = await team.kubectl([
      'get',
      `agentworkload/${ref.name}`,
      '-o=json',
    ]);
    const { status }: Live = JSON.parse(output);
    return status.gates[0].state === 'Answered' && status.argoWorkflow.name;
  });
}

/** Starts a run outside Backstage, and answers its gate. */
async function submit(template: string, ...flags: string[]) {
  const workflow = await team.argo(
    'submit',
    `--from=workflowtemplate/${template}`,
    '--output=name',
    ...flags,
  );
  const { name } = await until(
    `${workflow} is in the inbox`,
    async () =>
      (
        await people.adam.client.listWorkloads({ waitingForMe: true })
      ).items.find(({ external }) => external?.workflowName === workflow),
    WAIT_MS,
  );
  const ref = { ...place, name };
  return { ref, workflow: await answer(ref) };
}

const findStep = ({ status }: Live, name: string): Live | undefined =>
  Object.values<Live>(status.nodes).find(node => node.displayName === name);

async function expectTerminated(ref: WorkloadRef, name: string) {
  const workflow = await team.untilCompleted(name);
  expect(findStep(workflow, 'deploy')?.inputs).toBeUndefined();
  expect(workflow.spec.shutdown).toBe('Terminate');
  expect(await people.adam.until(ref, hasEnded)).toMatchObject({
    phase: 'Failed',
    message: expect.stringContaining(
      'its evidence changed after the approval at the gate approve',
    ),
    conditions: expect.arrayContaining([
      expect.objectContaining({
        type: 'GateTampered',
        reason: 'OutputsChanged',
      }),
    ]),
  });
}

beforeAll(async () => {
  await team.create();
  await team.add(
    ...Object.entries(SPECS).map(([name, spec]) => ({
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'WorkflowTemplate',
      metadata: { name },
      spec: { entrypoint: 'main', ...spec },
    })),
    {
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'executor' },
    },
    {
      apiVersion: 'v1',
      kind: 'Secret',
      type: 'kubernetes.io/service-account-token',
      metadata: {
        name: 'executor.service-account-token',
        annotations: { 'kubernetes.io/service-account.name': 'executor' },
      },
    },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'gc' } },
  );
  // Argo's documentation gives these to the service account that deletes artifacts.
  await team.kubectl([
    'create',
    'role',
    'gc',
    '--verb=list,watch,patch',
    '--resource=workflowartifactgctasks,workflowartifactgctasks/status',
  ]);
  await team.kubectl([
    'create',
    'rolebinding',
    'gc',
    '--role=gc',
    `--serviceaccount=${team.name}:gc`,
  ]);
  await team.connect();
  portal = await PortalProcess.start(KubeApi.asAdmin(), PORT, {
    connectedNamespaces: [
      {
        namespace: team.name,
        owner: 'group:default/platform',
        approvers: ['group:default/approvers'],
        unknownRequester: 'allow',
        templates: [{ name: 'replacing', launchers: LAUNCHERS }],
        artifacts: { bucket: team.name, prefix: '' },
      },
    ],
  });
  people = await signInAll(portal.url);
  await people.rita.untilPipeline('replacing');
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

describe.concurrent(
  'a step that writes the task result of another node',
  () => {
    it.each([
      ['the output of a retried step', 'retried'],
      ['the output of a group', 'group'],
      ["the gate's answer", 'approve'],
    ])('ends an outside run by replacing %s', async (_what, victim) => {
      const { ref, workflow } = await submit(
        'replacing',
        `-p=victim=${victim}`,
      );
      await expectTerminated(ref, workflow);
    });

    it("ends a launched run by replacing a step's output", async () => {
      const ref = { ...place, name: 'launched' };
      await people.rita.client.launch(
        { ...ref, objective: 'Deploy', pipeline: { name: 'replacing' } },
        { idempotencyKey: randomUUID() },
      );
      await expectTerminated(ref, await answer(ref));
    });

    it("fails if only Argo's containers have a token", async () => {
      const run = await submit('protected');
      const workflow = await team.untilCompleted(run.workflow);
      expect(findStep(workflow, 'replace')?.phase).toBe('Failed');
      expect(JSON.stringify(workflow.status.nodes)).not.toContain('"replaced"');
      expect(workflow.spec.shutdown).toBeUndefined();
    });
  },
);

it('leaves a run alone that has retries, a loop, artifact GC, a daemon and a later branch', async () => {
  const { ref, workflow } = await submit('ordinary');
  await team.argo('resume', workflow);
  const failed = await team.untilCompleted(workflow);
  expect(failed.spec.shutdown).toBeUndefined();
  expect(findStep(failed, 'deploy')?.phase).toBe('Failed');
  const first = await people.adam.until(ref, hasEnded);

  await team.kubectl([
    'create',
    'configmap',
    workflow,
    '--from-literal=READY=yes',
  ]);
  await team.argo('retry', workflow);
  const second = await people.adam.until(
    ref,
    workload => workload.attempt === 2 && hasEnded(workload),
  );
  expect(second.phase).toBe('Completed');
  expect([...first.conditions, ...second.conditions]).not.toContainEqual(
    expect.objectContaining({ type: 'GateTampered' }),
  );
});
