import { examplesOf } from '../support';

const create = {
  id: 'create',
  kind: 'create-database',
  title: 'Create a large PostgreSQL',
  parameters: { amount: 240 },
};

export const examples = examplesOf(
  {
    id: 'approval',
    name: 'Ask for approval',
    action: 'agent-workload:approval',
  },
  {
    'Ask one person of the platform team': {
      title: 'New database for the shop',
      actions: [create],
      approvers: ['group:default/platform'],
    },
    'Let the policy decide alone about what is cheap': {
      title: 'New database for the shop',
      actions: [{ ...create, destructive: false }],
      mode: 'PolicyThenManual',
      approvers: ['group:default/platform'],
      mustInclude: ['group:default/finance'],
      requiredApprovals: 2,
    },
    'Ask where to create it, and use steps.approval.output.answers': {
      title: 'New database for the shop',
      actions: [create],
      questions: [
        {
          id: 'region',
          text: 'Where should it run?',
          type: 'string',
          enum: ['eu-central', 'us-east'],
        },
      ],
    },
  },
);
