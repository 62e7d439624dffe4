import { setTimeout as sleep } from 'node:timers/promises';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { isWaiting, type People, type Person } from '../../Person';

export const CONNECTED = { cluster: 'embedded', namespace: 'team-platform' };
export const CONNECTED_ARGO = `/apis/argoproj.io/v1alpha1/namespaces/${CONNECTED.namespace}`;
const TEMPLATE = 'plan-and-apply';

export const LAUNCHED = { ...CONNECTED, name: 'launched-plan' };
/** The names of Workflows. The backend names their workloads. */
export const OUTSIDE = 'outside-plan';
export const HALF_APPROVED = 'half-approved-plan';

/** Waits for the workload that records a Workflow. */
export async function findOutsideRun(
  { client }: Person,
  workflow: string,
  place = CONNECTED,
): Promise<WorkloadRef> {
  for (;;) {
    const { items } = await client.listWorkloads(place);
    const run = items.find(one => one.external?.workflowName === workflow);
    if (run) return { ...place, name: run.name };
    await sleep(500);
  }
}

/** Does what `argo submit --from` does. */
export const submitWorkflow = (
  cluster: EmbeddedApi,
  name: string,
  template: string,
  values: Record<string, string>,
): Promise<void> =>
  cluster.create(`${CONNECTED_ARGO}/workflows`, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      name,
      labels: { 'workflows.argoproj.io/workflow-template': template },
    },
    spec: {
      workflowTemplateRef: { name: template },
      arguments: {
        parameters: Object.entries(values).map(([key, value]) => ({
          name: key,
          value,
        })),
      },
    },
  });

/** Leaves three waiting runs. Rita launched one. The others started outside Backstage, and one has one of two approvals. */
export async function startConnectedRuns(
  { rita, adam }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await rita.untilPipeline(TEMPLATE);
  await rita.client.launch(
    {
      ...LAUNCHED,
      objective: 'Upgrade the production database.',
      pipeline: { name: TEMPLATE },
      parameters: { stack: 'production' },
    },
    { idempotencyKey: LAUNCHED.name },
  );
  await submitWorkflow(cluster, OUTSIDE, TEMPLATE, { stack: 'staging' });
  await submitWorkflow(cluster, HALF_APPROVED, TEMPLATE, {
    stack: 'production',
  });
  await adam.until(LAUNCHED, isWaiting);
  await adam.until(await findOutsideRun(adam, OUTSIDE), isWaiting);
  await adam.decide(await findOutsideRun(adam, HALF_APPROVED), {
    decision: 'approve',
  });
}
