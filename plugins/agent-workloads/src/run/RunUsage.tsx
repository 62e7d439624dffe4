import type { ModelUsage } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../shared/components/Muted';
import { formatCost } from '../shared/format/formatCost';
import { resolveLocale } from '../shared/format/time';
import { useText } from '../shared/hooks/useText';

/** What an attempt's model calls cost, and why the real figures may be higher. */
export const RunUsage = ({ usage }: { usage: ModelUsage }) => {
  const { costUsd, inputTokens, outputTokens, isLowerBound, problem } = usage;
  const t = useText();
  const locale = resolveLocale(t('common.locale'), navigator.languages);
  const amount = t('workload.usage.inAndOut', {
    input: inputTokens.toLocaleString(locale),
    output: outputTokens.toLocaleString(locale),
  });
  const parts = [
    (costUsd !== 0 || isLowerBound) &&
      t('workload.usage.cost', { cost: formatCost(t, costUsd, isLowerBound) }),
    inputTokens + outputTokens > 0 &&
      t('workload.usage.tokens', {
        tokens: isLowerBound ? t('common.atLeast', { amount }) : amount,
      }),
    usage.limitReached && t('workload.usage.limit'),
    problem,
  ];
  const text = parts.filter(Boolean).join(' · ');
  return (
    text && (
      <Muted as="div" style={{ marginTop: 6 }}>
        {text}
      </Muted>
    )
  );
};
