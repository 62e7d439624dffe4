import type { Text } from '../hooks/useText';
import { resolveLocale } from './time';

/** E.g. "$1.20", "at least $0.0004" or "unknown". */
export function formatCost(
  t: Text,
  costUsd: number | undefined,
  isLowerBound: boolean,
): string {
  if (costUsd === undefined || (costUsd === 0 && isLowerBound))
    return t('common.unknown');
  const locale = resolveLocale(t('common.locale'), navigator.languages);
  const amount = costUsd.toLocaleString(locale, {
    style: 'currency',
    currency: 'USD',
    // A fraction of a cent must not look like nothing.
    ...(costUsd > 0 && costUsd < 0.01 && { maximumSignificantDigits: 2 }),
  });
  return isLowerBound ? t('common.atLeast', { amount }) : amount;
}
