import { createExamples } from '../support';

export const examples = createExamples(
  {
    id: 'trial',
    name: 'Test the environment',
    action: 'agent-workload:environment:test',
  },
  {
    'Test an environment after applying it': {
      cluster: 'embedded',
      namespace: 'team-a',
    },
  },
);
