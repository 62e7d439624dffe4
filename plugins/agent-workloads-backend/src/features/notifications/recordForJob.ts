import {
  validateCronExpression,
  validateTimeZone,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readCronSchedules } from '../../core/domain/argo/cronWorkflow';
import { getJobKey, type JobKey } from '../../core/domain/job/Job';
import type { RunOutcome } from '../../core/domain/job/jobResults';
import { isOwnRun } from '../../core/domain/job/ownRuns';
import { keepsTimes, type JobTimes } from '../../core/domain/job/ownTimes';
import {
  findSubject,
  isStartedByArgo,
  type SubjectResult,
} from '../../core/domain/job/subjects';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import { getAttemptBeginning } from '../../core/domain/workload/getAttemptBeginning';
import { computeStanding } from '../../core/domain/workload/standing';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findJobOrigin, findOwnJobRuns } from '../../core/kube/findJobOrigin';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { NotifierOptions } from './NotifierContext';

export interface TrackingContext {
  store: ClusterStore;
  options: Pick<NotifierOptions, 'jobs' | 'history' | 'clock'>;
}

/** Stores a run's outcome with its job, and with its subject. */
export async function recordForJob(
  { store, options }: TrackingContext,
  run: AttemptRecord,
  outcome: RunOutcome,
): Promise<void> {
  const key = getJobKey(run);
  const beganAt = getAttemptBeginning(run);
  if (!isOwnRun(findOwnJobRuns(store, key), { ...run, beganAt })) return;
  const { jobs, clock } = options;
  const job = {
    ...key,
    ...findJobOrigin(store, key),
    clusterUid: run.clusterUid,
  };
  const timing = readTimes(store, key);
  const isScheduled = key.kind !== 'Template';
  const { scheduledTime, attempt } = run;
  const subject =
    findSubject({ ...key, timing }, run) ??
    // The schedule may have been changed since.
    (scheduledTime && (await jobs.subjects.has(job, scheduledTime))
      ? scheduledTime
      : undefined);
  const state = toSubjectState(run, outcome, isScheduled);
  if (subject && state && (!timing || keepsTimes(timing)))
    await jobs.subjects.record([
      {
        job,
        attempt,
        result: { subject, state, at: outcome.at, run: run.name },
      },
    ]);
  await jobs.recordRunEnd(
    run.clusterUid,
    job,
    {
      ...outcome,
      id: `${run.workloadUid} ${attempt}`,
      run: run.name,
      subject,
      isScheduled,
      isByArgo:
        attempt === 1 &&
        isStartedByArgo(key.name, run.workflow?.name, scheduledTime),
      isLaunched: !isExternalRun(run),
    },
    clock.now(),
  );
}

/** Undefined if the run leaves its subject as it was. */
function toSubjectState(
  { status, phase }: AttemptRecord,
  outcome: RunOutcome,
  isScheduled: boolean,
): SubjectResult['state'] | undefined {
  if (outcome.outcome === 'success') return 'Succeeded';
  if (outcome.outcome === 'failure')
    return outcome.isBlocked ? undefined : 'Failed';
  if (!isScheduled) return undefined;
  const { state, standing } = computeStanding({ ...status, phase });
  return state === 'Rejected' && !standing ? 'Dismissed' : 'Stopped';
}

/** Undefined for a template, and if the cache lacks the job's resource. */
function readTimes(store: ClusterStore, key: JobKey): JobTimes | undefined {
  if (key.kind === 'Template') return undefined;
  if (key.kind === 'CronWorkflow') {
    const cron = store.cronWorkflows.get(key);
    const lastScheduledAt = cron?.status?.lastScheduledTime ?? undefined;
    return cron && { ...readCronSchedules(cron), lastScheduledAt };
  }
  const { schedule = '', timeZone = 'Etc/UTC' } =
    store.schedules.cache.get(key)?.spec ?? {};
  return validateCronExpression(schedule) || validateTimeZone(timeZone)
    ? undefined
    : { schedules: [{ schedule, timeZone }] };
}
