import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const MINUTE_MS = 60_000;

/** The workload name for one scheduled time. It is deterministic, so no time is launched twice. */
export function getScheduledWorkloadName(schedule: string, time: Date): string {
  return `${schedule}-${Math.floor(time.getTime() / MINUTE_MS)}`;
}

/** When the next minute starts. Until then, a schedule that has launched a run launches no other one. */
export function getNextMinute(time: Date): Date {
  return new Date((Math.floor(time.getTime() / MINUTE_MS) + 1) * MINUTE_MS);
}

/**
 * Dates such as 20261222 are smaller, so a user's workload whose name ends with a date is not mistaken for a scheduled
 * run.
 */
export const MIN_EPOCH_MINUTE = 29_000_000;

/** Whether a schedule gave a workload this name. The archive has no labels. */
export function isScheduledRunName(schedule: string, name: string): boolean {
  const minutes = name.slice(schedule.length + 1);
  return (
    name.startsWith(`${schedule}-`) &&
    /^\d{8}$/.test(minutes) &&
    Number(minutes) >= MIN_EPOCH_MINUTE
  );
}

/** The time for which a schedule launched this workload, in ms. Undefined if it did not. */
export function getScheduledTime(
  schedule: string,
  { metadata }: Pick<AgentWorkload, 'metadata'>,
): number | undefined {
  // Anybody who edits workloads can add the label, but nobody can rename a workload.
  const isOurs =
    metadata.labels?.[LABELS.schedule] === schedule &&
    metadata.name.startsWith(`${schedule}-`);
  const minutes = metadata.name.slice(schedule.length + 1);
  return isOurs && /^\d{1,10}$/.test(minutes)
    ? Number(minutes) * MINUTE_MS
    : undefined;
}
