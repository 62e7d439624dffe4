import { InputError } from '@backstage/errors';
import {
  parseProposal,
  proposalNotes,
  type ApprovalRequest,
  type Proposal,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

type Asked = Pick<ApprovalRequest, 'description' | 'actions' | 'questions'>;

/** A template does exactly what it says, so it is sure. */
export const CONFIDENCE = 1;

/** Backstage ends a task with such a name in its outputs. */
const RESERVED = ['__proto__', 'constructor', 'prototype'];

/** What people and the policy decide about. Throws what the gate would say, before anybody is asked. */
export function proposalOf(request: Asked): Proposal {
  const reading = parseProposal(textOf(request));
  if ('problem' in reading)
    throw new InputError(`Nobody could approve this: ${reading.problem}`);
  const { proposal } = reading;
  for (const [, id] of outputsOf(proposal))
    if (RESERVED.includes(id))
      throw new InputError(
        `Choose another id than ${id}. Backstage reserves it, so this task could not continue after an approval`,
      );
  // JSON has no undefined fields.
  return JSON.parse(JSON.stringify(proposal));
}

/** What the author of the template should know about a valid request. */
export function notesOn(request: Asked): string[] {
  const inBrackets = outputsOf(proposalOf(request))
    .filter(([, id]) => !/^[a-z_]\w*$/i.test(id))
    .map(([output, id]) => `${output}[${JSON.stringify(id)}]`);
  return [
    ...proposalNotes(textOf(request)),
    ...inBrackets.map(
      output => `The next steps find ${output} only with these brackets`,
    ),
  ];
}

function textOf({ description: summary, actions, questions }: Asked): string {
  return JSON.stringify({
    summary,
    confidence: CONFIDENCE,
    actions,
    questions,
  });
}

/** Where the next steps find what is approved. */
function outputsOf({ actions, questions = [] }: Proposal) {
  return [
    ...actions.map(({ id }) => ['actions', id] as const),
    ...questions.map(({ id }) => ['answers', id] as const),
  ];
}
