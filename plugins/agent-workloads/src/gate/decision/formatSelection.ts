import {
  addAmounts,
  type ProposedAction,
  type Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatSums } from '../../shared/format/formatSums';
import type { Text } from '../../shared/hooks/useText';

/** E.g. "2 actions excluded, 1 action changed". Empty if the approver changed nothing. */
export function formatSelection(t: Text, selection: Selection = {}): string {
  const { excluded = [], included = [], edited = {}, answers = {} } = selection;
  const counts = {
    excluded: excluded.length,
    included: included.length,
    changed: Object.keys(edited).length,
    answered: Object.keys(answers).length,
  };
  return (['excluded', 'included', 'changed', 'answered'] as const)
    .filter(what => counts[what] > 0)
    .map(what => t(`gate.selection.${what}`, { count: counts[what] }))
    .join(', ');
}

/** The total amount of the actions, e.g. "Total 1,037.50 EUR", or why it can't be calculated. */
export function formatTotal(
  t: Text,
  actions: readonly ProposedAction[],
): string {
  const { sums, unreadable } = addAmounts(actions);
  if (unreadable > 0) return t('gate.noTotal', { count: unreadable });
  return sums.length > 0 ? t('gate.total', { sum: formatSums(t, sums) }) : '';
}
