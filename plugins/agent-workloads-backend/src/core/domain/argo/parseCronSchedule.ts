import {
  validateTimeZone,
  type CronTimes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { memoize } from '../memoize';
import { truncate } from '../text';
import { parseDurationSeconds } from './nodes/duration';

/** A schedule that Argo accepts. Without a `timeZone`, Argo uses that of its controller. */
export type CronSchedule =
  (CronTimes & { isAroundTheClock?: boolean }) | { intervalSeconds: number };

type ParseResult = CronSchedule | { refusal: string } | 'never' | 'unknown';

const DESCRIPTORS = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);
const FIELDS = [
  { name: 'minute', min: 0, max: 59, words: '' },
  { name: 'hour', min: 0, max: 23, words: '' },
  { name: 'day of the month', min: 1, max: 31, words: '' },
  {
    name: 'month',
    min: 1,
    max: 12,
    words: 'jan feb mar apr may jun jul aug sep oct nov dec',
  },
  {
    name: 'day of the week',
    min: 0,
    max: 6,
    words: 'sun mon tue wed thu fri sat',
  },
];
const MONTH_LENGTHS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
const RANGE = /^(?:([*?])|(\w+)(?:-(\w+))?)(?:\/(\d+))?$/;
/** Node.js knows more, such as PST, which Go doesn't. */
const THREE_LETTER_ZONE = /^(UTC|UCT|GMT|[CEMW]ET|[EHM]ST|PRC|RO[CK])$/;
const MAX_GAP_HOURS = 6;

/**
 * Reads a schedule by the rules of Argo's parser, robfig/cron. It has neither `L`, `#` nor the weekday 7, and differs from
 * ours in what a step means, so the result lists each field's values.
 */
export const parseCronSchedule = memoize(
  (text: string, timeZone: string): ParseResult => {
    const [, ownZone, expression = text] =
      /^(?:CRON_)?TZ=(\S*) \s*(.*?)\s*$/.exec(text) ?? [];
    const refuse = (reason: string) => ({
      refusal: `Argo refuses the schedule "${truncate(text, 100)}": ${reason}`,
    });
    if (ownZone !== undefined && timeZone)
      return refuse('it has a time zone, and so has the CronWorkflow');
    const zone = (ownZone ?? timeZone).replace(/^Local$/, '');
    if (zone && !isGoTimeZone(zone))
      return {
        refusal:
          "Its time zone doesn't exist. Use an IANA name, such as Europe/Berlin",
      };
    if (expression.startsWith('@every ')) {
      const interval = expression.slice('@every '.length);
      const seconds = parseDurationSeconds(interval);
      if (/^[1-9]\d*$|[dw]/.test(interval))
        return refuse('an interval needs the unit h, m or s');
      return seconds ? { intervalSeconds: seconds } : 'unknown';
    }
    const parts = (DESCRIPTORS.get(expression) ?? expression)
      .trim()
      .split(/\s+/);
    if (parts.length !== FIELDS.length)
      return refuse(`it needs five fields, but has ${parts.length}`);
    const fields = FIELDS.map((field, at) => parseField(field, parts[at]));
    const wrong = FIELDS[fields.indexOf(undefined)];
    if (wrong)
      return refuse(
        `the ${wrong.name} takes ${wrong.min} to ${wrong.max}, and ranges in ascending order`,
      );
    const [, hours = '*', days = '*', months = '*', weekdays] = fields;
    if (weekdays === '*' && !hasDay(days, months)) return 'never';
    return {
      schedule: fields.map(String).join(' '),
      ...(zone && { timeZone: zone }),
      isAroundTheClock:
        [days, months, weekdays].every(each => each === '*') &&
        coversDay(hours),
    };
  },
);

type Values = '*' | number[];

function parseField(
  { min, max, words }: (typeof FIELDS)[number],
  text = '',
): Values | undefined {
  const toNumber = (word: string) => {
    const index = words.split(' ').indexOf(word.toLowerCase());
    if (index >= 0) return min + index;
    return /^\d+$/.test(word) ? Number(word) : NaN;
  };
  const values = new Set<number>();
  let isAny = false;
  for (const range of text.split(',').filter(Boolean)) {
    const [, any, from = '', to, step] = RANGE.exec(range) ?? [];
    const start = any ? min : toNumber(from);
    const end = any || (step && !to) ? max : toNumber(to ?? from);
    const size = Number(step ?? 1);
    if (!(min <= start && start <= end && end <= max && size > 0))
      return undefined;
    isAny ||= Boolean(any) && size === 1;
    for (let value = start; value <= end; value += size) values.add(value);
  }
  if (values.size === 0) return undefined;
  return isAny ? '*' : [...values].sort((a, b) => a - b);
}

function hasDay(days: Values, months: Values): boolean {
  if (days === '*' || months === '*') return true;
  return months.some(month =>
    days.some(day => day <= (MONTH_LENGTHS[month - 1] ?? 0)),
  );
}

function coversDay(hours: Values): boolean {
  if (hours === '*') return true;
  const [first = 0] = hours;
  return hours.every(
    (hour, at) => (hours[at + 1] ?? first + 24) - hour <= MAX_GAP_HOURS,
  );
}

/** Go reads a zone from a file with that name, so its case matters. */
function isGoTimeZone(zone: string): boolean {
  if (validateTimeZone(zone)) return false;
  if (zone.length === 3) return THREE_LETTER_ZONE.test(zone);
  const { timeZone } = new Intl.DateTimeFormat('en', {
    timeZone: zone,
  }).resolvedOptions();
  return timeZone === zone || timeZone.toLowerCase() !== zone.toLowerCase();
}
