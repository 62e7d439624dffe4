import { validateTimeZone } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type CronWorkflow,
  isCronEnabled,
  listCronSchedules,
  listCronTimes,
} from './cronWorkflow';
import type { Workflow } from './types';

// Argo records neither a time that it skips, nor that it has refused to schedule a CronWorkflow.

/** Lets Argo write the status after a scheduled time. */
const GRACE_MS = 60_000;
const SKIPPED_TIMES = 2;

/** Why Argo can't have scheduled the CronWorkflow. Its controller only logs that. */
export function findUnscheduledReason(
  cron: CronWorkflow,
  now: Date,
): string | undefined {
  const { metadata, spec, status } = cron;
  if (listCronSchedules(cron).length === 0)
    return 'It has no schedule. Check it with argo cron lint';
  const zone = String(spec?.timezone ?? '');
  if (zone && zone !== 'Local' && validateTimeZone(zone))
    return "Its time zone doesn't exist. Use an IANA name, such as Europe/Berlin";
  // Argo writes the status at every scheduled time, which raises the generation. After an edit, the first time is unknown.
  if (
    metadata.generation !== 1 ||
    status?.lastScheduledTime ||
    !isCronEnabled(cron)
  )
    return undefined;
  const after = new Date(metadata.creationTimestamp);
  const [first] = listCronTimes(cron, { after, count: 1 }) ?? [];
  return first && first.getTime() + GRACE_MS <= now.getTime()
    ? "Argo has ignored its first scheduled time. Check it with argo cron lint, and read the log of Argo's controller"
    : undefined;
}

/** The name of the active run because of which `Forbid` has skipped two times. */
export function findBlockingRun(
  cron: CronWorkflow,
  getWorkflow: (name: string) => Workflow | undefined,
  now: Date,
): string | undefined {
  const { spec, status } = cron;
  // With `when`, a team may schedule far more times than it expects runs.
  if (spec?.concurrencyPolicy !== 'Forbid' || spec.when || !isCronEnabled(cron))
    return undefined;
  const active = Array.isArray(status?.active) ? status.active : [];
  return active.find(ref => {
    const workflow = getWorkflow(ref?.name);
    if (
      !workflow ||
      workflow.metadata.uid !== ref.uid ||
      workflow.status?.finishedAt
    )
      return false;
    const after = Math.max(
      Date.parse(
        workflow.status?.startedAt ?? workflow.metadata.creationTimestamp,
      ),
      Date.parse(status?.lastScheduledTime ?? '') || 0,
    );
    const times = listCronTimes(cron, {
      after: new Date(after),
      count: SKIPPED_TIMES,
    });
    const last = times?.[SKIPPED_TIMES - 1];
    return last !== undefined && last <= now;
  })?.name;
}
