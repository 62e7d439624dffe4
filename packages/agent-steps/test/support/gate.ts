/* eslint-disable @backstage/no-forbidden-package-imports -- the only place where these tests use the portal's gate, which is not for others */
import { Readable } from 'node:stream';
import {
  aTemplate,
  NODE_IDS,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils';
import {
  aCluster,
  launched,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/testUtils/reconcilerHarness';
import type {
  ArgoWorkflowSpec,
  Workflow,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/types';

export type {
  ArgoTemplate,
  ArgoWorkflowSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/argo/types';
export { RegoPolicyEvaluator } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/RegoPolicyEvaluator';
export { lintTemplate } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/domain/pipeline/lint';

/** A run that waits at its gate with a proposal of the step `dom`. */
export async function openGate(
  spec: ArgoWorkflowSpec,
  proposal: string,
  policy: NonNullable<Parameters<typeof aCluster>[0]>['policy'],
) {
  const cluster = aCluster({ policy });
  // The first evaluation starts OPA.
  cluster.ports.policyTimeoutMs = 30_000;
  cluster.artifacts.store = {
    list: async () => [],
    async read({ key }) {
      const text = key.endsWith('proposal.json') ? proposal : '{}';
      const length = Buffer.byteLength(text);
      const body = Readable.from([Buffer.from(text)]);
      return { body, contentLength: length, totalLength: length };
    },
  };
  cluster.store.put(aTemplate({ spec }));
  const approvers = ['group:default/risk'];
  const approval = { mode: 'PolicyThenManual' as const, approvers };
  cluster.store.put(launched({ spec: { approval } }));
  await cluster.settle();
  const run = cluster.argo('waiting');
  const dom = run.status?.nodes?.[NODE_IDS.dom];
  if (!dom) throw new Error('The run has no step dom.');
  const key = `runs/demo/workload-uid-1/competitors/${run.metadata.uid}/dom/proposal.json`;
  const outputs = { artifacts: [{ name: 'proposal', s3: { key } }] };
  cluster.store.put<Workflow>({
    ...run,
    status: {
      ...run.status,
      nodes: { ...run.status?.nodes, [dom.id]: { ...dom, outputs } },
      storedWorkflowTemplateSpec: spec,
    },
  });
  await cluster.settle();
  return cluster;
}
