/** How requests and stops name a service. The ids of requests depend on this text, so it must not change. */
export function formatServiceCaller(subject: string): string {
  return `service ${subject}`;
}
