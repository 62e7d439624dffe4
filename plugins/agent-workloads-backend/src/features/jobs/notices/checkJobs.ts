import { assessJob } from '../../../core/domain/job/assessJob';
import {
  formatJobKey,
  isProblem,
  type Job,
  type JobHealth,
} from '../../../core/domain/job/Job';

/** GitOps may apply a template a moment after its CronWorkflow, and a controller needs a moment after a restart. */
const SETTLE_MS = 50_000;

export interface OwnedJob extends Job {
  /** Who hears of its problems. */
  recipient?: string;
  /** True if its CronWorkflow no longer exists. */
  isGone?: boolean;
}

export interface CheckedJob extends OwnedJob {
  recipient: string;
  health: JobHealth;
  /** False while its problem is too new to be reported. */
  isSettled: boolean;
}

/** When each current problem was first seen, by its job and subject. */
export type FirstSeen = ReadonlyMap<string, number>;

/** Adds the state to all jobs. `checked` has those that somebody can hear of. */
export function checkJobs<T extends OwnedJob>(
  jobs: readonly T[],
  before: FirstSeen,
  now: Date,
): {
  assessed: Array<T & { health: JobHealth }>;
  checked: Array<T & CheckedJob>;
  firstSeen: FirstSeen;
} {
  const firstSeen = new Map<string, number>();
  const assessed = jobs.map(job => ({ ...job, health: assessJob(job, now) }));
  const checked = assessed.flatMap(job => {
    const { recipient, health } = job;
    if (!recipient || job.unseenReason || health.error) return [];
    const key = `${formatJobKey(job)} ${health.subject}`;
    const since = before.get(key) ?? now.getTime();
    if (isProblem(health.state)) firstSeen.set(key, since);
    const isSettled = health.isConfirmed || now.getTime() - since >= SETTLE_MS;
    return { ...job, recipient, isSettled };
  });
  return { assessed, checked, firstSeen };
}
