import {
  isProblem,
  toRunSubject,
  type JobNotice,
} from '../../../core/domain/job/Job';
import { isFailing } from '../../../core/domain/job/jobResults';
import { DAY_MS, findLatestMs, HOUR_MS } from '../../../core/domain/time';
import type { CheckedJob } from './checkJobs';

/**
 * - `problem`: a problem that the owner doesn't know.
 * - `failure`: a first failure after a success.
 * - `reminder`: further failures.
 */
export type News = 'problem' | 'failure' | 'reminder' | 'recovery';

/** What a job's owner should hear now. Nothing comes sooner than an hour after the last notification, and no repeat sooner than a day. */
export function findNews(job: CheckedJob, now: Date): News | undefined {
  const { health, record, recipient, kind } = job;
  const { results, notified } = record;
  const hasProblem = isProblem(health.state);
  if (hasProblem && !job.isSettled) return undefined;
  const lastTold = notified?.owner ?? results.reported?.to ?? recipient;
  const isNewOwner = lastTold !== recipient;
  const { at: reportedAt } =
    results.reported?.to === recipient ? results.reported : { at: '' };
  const ageMs =
    now.getTime() - findLatestMs([isNewOwner ? '' : notified?.at, reportedAt]);
  if (ageMs < HOUR_MS) return undefined;
  if (hasProblem && isNewOwner && !job.isGone) return 'problem';
  const isKnown =
    isProblem(notified?.state) && notified?.subject === health.subject;
  const isRepeat = notified?.state === health.state;
  if (
    hasProblem &&
    health.state !== 'Failing' &&
    !isKnown &&
    (!isRepeat || ageMs >= DAY_MS)
  )
    return 'problem';
  // A later event doesn't repair an earlier one, but a later run of a schedule does.
  if (
    countUntoldFailures(job) > 0 &&
    (kind === 'Template' || isFailing(results))
  ) {
    const isFirst =
      (results.firstFailure ?? 0) > (notified?.failureCount ?? 0) &&
      (kind === 'Template' || isNewOwner || notified?.state !== 'Failing');
    if (isFirst) return 'failure';
    if (ageMs >= DAY_MS && !job.timing?.pausedState && !job.isGone)
      return 'reminder';
  }
  return hasRecovered(job) && kind !== 'Template' && !isNewOwner
    ? 'recovery'
    : undefined;
}

/** What to store about a job that has no news. Undefined if nothing changes. */
export function findSilentChange(job: CheckedJob): JobNotice | undefined {
  const { record, recipient: owner, health, kind } = job;
  const { results, notified } = record;
  // A release up to 0.7.0 stored neither whom it told, nor why a CronWorkflow started no runs.
  if (notified && !notified.owner)
    return {
      ...notified,
      owner,
      ...(notified.state === 'CannotStart' && { subject: health.subject }),
    };
  const { isBlocked, run } = results.failure ?? {};
  // The owner has heard of this run under another name.
  if (
    isBlocked &&
    notified?.subject === toRunSubject(run) &&
    countUntoldFailures(job) === 1
  )
    return { ...notified, failureCount: results.failureCount };
  const { at = '', failureCount = 0 } = notified ?? {};
  const origin = getNoticeOrigin(job);
  const healthy = { owner, state: 'Healthy', at, origin } as const;
  if (hasRecovered(job) && (kind === 'Template' || notified?.owner !== owner))
    return { ...healthy, failureCount };
  const isRepaired =
    kind !== 'Template' && !isFailing(results) && !isProblem(notified?.state);
  return isRepaired && countUntoldFailures(job) > 0
    ? { ...healthy, failureCount: results.failureCount }
    : undefined;
}

/** What to store once the owner has heard of a job as it is now. */
export function toNotified(job: CheckedJob, now: Date): JobNotice {
  const { recipient: owner, health, record } = job;
  // A suspended job can still have a failure to recover from.
  const otherwise = isFailing(record.results) ? 'Failing' : 'Healthy';
  return {
    owner,
    state: isProblem(health.state) ? health.state : otherwise,
    subject: health.subject,
    at: now.toISOString(),
    failureCount: record.results.failureCount,
    origin: getNoticeOrigin(job),
  };
}

/** Keeps a job's notifications from replacing those of a deleted job with its name. It stays as in the first one. */
export function getNoticeOrigin(job: CheckedJob): string | undefined {
  const { record, uid = '', creationTimestamp = '' } = job;
  return record.notified
    ? record.notified.origin
    : `${uid} ${creationTimestamp}`;
}

export function countUntoldFailures({
  record: { results, notified },
}: CheckedJob): number {
  return results.failureCount - (notified?.failureCount ?? 0);
}

/** A job that is no longer overdue or stuck has recovered only once a run has succeeded. */
function hasRecovered({
  health,
  record: { results, notified },
}: CheckedJob): boolean {
  if (!notified || !isProblem(notified.state)) return false;
  if (isProblem(health.state) || isFailing(results)) return false;
  if (results.succeededAt === results.rebuiltSuccessAt) return false;
  // A dismissal isn't a success.
  if ((results.otherAt ?? '') > (results.succeededAt ?? '')) return false;
  const since = notified.state === 'Failing' ? 0 : Date.parse(notified.at);
  return findLatestMs([results.succeededAt]) > since;
}
