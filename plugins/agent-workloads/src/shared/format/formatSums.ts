import {
  formatMoney,
  type Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { resolveLocale } from './time';
import type { Text } from '../hooks/useText';

/** E.g. "65.00 EUR + 5,000 JPY". Empty if there is nothing to add up. */
export function formatSums(t: Text, sums: readonly Money[]): string {
  const locale = resolveLocale(t('common.locale'), navigator.languages);
  return sums.map(money => formatMoney(money, locale)).join(' + ');
}
