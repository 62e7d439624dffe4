import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CronSchedule } from '../argo/parseCronSchedule';
import type { TimedStep } from '../run/runTime';
import type { JobResults } from './jobResults';

export type JobState = JobView['state'];

/** Identifies a job within a cluster. */
export type JobKey = Pick<JobView, 'namespace' | 'kind' | 'name'>;

/** Tells a job from a deleted one with the same name. Either part can be unknown. */
export interface JobOrigin {
  uid?: string;
  creationTimestamp?: string;
}

/** A CronWorkflow, a schedule, or else the runs of a template. It has all that its state depends on. */
export interface Job extends JobKey, JobOrigin {
  /** Why the backend can say nothing about it. */
  unseenReason?: string;
  /** What was thrown while it was read. */
  error?: unknown;
  /** Absent for a template, and if its CronWorkflow or schedule is gone. */
  timing?: JobTiming;
  runs: readonly ActiveRun[];
  record: JobRecord;
}

/** When a job should start runs, and what is known to prevent that. */
export interface JobTiming {
  pausedState?: 'Suspended' | 'Stopped';
  refusal?: {
    message: string;
    isFromArgo?: boolean;
    isConfirmed?: boolean;
    /** True if a run that somebody starts would fail too. */
    failsEveryRun?: boolean;
  };
  /** Absent if they aren't valid, or can't be computed. */
  schedules?: readonly CronSchedule[];
  uncheckedReason?: string;
  /** True if it may skip any time, because of `when`. */
  isConditional?: boolean;
  /** The latest of its creation, its last handled time, and any change that its resource records. */
  handledAtMs: number;
  /** When Argo last started a run for it. */
  lastScheduledAt?: string;
  /** True if nobody has written to the resource since its creation, not even Argo. */
  isUntouched?: boolean;
  /** Set if Argo skips times while a run is active. */
  forbid?: {
    blockingRun?: {
      name: string;
      workload: string;
      startedAt: string;
      /** True if somebody submitted it, as for a backfill. */
      isExtra?: boolean;
    };
  };
  /** What to check if it is overdue. */
  advice?: string;
}

/** A run that hasn't ended, and whose Workflow exists. */
export interface ActiveRun {
  /** The name of its workload. */
  name: string;
  createdAt: string;
  startedAt?: string;
  scheduledTime?: string;
  /** When Argo fails it, because of `activeDeadlineSeconds`. */
  deadline?: string;
  /** Lazy, because it unpacks the Workflow's nodes. */
  readProgress(): {
    /** `Held` at a gate or while it is paused. `Unclaimed` until Argo first writes to it. */
    wait?: 'Held' | 'Queued' | 'Unclaimed';
    steps: readonly TimedStep[];
    cause?: string;
  };
}

/** What the database remembers about a job. */
export interface JobRecord {
  results: JobResults;
  /** The timing that the leader last saw. `since` is absent until it has seen a change. */
  observed?: {
    timing: string;
    since?: string;
    /** The schedules whose missed times are stored, and up to when. Without `untilMs`, their time zone isn't known. */
    counted?: { schedules: string; untilMs?: number };
  };
  /** The subjects whose work wasn't done, and the latest of them. */
  missing?: { count: number; latest: string };
  notified?: JobNotice;
}

/** What a job's owner has last heard. */
export interface JobNotice {
  /** Absent if a release up to 0.7.0 sent it. */
  owner?: string;
  state: JobState;
  subject?: string;
  at: string;
  /** How many of the job's failures are accounted for. */
  failureCount: number;
  /** The scope of the notification, if that was about several jobs. */
  group?: string;
  /** The job's origin, as part of the scope. Absent if a release up to 0.8.0 sent its first notification. */
  origin?: string;
}

/** A job's state, with the reason. */
export interface JobHealth {
  state: JobState;
  /** It has no values, unless it is from Argo. A healthy job has one if steps failed. */
  message?: string;
  isFromArgo?: boolean;
  /** The name of the workload that the message is about. */
  run?: string;
  /** Stays the same for as long as the problem does. */
  subject?: string;
  /** True if it can't be a passing state, as while GitOps applies a template after its CronWorkflow. */
  isConfirmed?: boolean;
  /** The first time at which Argo should have acted, and hasn't. It is set before that counts as a problem. */
  missedAtMs?: number;
  /** Why it couldn't be checked, for the log. */
  error?: unknown;
}

export const EMPTY_RECORD: JobRecord = { results: { failureCount: 0 } };

export const STARTS_NO_RUNS: readonly JobState[] = ['CannotStart', 'Overdue'];

export function formatJobKey({ namespace, kind, name }: JobKey): string {
  return `${namespace}/${kind}/${name}`;
}

/** The subject of a problem with one active run, which may be blocked, then overdue, and then stuck. */
export function toRunSubject(workload: string | undefined): string {
  return `Run ${workload}`;
}

export function isProblem(state: JobState | undefined): boolean {
  return ['CannotStart', 'Overdue', 'Stuck', 'Failing'].includes(state ?? '');
}

/** The job that a run belongs to. */
export function getJobKey(run: {
  namespace: string;
  pipeline: { name: string };
  schedule?: string;
  trigger?: { cronWorkflow?: string };
}): JobKey {
  const { namespace, pipeline, schedule, trigger } = run;
  if (trigger?.cronWorkflow)
    return { namespace, kind: 'CronWorkflow', name: trigger.cronWorkflow };
  return schedule
    ? { namespace, kind: 'Schedule', name: schedule }
    : { namespace, kind: 'Template', name: pipeline.name };
}
