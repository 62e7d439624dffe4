const DAY_MS = 86_400_000;

/** Cached by time zone, because creating a formatter is slow. */
const dateFormatters = new Map<string, Intl.DateTimeFormat>();

/** The day in a time zone, e.g. 2026-12-24. */
export function toLocalDay(time: Date | string, timeZone: string): string {
  const formatter =
    dateFormatters.get(timeZone) ??
    new Intl.DateTimeFormat('en-US', {
      timeZone,
      year: 'numeric',
      month: '2-digit',
      day: '2-digit',
    });
  dateFormatters.set(timeZone, formatter);
  const parts = formatter.formatToParts(new Date(time));
  return ['year', 'month', 'day']
    .map(type => parts.find(part => part.type === type)?.value)
    .join('-');
}

export function addDays(day: string, days: number): string {
  return new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);
}

export function daysBetween(first: string, last: string): number {
  return Math.round((Date.parse(last) - Date.parse(first)) / DAY_MS);
}

/** The Monday on or before a day. */
export function getWeekStart(day: string): string {
  return addDays(day, -((new Date(day).getUTCDay() + 6) % 7));
}
