import { createExamples } from '../support';

export const examples = createExamples(
  {
    id: 'pipeline',
    name: 'Apply the pipeline',
    action: 'argo:workflow-template:apply',
  },
  {
    'Lint and apply a pipeline that an earlier step rendered': {
      cluster: 'embedded',
      namespace: 'team-a',
      path: 'pipeline/workflowtemplate.yaml',
    },
    'Add labels, and fail on lint warnings': {
      cluster: 'embedded',
      namespace: 'team-a',
      path: 'pipeline/workflowtemplate.yaml',
      labels: { 'agent-workloads.io/launchable': 'true' },
      failOnWarnings: true,
    },
  },
);
