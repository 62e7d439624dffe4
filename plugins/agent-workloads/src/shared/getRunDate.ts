/** The time by which a row is dated and sorted. An older backend reports only when the workload was created. */
export function getRunDate(run: {
  beganAt?: string;
  createdAt: string;
}): string {
  return run.beganAt ?? run.createdAt;
}
