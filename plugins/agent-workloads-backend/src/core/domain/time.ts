/** The API server's time format. It has no milliseconds. */
export function toKubeTimestamp(time: Date): string {
  return `${time.toISOString().slice(0, 19)}Z`;
}
