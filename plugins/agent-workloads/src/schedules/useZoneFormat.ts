import { useMemo } from 'react';
import { resolveLocale } from '../shared/format/time';
import { useText } from '../shared/hooks/useText';
import { isKnownZone } from './timeZone';

type Format = (iso: string) => string;

/** Formats a job's past times. */
export type ZoneFormat = {
  /** The time zone that it uses. */
  zone: string;
  /** E.g. "Dec". */
  month: Format;
  /** E.g. "15". */
  day: Format;
  /** E.g. "Tue, Dec 15". */
  date: Format;
  /** E.g. "14:00", which fits into a cell in every language. */
  clock: Format;
  /** E.g. "Tue, Dec 15, 14:00". */
  dateTime: Format;
};

/** An older time, whose backfill failed, is shown with its year. */
const RECENT_MS = 100 * 24 * 3_600_000;
const DATE = { weekday: 'short', day: 'numeric', month: 'short' } as const;
const CLOCK = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;

/** Formats times in a job's time zone. Uses UTC if it has none, or one that this browser doesn't know. */
export function useZoneFormat(timeZone = 'UTC'): ZoneFormat {
  const language = useText()('common.locale');
  return useMemo(() => {
    const locale = resolveLocale(language, navigator.languages);
    const zone = isKnownZone(timeZone) ? timeZone : 'UTC';
    const create = (options: Intl.DateTimeFormatOptions): Format => {
      const format = new Intl.DateTimeFormat(locale, {
        ...options,
        timeZone: zone,
      });
      return iso => format.format(new Date(iso));
    };
    const createDated = (options: Intl.DateTimeFormatOptions): Format => {
      const [recent, old] = [
        create(options),
        create({ ...options, year: 'numeric' }),
      ];
      return iso =>
        (Date.now() - Date.parse(iso) < RECENT_MS ? recent : old)(iso);
    };
    return {
      zone,
      month: create({ month: 'short' }),
      day: create({ day: 'numeric' }),
      date: createDated(DATE),
      clock: create(CLOCK),
      dateTime: createDated({ ...DATE, ...CLOCK }),
    };
  }, [language, timeZone]);
}
