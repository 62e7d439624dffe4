import { describe, it } from 'vitest';
import { CONNECTED_ARGO } from '../connectedRuns/story';
import { UP_TO_0_7 } from '../releases';
import type { Product } from '../startOnRecording';
import { FAILING_CRON, listCronNotifications, MISSING_TEMPLATE } from './story';

const PROBLEM = `The WorkflowTemplate ${MISSING_TEMPLATE} doesn't exist`;

export function describeFailingCron(
  file: string,
  getProduct: () => Product,
): void {
  // A notification keeps the title that its release gave it.
  const state = UP_TO_0_7.includes(file) ? 'Failing' : 'Can’t start';
  describe.concurrent('a CronWorkflow that was reported as failing', () => {
    it("keeps its owner's notification, and its problem until the template exists", async ({
      expect,
    }) => {
      const { people, cluster } = getProduct();
      const { petra } = people;
      const readProblem = async () =>
        (await petra.client.getCronWorkflow(FAILING_CRON)).problem;
      expect(await readProblem()).toContain(PROBLEM);
      expect(await listCronNotifications(petra)).toMatchObject([
        {
          payload: {
            title: `${state}: ${FAILING_CRON.name} in ${FAILING_CRON.namespace}`,
            description: expect.stringContaining(PROBLEM),
          },
        },
      ]);

      const container = { image: 'busybox:1.37', command: ['true'] };
      await cluster.create(`${CONNECTED_ARGO}/workflowtemplates`, {
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'WorkflowTemplate',
        metadata: { name: MISSING_TEMPLATE },
        spec: { entrypoint: 'main', templates: [{ name: 'main', container }] },
      });
      // Without a change, the embedded cluster keeps its error until its next periodic check.
      await cluster.patch(
        `${CONNECTED_ARGO}/cronworkflows/${FAILING_CRON.name}`,
        {
          metadata: { annotations: { 'example.com/synced': 'true' } },
        },
      );

      await expect.poll(readProblem, { timeout: 60_000 }).toBeUndefined();
    });
  });
}
