import { Cron } from 'croner';

/** A cron expression with its time zone. @public */
export interface CronTimes {
  /** A cron expression with five fields, or a macro such as `@daily`. */
  schedule: string;
  /** The IANA name of the time zone. Default: `Etc/UTC`. */
  timeZone?: string;
}

const EXAMPLE = 'e.g. "0 6 * * 1-5" for 06:00 from Monday to Friday';
const WORDS = [
  '@hourly',
  '@daily',
  '@midnight',
  '@weekly',
  '@monthly',
  '@yearly',
  '@annually',
];
const FIELDS = [
  { name: 'minute', values: '0 to 59' },
  { name: 'hour', values: '0 to 23' },
  { name: 'day of the month', values: '1 to 31' },
  { name: 'month', values: '1 to 12, or JAN to DEC' },
  { name: 'day of the week', values: '0 (Sunday) to 6, or SUN to SAT' },
];

/**
 * Validates a cron expression. It must have five fields or be a word like `@daily`, and match some day.
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validateCronExpression(value: string): string | undefined {
  const text = value.trim();
  if (text.startsWith('@'))
    return WORDS.includes(text.toLowerCase())
      ? undefined
      : `The schedule does not know "${text}". Use ${WORDS.join(
          ', ',
        )} or five fields, ${EXAMPLE}`;
  const fields = text.split(/\s+/).filter(Boolean);
  if (fields.length !== FIELDS.length)
    return `The schedule needs five fields (minute, hour, day of the month, month, day of the week), but has ${fields.length}. Write ${EXAMPLE}`;
  const wrong = FIELDS.findIndex((_, index) => !isField(fields, index));
  const field = FIELDS[wrong];
  if (field)
    return `The ${field.name} "${fields[wrong]}" of the schedule is not valid. Use ${field.values}, a range, a list or "*", ${EXAMPLE}`;
  return listTimes({ schedule: text }, { after: new Date(0), count: 1 }).length
    ? undefined
    : `The schedule "${text}" matches no day of any year. Check the day of the month and the month, e.g. "0 6 28 2 *" for 28 February`;
}

/**
 * Validates the name of a time zone.
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validateTimeZone(value: string): string | undefined {
  // Intl also takes offsets like +01:00, which know no daylight saving time.
  return /^[A-Za-z]/.test(value) && isTimeZone(value)
    ? undefined
    : `There is no time zone "${value}". Use an IANA name, e.g. "Europe/Berlin" or "Etc/UTC"`;
}

/**
 * Returns up to `count` scheduled times after `after`, earliest first. Throws if the expression or the time zone
 * is invalid. A daily time that daylight saving skips is due right after the clock change, and one that it
 * repeats is due once.
 * @public
 */
export function listTimes(
  times: CronTimes,
  { after, count }: { after: Date; count: number },
): Date[] {
  return parse(times).nextRuns(count, after);
}

/**
 * Returns the latest scheduled time at or before `until`, or undefined if there is none. Throws if the
 * expression or the time zone is invalid.
 * @public
 */
export function lastTime(times: CronTimes, until: Date): Date | undefined {
  // croner looks for times before a moment.
  return parse(times).previousRuns(1, new Date(until.getTime() + 1))[0];
}

function parse({ schedule, timeZone = 'Etc/UTC' }: CronTimes): Cron {
  return new Cron(schedule, {
    timezone: timeZone,
    mode: '5-part',
    // Kubernetes allows `5/15` in CronJobs, too.
    sloppyRanges: true,
    fixedTimeRule: 'no-wildcard',
    paused: true,
  });
}

/** Whether a field is valid without the others. */
function isField(fields: readonly string[], index: number): boolean {
  try {
    parse({
      schedule: FIELDS.map((_, at) => (at === index ? fields[at] : '*')).join(
        ' ',
      ),
    });
    return true;
  } catch {
    return false;
  }
}

function isTimeZone(value: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone: value }));
  } catch {
    return false;
  }
}
