import type { JobTime } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../digest';
import type { RunParameter } from '../run/runParameters';
import { DAY_MS, MINUTE_MS } from '../time';
import type { JobKey } from './Job';
import { isOwnTime, type JobTimes } from './ownTimes';

/** How long a time that failed or was missed stays visible. */
export const MISSING_MS = 30 * DAY_MS;

/** What became of one scheduled time, or of one set of a template's values. */
export interface SubjectResult {
  /** A time in the API server's format, or a digest of values. */
  subject: string;
  state: Exclude<JobTime['state'], 'Running' | 'NoRun'>;
  /** When its run ended, or when it was missed. */
  at: string;
  /** The name of the workload. */
  run?: string;
  dismissedBy?: string;
}

interface SubjectRun {
  createdAt: string;
  scheduledTime?: string;
  parameters?: readonly RunParameter[];
}

/**
 * What a run is for: one of its schedule's times, or else its values. A run of a scheduled job at any other time, such as
 * a plain Run now, has no subject.
 */
export function findSubject(
  job: JobKey & { timing?: JobTimes },
  run: SubjectRun & { workflow?: { name: string } },
): string | undefined {
  const { scheduledTime, createdAt, parameters = [] } = run;
  if (job.kind === 'Template')
    return computeDigest(
      parameters.map(({ name, value }) => JSON.stringify([name, value])).sort(),
    );
  const timeMs = Date.parse(scheduledTime ?? '');
  // A time in the future would hide the failures until then.
  if (!(timeMs <= Date.parse(createdAt) + MINUTE_MS)) return undefined;
  const isOwn =
    isStartedByArgo(job.name, run.workflow?.name, scheduledTime) ||
    // Without the job's resource, this is the best guess.
    (job.timing ? isOwnTime(job.timing, timeMs) : timeMs % MINUTE_MS === 0);
  return isOwn ? scheduledTime : undefined;
}

/** Argo names the Workflow of a scheduled time after it, whatever the time zone, and also for an interval. */
export function isStartedByArgo(
  cronWorkflow: string,
  workflow: string | undefined,
  scheduledTime = '',
): boolean {
  return workflow === `${cronWorkflow}-${Date.parse(scheduledTime) / 1000}`;
}

/** Until when a result counts as work that wasn't done. Undefined if it doesn't. */
export function findMissingUntil(
  kind: JobKey['kind'],
  { state, at }: Pick<SubjectResult, 'state' | 'at'>,
): Date | undefined {
  if (state === 'Succeeded' || state === 'Dismissed') return undefined;
  return new Date(Date.parse(at) + (kind === 'Template' ? DAY_MS : MISSING_MS));
}
