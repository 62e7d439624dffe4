import { useState } from 'react';
import { getPinnedIds } from './folds';
import type { EvaluatedAction } from './proposal';
import type { Draft } from '../decision/selection';

/**
 * The IDs of actions that are never collapsed. Computed once, so that rows
 * don't move while the user edits.
 */
export function usePinnedActions(
  actions: readonly EvaluatedAction[],
  draft: Draft,
  /** False until the page knows the user, and so the draft that the browser has kept. */
  isDraftKnown: boolean,
): ReadonlySet<string> {
  const [pinned, setPinned] = useState<ReadonlySet<string>>();
  if (pinned) return pinned;
  const ids = getPinnedIds(actions, draft);
  if (isDraftKnown) setPinned(ids);
  return ids;
}
