import { addAmounts } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import { type EvaluatedAction, mustStayVisible } from './proposal';
import { formatSums } from '../../shared/format/formatSums';
import { type Draft, getSelectedActions } from '../decision/selection';

/** A collapsed group of actions that the policy allowed or denied. */
export type Fold = {
  verdict: 'allow' | 'deny';
  actions: readonly EvaluatedAction[];
};

/** Ids of actions that people should see whatever their verdict: changed and excluded ones, and those of earlier attempts. */
export function getPinnedIds(
  actions: readonly EvaluatedAction[],
  draft: Draft,
): ReadonlySet<string> {
  return new Set(
    actions
      .filter(
        ({ id, before }) =>
          before || draft.excluded.has(id) || draft.edited.has(id),
      )
      .map(({ id }) => id),
  );
}

/** Collapses the actions that need no review, unless all actions have the same verdict. */
export function foldActions(
  actions: readonly EvaluatedAction[],
  isPinned: (id: string) => boolean,
): { shown: readonly EvaluatedAction[]; folds: readonly Fold[] } {
  if (new Set(actions.map(({ verdict }) => verdict)).size < 2)
    return { shown: actions, folds: [] };
  const folds = (['allow', 'deny'] as const)
    .map(verdict => ({
      verdict,
      actions: actions.filter(
        one =>
          one.verdict === verdict && !isPinned(one.id) && !mustStayVisible(one),
      ),
    }))
    .filter(fold => fold.actions.length > 0);
  const folded = new Set(folds.flatMap(fold => fold.actions));
  return { shown: actions.filter(action => !folded.has(action)), folds };
}

/**
 * E.g. "55 allowed by policy · 2,300.00 EUR", followed by the numbers of
 * excluded and edited actions in the group.
 */
export function formatFold(
  t: Text,
  { verdict, actions }: Fold,
  draft: Draft,
  isManual: boolean,
): string {
  const selected = getSelectedActions(actions, draft);
  const { sums, unreadable } = addAmounts(selected);
  const counts = {
    excluded: actions.length - selected.length,
    changed: selected.filter(({ id }) => draft.edited.has(id)).length,
  };
  return [
    t(`gate.fold.${isManual && verdict === 'allow' ? 'more' : verdict}`, {
      number: String(actions.length),
    }),
    unreadable > 0
      ? t('gate.noTotal', { count: unreadable })
      : formatSums(t, sums),
    ...(['excluded', 'changed'] as const)
      .filter(what => counts[what] > 0)
      .map(what => t(`gate.count.${what}`, { number: String(counts[what]) })),
  ]
    .filter(Boolean)
    .join(' · ');
}
