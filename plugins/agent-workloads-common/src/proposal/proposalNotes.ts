import type { AgentQuestion } from '../api';
import { defaultAnswer } from './defaultAnswer';
import { parametersForm } from './parametersForm';
import { parseProposal } from './parseProposal';

/**
 * Returns warnings for the author of a valid proposal: parameters that approvers can't edit, and default answers
 * that are ignored. The warnings don't prevent approval.
 * @public
 */
export function proposalNotes(text: string): string[] {
  const reading = parseProposal(text);
  if ('problem' in reading) return [];
  const { actions, questions = [] } = reading.proposal;
  const written: { questions?: AgentQuestion[] | null } = JSON.parse(text);
  const isUnused = (question: AgentQuestion, place: number) =>
    defaultAnswer(question) === undefined &&
    (written.questions?.[place]?.default ?? undefined) !== undefined;
  return [
    ...actions.flatMap(({ schema }, place) =>
      (schema ? parametersForm(schema).fixed : []).map(
        ({ name, keyword }) =>
          `actions[${place}].schema: people can't edit ${
            name || 'the parameters'
          }, because the portal has no field for "${keyword}"`,
      ),
    ),
    ...questions.flatMap((question, place) =>
      isUnused(question, place)
        ? `questions[${place}].default is no possible answer, so people start without one`
        : [],
    ),
  ];
}
