import { InputError } from '@backstage/errors';
import {
  parseProposal,
  proposalNotes,
  type ApprovalRequest,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

type ProposalInput = Pick<
  ApprovalRequest,
  'description' | 'actions' | 'questions'
>;

/** A template does exactly what it proposes, so it reports full confidence. */
export const CONFIDENCE = 1;

/** Backstage fails a task whose outputs contain one of these keys. */
const RESERVED_IDS = ['__proto__', 'constructor', 'prototype'];

/** Builds the proposal for the gate. Throws if the gate would find it invalid. */
export function buildProposal(request: ProposalInput): Proposal {
  const parsed = parseProposal(serializeProposal(request));
  if ('problem' in parsed)
    throw new InputError(`Nobody could approve this: ${parsed.problem}`);
  const { proposal } = parsed;
  for (const [, id] of listOutputKeys(proposal))
    if (RESERVED_IDS.includes(id))
      throw new InputError(
        `Choose another id than ${id}. Backstage reserves it, so this task could not continue after an approval`,
      );
  // Drops undefined fields, so that it can be compared with the proposal that the API returns.
  return JSON.parse(JSON.stringify(proposal));
}

/** Warnings for the template's author about a valid request. */
export function listAuthorWarnings(request: ProposalInput): string[] {
  const inBrackets = listOutputKeys(buildProposal(request))
    .filter(([, id]) => !/^[a-z_]\w*$/i.test(id))
    .map(([output, id]) => `${output}[${JSON.stringify(id)}]`);
  return [
    ...proposalNotes(serializeProposal(request)),
    ...inBrackets.map(
      output => `The next steps find ${output} only with these brackets`,
    ),
  ];
}

function serializeProposal({
  description: summary,
  actions,
  questions,
}: ProposalInput): string {
  return JSON.stringify({
    summary,
    confidence: CONFIDENCE,
    actions,
    questions,
  });
}

/** The output and key under which later steps find each action and answer. */
function listOutputKeys({ actions, questions = [] }: Proposal) {
  return [
    ...actions.map(({ id }) => ['actions', id] as const),
    ...questions.map(({ id }) => ['answers', id] as const),
  ];
}
