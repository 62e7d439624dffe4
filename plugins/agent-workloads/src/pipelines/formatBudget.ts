import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatCost } from '../shared/format/formatCost';
import type { Text } from '../shared/hooks/useText';

/** E.g. "$2.00 a run · $100.00 a month". */
export function formatBudget(t: Text, { budget }: PipelineView): string {
  if (!budget) return t('pipelines.budget.unreadable');
  const limits = (['runUsd', 'runTokens', 'monthUsd'] as const).flatMap(
    name => {
      const value = budget[name];
      if (value === undefined) return [];
      const limit =
        name === 'runTokens'
          ? value.toLocaleString(t('common.locale'))
          : formatCost(t, value, false);
      return t(`pipelines.budget.${name}`, { limit });
    },
  );
  return limits.join(' · ') || t('pipelines.budget.none');
}
