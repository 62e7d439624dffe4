import type { EmbeddedApi } from '../browser/EmbeddedApi';
import type { People } from '../Person';

export const ORDERS = { cluster: 'embedded', namespace: 'team-orders' };
/** It needs two approvals before it starts. */
export const DEPLOY = 'deploy';
/** It has no gate. */
export const PREVIEW = 'preview';

const buildTemplate = (name: string) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'WorkflowTemplate',
  metadata: { name },
  spec: {
    entrypoint: 'main',
    arguments: { parameters: [{ name: 'version', value: '1.0.0' }] },
    templates: [
      { name: 'main', steps: [[{ name: 'install', template: 'install' }]] },
      {
        name: 'install',
        container: {
          image: 'busybox:1.37',
          command: ['echo', 'Installed {{workflow.parameters.version}}'],
        },
      },
    ],
  },
});

/** Creates the connected namespace of the stories about Run again. Each has its own template, so neither has newer runs. */
export async function createOrdersNamespace(
  { rita }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await cluster.create('/api/v1/namespaces', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: ORDERS.namespace },
  });
  for (const name of [DEPLOY, PREVIEW]) {
    await cluster.create(
      `/apis/argoproj.io/v1alpha1/namespaces/${ORDERS.namespace}/workflowtemplates`,
      buildTemplate(name),
    );
    await rita.untilPipeline(name);
  }
}
