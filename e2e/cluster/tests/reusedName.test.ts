import { randomUUID } from 'node:crypto';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, assert, beforeAll, expect, it } from 'vitest';
import { hasEnded, signInAll, type People } from '../../Person';
import { ArgoNamespace } from './support/ArgoNamespace';
import { KubeApi } from './support/KubeApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER, LAUNCHERS } from './support/portalSettings';
import { until } from './support/until';
import { listWorkflows } from './support/workloads';

const PORT = 25_261;
const WAIT_MS = 180_000;
const PIPELINE = 'sales-report';
const OWNER = 'group:default/platform';
const APPROVERS = ['group:default/approvers'];

const admin = KubeApi.asAdmin();
const team = new ArgoNamespace(`reused-${Date.now().toString(36)}`);
const ref = { cluster: CLUSTER, namespace: team.name, name: 'monthly-report' };
let portal: PortalProcess;
let people: People;

beforeAll(async () => {
  await team.create();
  await team.add({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'WorkflowTemplate',
    metadata: { name: PIPELINE },
    spec: {
      entrypoint: 'report',
      arguments: { parameters: [{ name: 'month', value: '2026-01' }] },
      templates: [
        {
          name: 'report',
          container: {
            image: 'agent-workloads/busybox:1',
            command: ['sh', '-c', 'echo "sales of $MONTH" | tee /tmp/sales'],
            env: [{ name: 'MONTH', value: '{{workflow.parameters.month}}' }],
          },
          outputs: {
            artifacts: [
              { name: 'sales', path: '/tmp/sales', archive: { none: {} } },
            ],
          },
        },
      ],
    },
  });
  await team.connect();
  portal = await PortalProcess.start(admin, PORT, {
    connectedNamespaces: [
      {
        namespace: team.name,
        owner: OWNER,
        approvers: APPROVERS,
        unknownRequester: 'allow',
        templates: [
          { name: PIPELINE, parameters: ['month'], launchers: LAUNCHERS },
        ],
        artifacts: { bucket: team.name, prefix: '' },
      },
    ],
  });
  people = await signInAll(portal.url);
  await people.rita.untilPipeline(PIPELINE);
});

afterAll(async () => {
  try {
    // Only a running backend removes the finalizers of launched workloads.
    await team.kubectl(['delete', 'agentworkloads', '--all', '--timeout=90s']);
  } finally {
    await portal?.stop();
    await team.remove();
  }
});

const launch = (month: string) =>
  people.rita.client.launch(
    {
      ...ref,
      objective: 'Report the sales',
      pipeline: { name: PIPELINE },
      parameters: { month },
    },
    { idempotencyKey: randomUUID() },
  );

const apply = (month: string) =>
  team.add({
    apiVersion: 'agent-workloads.io/v1alpha1',
    kind: 'AgentWorkload',
    metadata: { name: ref.name },
    spec: {
      objective: 'Report the sales',
      owner: OWNER,
      approval: { mode: 'Manual', approvers: APPROVERS },
      orchestration: {
        workflowTemplateRef: { name: PIPELINE },
        parameters: { month },
      },
    },
  });

/** Lets the run end and deletes it, so that only History and the bucket have it. */
async function completeAndDelete(): Promise<WorkloadDetail> {
  const run = await people.petra.until(
    ref,
    seen => !seen.archived && hasEnded(seen),
  );
  expect(run.phase).toBe('Completed');
  expect(await listWorkflows(admin, ref)).toHaveLength(1);
  await team.kubectl(['delete', 'agentworkloads', ref.name, '--timeout=90s']);
  await until(
    'its Workflow and pod are gone',
    async () =>
      !(await team.kubectl(['get', 'workflows,pods', '-o', 'name'])).includes(
        ref.name,
      ),
    WAIT_MS,
  );
  return run;
}

async function readFromHistory({ uid }: WorkloadDetail) {
  const { petra } = people;
  const workload = { ...ref, uid };
  const { workflowName, nodes } = await petra.client.getAttempt(workload, 1);
  const nodeId = nodes.find(({ type }) => type === 'Pod')?.id;
  assert(nodeId);
  const sales = { workload, attempt: 1, nodeId, artifact: 'sales' };
  const file = await petra.client.readArtifact(sales);
  const log = await petra.ask(
    `/agent-workloads/workloads/${CLUSTER}/${team.name}/${ref.name}/attempts/1/nodes/${nodeId}/log?uid=${uid}`,
  );
  return { workflowName, file: await file.text(), log: await log.text() };
}

it('keeps the log and the files of each run that had the same name', async () => {
  await launch('2026-10');
  const october = await completeAndDelete();
  await launch('2026-11');
  const november = await completeAndDelete();
  await apply('2026-12');
  const december = await completeAndDelete();

  for (const [run, month, workflowName] of [
    [october, '2026-10', `${ref.name}-1`],
    [november, '2026-11', `${ref.name}-${november.uid.slice(0, 8)}-1`],
    [december, '2026-12', `${ref.name}-${december.uid.slice(0, 8)}-1`],
  ] as const)
    expect(await readFromHistory(run)).toEqual({
      workflowName,
      file: `sales of ${month}\n`,
      log: expect.stringContaining(`sales of ${month}`),
    });
});
