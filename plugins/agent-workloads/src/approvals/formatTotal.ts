import {
  addAmounts,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatSums } from '../shared/format/formatSums';
import type { Text } from '../shared/hooks/useText';

/** The total amount of the actions, e.g. "1,037.50 EUR". Empty if they have no amounts. */
export function formatTotal(
  t: Text,
  actions: readonly ProposedAction[],
): string {
  const { sums, unreadable } = addAmounts(actions);
  return unreadable > 0
    ? t('approvals.unreadable', { count: unreadable })
    : formatSums(t, sums);
}
