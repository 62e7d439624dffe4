import { useMemo, useSyncExternalStore } from 'react';
import { withLineComment } from '../../files/diff/lineComments';
import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getStoredItem, subscribeToStorage } from '../../shared/browserStorage';
import { saveDraft, parseDraft } from './draftStorage';
import type { Parameters } from '../proposal/parameters';
import type { EvaluatedAction } from '../proposal/proposal';
import {
  type Draft,
  toDraft,
  withAnswer,
  withEdit,
  omitEarlyActions,
  toggleActions,
} from './selection';

/** Changes which actions run after an approval, and with which parameters. */
export type SelectionHandlers = {
  toggle(ids: readonly string[]): void;
  /** Without parameters, it undoes the change. */
  edit(action: EvaluatedAction, parameters?: Parameters): void;
};

/**
 * The user's draft decision, stored in the browser. It starts from the last
 * approver's selection, so that the user can confirm it. The callbacks are
 * stable, to avoid re-rendering rows.
 */
export function useDraft(
  /** Undefined while the user is not known, or can't decide. */
  name: string | undefined,
  last: Selection | undefined,
  proposed: readonly EvaluatedAction[],
) {
  const initialDraft = useMemo(() => toDraft(last, proposed), [last, proposed]);
  const text = useSyncExternalStore(
    subscribeToStorage,
    () => name && getStoredItem(name),
  );
  const storedDraft = useMemo(() => parseDraft(text)?.draft, [text]);
  const actions = useMemo(() => {
    // Reads the newest draft, because another tab can have changed it.
    const change = (next: (draft: Draft) => Draft) =>
      name &&
      saveDraft(
        name,
        next(parseDraft(getStoredItem(name))?.draft ?? initialDraft),
      );
    return {
      onSelect: {
        toggle: ids => change(draft => toggleActions(draft, ids)),
        edit: (action, parameters) =>
          change(draft => withEdit(draft, action, parameters)),
      } satisfies SelectionHandlers,
      onAnswer: (id: string, answer: string) =>
        change(draft => withAnswer(draft, id, answer)),
      onLineComment: (prefix: string, line: string) =>
        change(draft => ({
          ...draft,
          comment: withLineComment(draft.comment, prefix, line),
        })),
      onComment: (comment: string) => change(draft => ({ ...draft, comment })),
    };
  }, [name, initialDraft]);
  const draft = useMemo(
    () => omitEarlyActions(storedDraft ?? initialDraft, proposed),
    [storedDraft, initialDraft, proposed],
  );
  return { draft, ...actions };
}
