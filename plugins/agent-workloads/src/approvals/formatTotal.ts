import type { addAmounts } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatSums } from '../shared/format/formatSums';
import type { Text } from '../shared/hooks/useText';

/** The total amount of some actions, e.g. "1,037.50 EUR". Empty if they have no amounts. */
export function formatTotal(
  t: Text,
  { sums, unreadable }: ReturnType<typeof addAmounts>,
): string {
  return unreadable > 0
    ? t('approvals.unreadable', { count: unreadable })
    : formatSums(t, sums);
}
