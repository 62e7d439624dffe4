import { useMemo, useSyncExternalStore } from 'react';
import { withLineComment } from '../../files/diff/lineComments';
import type { Selection } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { keptText, watchTexts } from '../../shared/keptTexts';
import { keepDraft, readDraft } from './keptDrafts';
import type { Parameters } from '../proposal/parameters';
import type { JudgedAction } from '../proposal/proposal';
import {
  type Draft,
  draftOf,
  withAnswer,
  withEdit,
  withoutEarly,
  withToggled,
} from './selection';

/** Changes which actions run after an approval, and with which parameters. */
export type OnSelect = {
  toggle(ids: readonly string[]): void;
  /** Without parameters, it undoes the change. */
  edit(action: JudgedAction, parameters?: Parameters): void;
};

/**
 * Starts with the selection of the last approver, so that the next one can confirm it. The browser keeps changes. The
 * functions to change it stay the same, so that rows don't render again.
 */
export function useDraft(
  /** Undefined while the user is not known, or can't decide. */
  name: string | undefined,
  last: Selection | undefined,
  proposed: readonly JudgedAction[],
) {
  const start = useMemo(() => draftOf(last, proposed), [last, proposed]);
  const text = useSyncExternalStore(watchTexts, () => name && keptText(name));
  const own = useMemo(() => readDraft(text)?.draft, [text]);
  const actions = useMemo(() => {
    // Reads the newest draft, because another tab can have changed it.
    const change = (next: (draft: Draft) => Draft) =>
      name && keepDraft(name, next(readDraft(keptText(name))?.draft ?? start));
    return {
      onSelect: {
        toggle: ids => change(draft => withToggled(draft, ids)),
        edit: (action, parameters) =>
          change(draft => withEdit(draft, action, parameters)),
      } satisfies OnSelect,
      onAnswer: (id: string, answer: string) =>
        change(draft => withAnswer(draft, id, answer)),
      onLineComment: (prefix: string, line: string) =>
        change(draft => ({
          ...draft,
          comment: withLineComment(draft.comment, prefix, line),
        })),
      onComment: (comment: string) => change(draft => ({ ...draft, comment })),
    };
  }, [name, start]);
  const draft = useMemo(
    () => withoutEarly(own ?? start, proposed),
    [own, start, proposed],
  );
  return { draft, ...actions };
}
