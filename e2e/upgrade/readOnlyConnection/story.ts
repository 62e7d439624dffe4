import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { hasEnded, type People } from '../../Person';
import { findOutsideRun } from '../connectedRuns/story';

export const READ_ONLY = { cluster: 'embedded', namespace: 'team-reports' };
export const READ_ONLY_WORKFLOWS = `/apis/argoproj.io/v1alpha1/namespaces/${READ_ONLY.namespace}/workflows`;
/** The names of Workflows. */
export const PAUSED = 'paused-report';
export const FAILED = 'failed-report';

const buildWorkflow = (name: string, step: object) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Workflow',
  metadata: { name },
  spec: {
    entrypoint: 'main',
    templates: [
      { name: 'main', steps: [[{ name: 'report', template: 'report' }]] },
      { name: 'report', ...step },
    ],
  },
});

/** Leaves two runs in a namespace that is connected read-only. One has failed, and one is paused at a `suspend` step. */
export async function startReadOnlyRuns(
  { petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await cluster.create('/api/v1/namespaces', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: READ_ONLY.namespace },
  });
  const container = {
    image: 'busybox:1.37',
    command: ['sh', '-c', 'echo The warehouse is offline; exit 1'],
  };
  for (const workflow of [
    buildWorkflow(FAILED, { container }),
    buildWorkflow(PAUSED, { suspend: {} }),
  ])
    await cluster.create(READ_ONLY_WORKFLOWS, workflow);
  await petra.until(await findOutsideRun(petra, FAILED, READ_ONLY), hasEnded);
  await petra.until(
    await findOutsideRun(petra, PAUSED, READ_ONLY),
    ({ wait }) => wait?.state === 'Paused',
  );
}
