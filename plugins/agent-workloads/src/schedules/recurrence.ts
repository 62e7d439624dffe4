/** When a schedule launches, as far as people can say it without a cron expression. `weekday` is 0 on Sundays. */
export type Recurrence =
  | { every: 'day' | 'weekday'; time: string }
  | { every: 'week'; weekday: number; time: string }
  | { every: 'month'; day: number; time: string };

const FIELDS = /^(\d{1,2}) (\d{1,2}) (\*|\d{1,2}) \* (\*|1-5|[0-7])$/;
const CRON_MACROS: Readonly<Record<string, string>> = {
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
};

/** Undefined if the expression is not that simple. */
export function parseRecurrence(schedule: string): Recurrence | undefined {
  const text = schedule.trim().replace(/\s+/g, ' ').toLowerCase();
  const [, minute = '', hour = '', day, weekday] =
    FIELDS.exec(CRON_MACROS[text] ?? text) ?? [];
  if (!weekday || Number(minute) > 59 || Number(hour) > 23) return undefined;
  const time = `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`;
  if (day !== '*') {
    const ok = weekday === '*' && Number(day) >= 1 && Number(day) <= 31;
    return ok ? { every: 'month', day: Number(day), time } : undefined;
  }
  if (weekday === '*') return { every: 'day', time };
  if (weekday === '1-5') return { every: 'weekday', time };
  return { every: 'week', weekday: Number(weekday) % 7, time };
}

/** The cron expression of a recurrence. */
export function toCronExpression(recurrence: Recurrence): string {
  const [hour, minute] = recurrence.time.split(':').map(Number);
  const at = `${minute} ${hour}`;
  switch (recurrence.every) {
    case 'day':
      return `${at} * * *`;
    case 'weekday':
      return `${at} * * 1-5`;
    case 'week':
      return `${at} * * ${recurrence.weekday}`;
    default:
      return `${at} ${recurrence.day} * *`;
  }
}
