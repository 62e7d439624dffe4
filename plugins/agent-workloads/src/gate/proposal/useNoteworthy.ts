import { useState } from 'react';
import { noteworthyIds } from './folds';
import type { JudgedAction } from './proposal';
import type { Draft } from '../decision/selection';

/** The actions that were noteworthy when the page loaded. Later changes don't count, so that no row jumps. */
export function useNoteworthy(
  actions: readonly JudgedAction[],
  draft: Draft,
  /** False until the page knows the user, and so the draft that the browser has kept. */
  isDraftKnown: boolean,
): ReadonlySet<string> {
  const [kept, setKept] = useState<ReadonlySet<string>>();
  if (kept) return kept;
  const ids = noteworthyIds(actions, draft);
  if (isDraftKnown) setKept(ids);
  return ids;
}
