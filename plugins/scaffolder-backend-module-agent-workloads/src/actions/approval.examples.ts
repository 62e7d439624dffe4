import { createExamples } from '../support';

const create = {
  id: 'create',
  kind: 'create-database',
  title: 'Create a large PostgreSQL',
  parameters: { amount: 240 },
};

export const examples = createExamples(
  {
    id: 'approval',
    name: 'Ask for approval',
    action: 'agent-workload:approval',
  },
  {
    'Require one approval from the platform team': {
      title: 'New database for the shop',
      actions: [create],
      approvers: ['group:default/platform'],
    },
    'Allow auto-approval, and otherwise require two approvals, including one from finance':
      {
        title: 'New database for the shop',
        actions: [{ ...create, destructive: false }],
        mode: 'PolicyThenManual',
        approvers: ['group:default/platform'],
        mustInclude: ['group:default/finance'],
        requiredApprovals: 2,
      },
    'Ask approvers to choose a region, which later steps read from steps.approval.output.answers':
      {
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
