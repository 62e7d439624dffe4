/** Older events are not notified, e.g. after an upgrade of Backstage. */
export const MAX_EVENT_AGE_MS = 24 * 60 * 60_000;
/** An empty group may gain members. */
export const RETRY_INTERVAL_MS = 5 * 60_000;

export function subtractMs(now: Date, ms: number): Date {
  return new Date(now.getTime() - ms);
}
