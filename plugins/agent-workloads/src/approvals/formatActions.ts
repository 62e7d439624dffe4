import {
  addAmounts,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { saySum } from '../shared/format/saySum';
import type { Text } from '../shared/hooks/useText';

/** What actions pay together, e.g. "1,037.50 EUR". Empty if they have no amounts. */
export function formatTotal(
  t: Text,
  actions: readonly ProposedAction[],
): string {
  const { sums, unreadable } = addAmounts(actions);
  return unreadable > 0
    ? t('approvals.unreadable', { count: unreadable })
    : saySum(t, sums);
}

/** What a gate asks for, e.g. "5 actions · 1,037.50 EUR · 1 can't be undone". */
export function formatActions(
  t: Text,
  actions: readonly ProposedAction[],
): string {
  const destructive = actions.filter(one => one.destructive).length;
  return [
    t('approvals.actions', { count: actions.length }),
    formatTotal(t, actions),
    destructive > 0 &&
      t('approvals.destructive', { number: String(destructive) }),
  ]
    .filter(Boolean)
    .join(' · ');
}
