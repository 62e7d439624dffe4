import {
  defaultAnswer,
  type AgentQuestion,
  type Approval,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** What people or the policy approved. */
export type Approved = Pick<Approval, 'by' | 'comment' | 'answers'> &
  Pick<Proposal, 'actions'>;

/** An approval of everything, for a dry run. */
export function createDryRunApproval({
  actions,
  questions = [],
}: Proposal): Approved {
  const answers = Object.fromEntries(
    questions.map(question => [question.id, createDryRunAnswer(question)]),
  );
  return { by: [], actions, answers };
}

function createDryRunAnswer(
  question: AgentQuestion,
): string | number | boolean {
  const [first = ''] = question.enum ?? [];
  const examples = { string: first, number: Number(first), boolean: false };
  return defaultAnswer(question) ?? examples[question.type];
}
