import { MINUTE_MS, toKubeTimestamp } from '../../core/domain/time';

const OFFSET = /([+-])(\d\d):(\d\d)$/;

/**
 * Writes a time as Argo does for a scheduled run, so that a job that cuts the date out of it gets the same day. Argo
 * uses the time zone of its controller, not that of the CronWorkflow, and that is UTC unless somebody has set `TZ`.
 * Only `sample`, the value of one of Argo's own runs, can show that. If the sample fits the job's time zone, the result
 * also follows that zone's clock changes.
 */
export function formatScheduledTime(
  timeMs: number,
  { sample = '', timeZone }: { sample?: string; timeZone?: string },
): string {
  const [sampleOffset] = OFFSET.exec(sample) ?? [];
  const offset =
    sampleOffset && findOffset(Date.parse(sample), timeZone) === sampleOffset
      ? findOffset(timeMs, timeZone)
      : sampleOffset;
  const [, sign, hours, minutes] = OFFSET.exec(offset ?? '') ?? [];
  const shiftMs = (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  if (!offset || !shiftMs) return toKubeTimestamp(new Date(timeMs));
  const local = new Date(sign === '-' ? timeMs - shiftMs : timeMs + shiftMs);
  return toKubeTimestamp(local).replace('Z', offset);
}

/** Such as `+01:00`. */
function findOffset(timeMs: number, timeZone = 'UTC'): string | undefined {
  try {
    const options = { timeZone, timeZoneName: 'longOffset' } as const;
    const text = new Intl.DateTimeFormat('en', options).format(timeMs);
    return OFFSET.exec(text)?.[0];
  } catch {
    // Argo's minimal CRDs accept any time zone, and anybody can edit the sample.
    return undefined;
  }
}
