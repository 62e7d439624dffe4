/** Formats a time for display in the given time zone, for example `22 Dec, 20:11 UTC`. @public */
export function timeText(time: Date | string, timeZone: string): string {
  return new Intl.DateTimeFormat('en-GB', {
    timeZone,
    day: 'numeric',
    month: 'short',
    hour: '2-digit',
    minute: '2-digit',
    timeZoneName: 'short',
  }).format(new Date(time));
}
