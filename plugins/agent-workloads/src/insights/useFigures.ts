import type { InsightFigures } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatCost } from '../shared/format/formatCost';
import { resolveLocale } from '../shared/format/time';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { insightMessages } from './texts';

export type Figure = keyof typeof insightMessages.figure;
export const FIGURES = Object.keys(insightMessages.figure) as Figure[];

/** Formats figures and days in the language of the page. */
export function useFigures() {
  const t = useText();
  const { duration } = useTimeFormat();
  const locale = resolveLocale(t('common.locale'), navigator.languages);
  // The median is an estimate, so a second unit would claim too much. The longest wait is rounded alike, so that it is never the shorter one.
  const formatWait = (seconds: number): string => {
    const unit = [3600, 60].find(size => seconds >= 3 * size) ?? 1;
    return duration(Math.round(seconds / unit) * unit * 1000);
  };
  return {
    formatWait,
    format(figures: InsightFigures, name: Figure): string {
      const { [name]: value, isCostLowerBound } = figures;
      if (name === 'costUsd')
        return value || isCostLowerBound
          ? formatCost(t, value, isCostLowerBound)
          : '–';
      if (value === undefined) return '–';
      return name === 'medianSeconds'
        ? formatWait(value)
        : value.toLocaleString(locale);
    },
    /** A day such as 2026-12-24 is the same day in every time zone. */
    formatDay: (
      day: string,
      options: Intl.DateTimeFormatOptions = { dateStyle: 'medium' },
    ) =>
      new Date(day).toLocaleDateString(locale, { ...options, timeZone: 'UTC' }),
  };
}
