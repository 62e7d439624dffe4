import { isProblem, type JobState } from '../../../core/domain/job/Job';
import { DAY_MS, findLatestMs } from '../../../core/domain/time';
import type { CheckedJob } from './checkJobs';
import { findNews, type News } from './findNews';

/** More than this many of one owner's jobs share a notification, unless it is a first failure. */
const MAX_SINGLE_NOTICES = 3;

/** One notification, about one job or several. */
export interface Notice<T extends CheckedJob = CheckedJob> {
  news: News;
  jobs: T[];
  /** The job whose earlier notification this one replaces. */
  replaces?: T;
  /** Set if Argo seems to have stopped: how many other jobs have missed a time. */
  othersLate?: number;
  /** True if it is only recorded, because another will be sent for the whole group. */
  isSilent?: boolean;
}

/** The notifications that are due for one owner's jobs in a cluster. */
export function planNotices<T extends CheckedJob>(
  jobs: readonly T[],
  now: Date,
): Array<Notice<T>> {
  const due = new Map(jobs.map(job => [job, findNews(job, now)]));
  const having = (news: News) => jobs.filter(job => due.get(job) === news);
  const outage = findOutage(jobs);
  const problems = having('problem');
  const stalled = problems.filter(job => outage && isStalled(job.health.state));
  return [
    ...(outage ? planOutage(jobs, stalled, outage, now) : []),
    ...combine(
      'problem',
      problems.filter(job => !(outage && isStalled(job.health.state))),
    ),
    ...having('failure').map(job => ({
      news: 'failure' as const,
      jobs: [job],
    })),
    ...combine('reminder', having('reminder')),
    ...planRecoveries(jobs, having('recovery')),
  ];
}

function combine<T extends CheckedJob>(
  news: News,
  jobs: T[],
): Array<Notice<T>> {
  return jobs.length > MAX_SINGLE_NOTICES
    ? [{ news, jobs }]
    : jobs.map(job => ({ news, jobs: [job] }));
}

function isStalled(state: JobState | undefined): boolean {
  return state === 'Overdue' || state === 'Stuck';
}

interface Outage {
  /** When Argo last started or ended a run of these jobs. */
  aliveAtMs: number;
  late: CheckedJob[];
}

/** Argo seems to have stopped if it has missed a time, and has done nothing for this owner since. */
function findOutage(jobs: readonly CheckedJob[]): Outage | undefined {
  const aliveAtMs = findLatestMs(
    jobs.flatMap(({ timing, record }) => [
      timing?.lastScheduledAt,
      record.results.endedAt,
    ]),
  );
  const late = jobs.filter(
    ({ kind, health }) =>
      kind !== 'Schedule' && (health.missedAtMs ?? 0) > aliveAtMs,
  );
  return late.length > 0 ? { aliveAtMs, late } : undefined;
}

/** In an outage, each job becomes overdue at its own time. Those that follow the first update its notification, once a day. */
function planOutage<T extends CheckedJob>(
  all: readonly T[],
  stalled: T[],
  { aliveAtMs, late }: Outage,
  now: Date,
): Array<Notice<T>> {
  const told = all.filter(
    ({ health, record: { notified }, recipient }) =>
      isStalled(health.state) &&
      isStalled(notified?.state) &&
      notified?.owner === recipient &&
      Date.parse(notified.at) > aliveAtMs,
  );
  const toldAtMs = findLatestMs(told.map(({ record }) => record.notified?.at));
  if (stalled.length === 0 || now.getTime() - toldAtMs < DAY_MS) return [];
  const jobs = [...new Set([...told, ...stalled])];
  const named = new Set<CheckedJob>(jobs);
  const othersLate = late.filter(job => !named.has(job)).length;
  return [{ news: 'problem', jobs, replaces: told[0], othersLate }];
}

/** Jobs that were reported together get one notification, when the last of them has recovered. */
function planRecoveries<T extends CheckedJob>(
  all: readonly T[],
  recovered: readonly T[],
): Array<Notice<T>> {
  const done = new Set(recovered);
  const unfinished = new Set(
    all
      .filter(job => !done.has(job))
      .filter(({ health, runs }) => isProblem(health.state) || runs.length > 0)
      .map(({ record }) => record.notified?.group),
  );
  return recovered.map(job => {
    const { group } = job.record.notified ?? {};
    const isSilent = group !== undefined && unfinished.has(group);
    unfinished.add(group);
    return { news: 'recovery', jobs: [job], replaces: job, isSilent };
  });
}
