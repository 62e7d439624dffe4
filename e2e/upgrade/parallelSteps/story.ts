import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import type { People } from '../../Person';
import { answers, launch } from '../launch';
import { createRefundsPipeline } from '../pipelines';

export const SAME_STEP_NAME = 'same-step-name';

const TASKS = `
          - { name: eu, template: region, arguments: { parameters: [{ name: region, value: eu }] } }
          - { name: us, template: region, arguments: { parameters: [{ name: region, value: us }] } }`;

const TEMPLATES = `
    - name: region
      inputs: { parameters: [{ name: region }] }
      steps:
        - - name: plan
            template: plan
            arguments: { parameters: [{ name: region, value: '{{inputs.parameters.region}}' }] }
    - name: plan
      inputs: { parameters: [{ name: region }] }
      outputs: { parameters: [{ name: summary, valueFrom: { path: /agent/out/plan.txt } }] }
      script:
        env: [{ name: REGION, value: '{{inputs.parameters.region}}' }]
        source: |
          require('fs').writeFileSync(process.env.AGENT_DIR + '/out/plan.txt', 'Plan for ' + process.env.REGION);`;

/** Leaves a gate with one of two approvals. Two parallel steps before it are called `plan`, and their outputs differ. */
export async function shareStepName(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await createRefundsPipeline(people.petra, cluster, SAME_STEP_NAME, [
    ['        tasks:', `$&${TASKS}`],
    ['depends: propose', "depends: 'propose && eu && us'"],
    ['\n  templates:', `$&${TEMPLATES}`],
  ]);
  await launch(people, SAME_STEP_NAME, {
    pipeline: { name: SAME_STEP_NAME },
    approval: {
      approvers: ['user:default/adam', 'user:default/petra'],
      requiredApprovals: 2,
      onTimeout: 'Hold',
    },
  });
  await people.adam.decide(SAME_STEP_NAME, {
    decision: 'approve',
    selection: { answers },
  });
}
