import { addAmounts } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../../shared/hooks/useText';
import { type JudgedAction, mustStayVisible } from './proposal';
import { formatSums } from '../../shared/format/formatSums';
import { type Draft, selectedActions } from '../decision/selection';

/** Actions about which the policy has decided, behind one line. */
export type Fold = {
  verdict: 'allow' | 'deny';
  actions: readonly JudgedAction[];
};

/** Ids of actions that people should see whatever their verdict: changed and excluded ones, and those of earlier attempts. */
export function noteworthyIds(
  actions: readonly JudgedAction[],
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

/** Folds what needs no person. If all actions have the same verdict, there is nothing to make room for. */
export function foldActions(
  actions: readonly JudgedAction[],
  isNoteworthy: (id: string) => boolean,
): { shown: readonly JudgedAction[]; folds: readonly Fold[] } {
  if (new Set(actions.map(({ verdict }) => verdict)).size < 2)
    return { shown: actions, folds: [] };
  const folds = (['allow', 'deny'] as const)
    .map(verdict => ({
      verdict,
      actions: actions.filter(
        one =>
          one.verdict === verdict &&
          !isNoteworthy(one.id) &&
          !mustStayVisible(one),
      ),
    }))
    .filter(fold => fold.actions.length > 0);
  const folded = new Set(folds.flatMap(fold => fold.actions));
  return { shown: actions.filter(action => !folded.has(action)), folds };
}

/** E.g. "55 allowed by policy · 2,300.00 EUR". It also tells what people changed behind the line. */
export function formatFold(
  t: Text,
  { verdict, actions }: Fold,
  draft: Draft,
  isManual: boolean,
): string {
  const selected = selectedActions(actions, draft);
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
