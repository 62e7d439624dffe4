import { createExamples } from '../support';

export const examples = createExamples(
  {
    id: 'remove',
    name: 'Remove the environment',
    action: 'agent-workload:environment:delete',
  },
  {
    'Remove an environment with everything in it': {
      cluster: 'embedded',
      namespace: 'team-a',
      timeout: 600,
    },
  },
);
