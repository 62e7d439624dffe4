import type { RuleOffer } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sayDay, sayLimits } from '../../policies/sayRules';
import type { Text } from '../../shared/hooks/useText';
import { saySum } from '../../shared/format/saySum';

/** What people approved, and the question. */
export function formatQuestion(t: Text, offer: RuleOffer): string {
  const { approved, kind, limit, days } = offer;
  const facts = {
    approved: String(approved),
    kind,
    days: t('gate.offer.days', { count: days }),
  };
  return limit
    ? t('gate.offer.askUpTo', { ...facts, limit: saySum(t, [limit]) })
    : t('gate.offer.ask', facts);
}

/** How much the rule passes, and how long. */
export function formatBounds(t: Text, offer: RuleOffer): string {
  const limits = sayLimits(t, offer);
  const day = sayDay(t, offer.until);
  const bounds = limits
    ? t('gate.offer.limits', { limits, day })
    : t('gate.offer.until', { day });
  const free = offer.free?.join(', ');
  return free ? `${bounds} ${t('gate.offer.free', { free })}` : bounds;
}
