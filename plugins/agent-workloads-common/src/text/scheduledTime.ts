/** The time that a run is for, and the time zone of its job. @public */
export interface ScheduledRun {
  /** The time that the run is for, in UTC. */
  scheduledTime?: string;
  /** Default: UTC. */
  timeZone?: string;
}

const EXPRESSION = /\{\{\s*workflow\.scheduledTime\s*\}\}/g;
const MINUTE_MS = 60_000;
const MAX_FORMATS = 1000;
/** A search formats the time of every run, and a format is slow to create. */
const formats = new Map<string, Intl.DateTimeFormat | undefined>();

/**
 * A run's scheduled time in its job's time zone, such as `2027-01-06 02:00 Europe/Berlin`. It is the same in every
 * language, because a search must find it. Undefined if the run has none.
 * @public
 */
export function formatScheduledTime(run: ScheduledRun): string | undefined {
  const time = toLocalTime(run);
  return time && `${time.date} ${time.clock.slice(0, 5)} ${time.zone}`;
}

/**
 * Replaces Argo's expression for the scheduled time with that time, such as `2027-01-06T02:00:00+01:00`. The result is
 * only for display and search: a new run needs the expression.
 * @public
 */
export function fillScheduledTime(value: string, run: ScheduledRun): string {
  return value.replace(EXPRESSION, expression => {
    const time = toLocalTime(run);
    return time ? `${time.date}T${time.clock}${time.offset}` : expression;
  });
}

function toLocalTime({
  scheduledTime = '',
  timeZone = 'UTC',
}: ScheduledRun):
  Record<'date' | 'clock' | 'offset' | 'zone', string> | undefined {
  const ms = Date.parse(scheduledTime);
  if (Number.isNaN(ms)) return undefined;
  const format = getOffsetFormat(timeZone);
  const [, sign = '+', hours = '00', minutes = '00'] =
    /GMT([+-])(\d\d):(\d\d)/.exec(format?.format(ms) ?? '') ?? [];
  const shift = Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes));
  const local = new Date(ms + shift * MINUTE_MS).toISOString();
  return {
    date: local.slice(0, 10),
    clock: local.slice(11, 19),
    offset: shift === 0 ? 'Z' : `${sign}${hours}:${minutes}`,
    zone: format && timeZone !== 'Etc/UTC' ? timeZone : 'UTC',
  };
}

/** Undefined for an unknown time zone. */
function getOffsetFormat(timeZone: string): Intl.DateTimeFormat | undefined {
  if (formats.has(timeZone)) return formats.get(timeZone);
  if (formats.size >= MAX_FORMATS) formats.clear();
  try {
    formats.set(
      timeZone,
      new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
    );
  } catch {
    formats.set(timeZone, undefined);
  }
  return formats.get(timeZone);
}
