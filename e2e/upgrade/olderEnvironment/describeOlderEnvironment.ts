import { describe, expect, it } from 'vitest';
import type { Product } from '../startOnRecording';
import { ENVIRONMENT_ANSWERS, OLDER, PIPELINE_ANSWERS } from './story';

export function describeOlderEnvironment(getProduct: () => Product): void {
  describe.concurrent('an environment with older platform values', () => {
    it('is healthy, and keeps its answers and those values', async () => {
      const { people, cluster } = getProduct();
      const { checks, form, pipelines } =
        await people.petra.client.getEnvironment(OLDER);
      expect(checks.filter(({ healthy }) => !healthy)).toEqual([]);
      expect(form?.answers).toMatchObject(ENVIRONMENT_ANSWERS);
      expect(pipelines).toEqual(
        expect.arrayContaining([
          ENVIRONMENT_ANSWERS.pipeline,
          PIPELINE_ANSWERS.name,
        ]),
      );
      expect(
        await cluster.get(
          `/api/v1/namespaces/${OLDER.namespace}/configmaps/agent-workloads-environment`,
        ),
      ).toMatchObject({
        data: {
          change_image: 'registry.example.com/change-steps:older',
          allowed_hosts: '127.0.0.1:25299',
        },
      });
    });

    it('has a generated pipeline that the form shows whole, despite its toleration', async () => {
      const { people, cluster } = getProduct();
      const { name } = PIPELINE_ANSWERS;
      const { answers, notInForm } = await people.petra.client.getPipelineForm({
        ...OLDER,
        name,
      });
      expect({ answers, notInForm }).toEqual({
        answers: PIPELINE_ANSWERS,
        notInForm: [],
      });
      expect(
        await cluster.get(
          `/apis/argoproj.io/v1alpha1/namespaces/${OLDER.namespace}/workflowtemplates/${name}`,
        ),
      ).toMatchObject({ spec: { tolerations: [{ key: 'older-pool' }] } });
    });
  });
}
