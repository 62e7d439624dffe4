/** The API server's time format. It has no milliseconds. */
export function toKubeTimestamp(time: Date): string {
  return `${time.toISOString().slice(0, 19)}Z`;
}

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** The latest of these times, in milliseconds. It is 0 if none can be read. */
export function findLatestMs(
  times: ReadonlyArray<string | null | undefined>,
): number {
  return times.reduce(
    (latest, time) => Math.max(latest, Date.parse(time ?? '') || 0),
    0,
  );
}
