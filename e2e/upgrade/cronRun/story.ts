import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { hasEnded, type People } from '../../Person';
import { CONNECTED_ARGO, findOutsideRun } from '../connectedRuns/story';

export const CRON_WORKFLOW = 'nightly-backup';
/** The name of its Workflow. */
export const CRON_RUN = `${CRON_WORKFLOW}-1798761600`;

/** Leaves a failed run without a gate. It creates what Argo would, so that it needn't wait for a scheduled time. */
export async function failCronRun(
  { adam }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const container = {
    image: 'busybox:1.37',
    command: ['sh', '-c', 'echo The disk is full; exit 1'],
  };
  await cluster.create(`${CONNECTED_ARGO}/workflows`, {
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'Workflow',
    metadata: {
      name: CRON_RUN,
      labels: { 'workflows.argoproj.io/cron-workflow': CRON_WORKFLOW },
    },
    spec: {
      entrypoint: 'main',
      templates: [
        { name: 'main', steps: [[{ name: 'dump', template: 'dump' }]] },
        { name: 'dump', container },
      ],
    },
  });
  await adam.until(await findOutsideRun(adam, CRON_RUN), hasEnded);
}
