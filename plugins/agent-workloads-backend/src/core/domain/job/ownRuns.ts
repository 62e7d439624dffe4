/**
 * Tells the runs of a job or namespace from those of a deleted one with the same name. A CronWorkflow or schedule has the
 * runs that it created. A pipeline or namespace has those that began in it, because a run can wait for its pipeline. It
 * is also a filter of the archive, and a part of a list's query.
 */
export type OwnRuns = { createdSince: string } | { beganSince: string };

/** Without `own`, nothing of that name exists now, and all of its runs count. */
export function isOwnRun(
  own: OwnRuns | undefined,
  run: { createdAt: string; beganAt: string },
): boolean {
  if (!own) return true;
  return 'createdSince' in own
    ? run.createdAt >= own.createdSince
    : run.beganAt >= own.beganSince;
}
