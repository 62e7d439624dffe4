import type {
  AgentQuestion,
  ProposedAction,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Parameters } from '../proposal/parameters';
import type { Draft } from './selection';

/** True if an approver entered an answer. The agent's own suggestion does not count. */
export const hasOwnAnswer = (
  draft: Draft,
  { id }: Pick<AgentQuestion, 'id'>,
): boolean => Boolean(draft.answers.get(id));

/** The part of a selection that Send back passes to the agent. Undefined if the approver changed nothing. */
export function toChangeRequest(
  { excluded, edited, answers = {} }: Selection,
  draft: Draft,
): Selection | undefined {
  const given = Object.entries(answers).filter(([id]) =>
    hasOwnAnswer(draft, { id }),
  );
  const request = {
    ...(excluded && { excluded }),
    ...(edited && { edited }),
    ...(given.length > 0 && { answers: Object.fromEntries(given) }),
  };
  return Object.keys(request).length > 0 ? request : undefined;
}

/** The changes that were sent back, matched to the proposal of the next attempt. */
export type RequestedChanges = {
  byAction: ReadonlyMap<string, Parameters | 'excluded'>;
  /** Answers, and changes to actions whose ids are gone. Undefined if there are none. */
  unmatched?: Selection;
};

export function matchRequestedChanges(
  { excluded = [], edited = {}, answers = {} }: Selection,
  actions: readonly ProposedAction[],
): RequestedChanges {
  const ids = new Set(actions.map(({ id }) => id));
  const edits = Object.entries(edited);
  const unmatched = {
    excluded: excluded.filter(id => !ids.has(id)),
    edited: Object.fromEntries(edits.filter(([id]) => !ids.has(id))),
    answers,
  };
  return {
    byAction: new Map<string, Parameters | 'excluded'>([
      ...edits,
      ...excluded.map(id => [id, 'excluded'] as const),
    ]),
    ...(Object.values(unmatched).some(part => Object.keys(part).length > 0) && {
      unmatched,
    }),
  };
}
