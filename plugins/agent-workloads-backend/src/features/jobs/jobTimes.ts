import {
  hasRunEnded,
  type JobTime,
  type JobTimeList,
  type ListJobTimesQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import type { CronSchedule } from '../../core/domain/argo/parseCronSchedule';
import type { JobKey } from '../../core/domain/job/Job';
import {
  getKnownSchedules,
  keepsTimes,
  listTimesBetween,
} from '../../core/domain/job/ownTimes';
import { MISSING_MS, type SubjectResult } from '../../core/domain/job/subjects';
import { findLatestMs, toKubeTimestamp } from '../../core/domain/time';
import { computeStanding } from '../../core/domain/workload/standing';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findJobOrigin } from '../../core/kube/findJobOrigin';
import type { JobPlace } from '../../core/storage/JobSubjectStore';
import type { LiveJob } from './LiveJob';
import type { JobServices } from './services';

const MAX_TIMES = 1_000;
const FREQUENT =
  'It runs more often than once an hour, so Backstage keeps only its state';
const UNKNOWN_TIMES =
  'Only the times that had a run are listed. Backstage can tell the others if the job has a valid cron expression and a time zone';

/** The times of a job's schedule, and any earlier schedule's that have a result. */
export async function listTimes(
  { jobs, clock }: Pick<JobServices, 'jobs' | 'clock'>,
  job: LiveJob,
  query: ListJobTimesQuery,
): Promise<JobTimeList> {
  const { timing, store, unseenReason } = job;
  if (!timing) return { items: [], problem: 'It has no schedule' };
  const now = clock.now();
  const { fromMs, untilMs } = readRange(query, now);
  const keeps = keepsTimes(timing);
  if (!keeps && !query.from) return { items: [], problem: FREQUENT };
  const createdMs = findLatestMs([findJobOrigin(store, job).creationTimestamp]);
  const schedules = getKnownSchedules(timing);
  const times = listTimesBetween(
    schedules ?? [],
    [(query.from ? fromMs : Math.max(fromMs, createdMs)) - 1_000, untilMs],
    MAX_TIMES,
  ).filter(time => time >= fromMs);
  if (times.length > MAX_TIMES)
    throw new InputError(
      `This range has more than ${MAX_TIMES} scheduled times. Choose a shorter one`,
    );
  const place = toJobPlace(store, job);
  const [from, until] = [fromMs, untilMs].map(toText);
  const results = keeps
    ? [
        ...(await jobs.subjects.listTimes(place, { from, until })),
        // The backfill of a far earlier time can have failed.
        ...(query.from || query.until
          ? []
          : await jobs.subjects.listMissing(place, now, MAX_TIMES)),
      ]
    : [];
  const items = new Map<string, JobTime>(
    omitEarlierSchedule(times.map(toText), results, schedules).map(time => [
      time,
      { time, state: 'NoRun' },
    ]),
  );
  for (const { subject: time, state, run, dismissedBy } of results)
    items.set(time, { time, state, run, dismissedBy });
  for (const [time, run] of listRunningTimes(job))
    if (items.has(time) || times.includes(Date.parse(time)))
      items.set(time, { time, state: 'Running', run });
  return {
    items: [...items.values()].sort((a, b) => a.time.localeCompare(b.time)),
    problem:
      unseenReason ??
      timing.uncheckedReason ??
      (keeps ? undefined : FREQUENT) ??
      (schedules ? undefined : UNKNOWN_TIMES),
  };
}

/** The times for which a job has a result. Its schedule may no longer have them. */
export async function listRecordedTimes(
  { jobs }: Pick<JobServices, 'jobs'>,
  store: ClusterStore,
  key: JobKey,
): Promise<string[]> {
  const results = await jobs.subjects.listTimes(toJobPlace(store, key));
  return results.map(({ subject }) => subject);
}

export function toJobPlace(store: ClusterStore, key: JobKey): JobPlace {
  const { namespace, kind, name } = key;
  const { uid } = findJobOrigin(store, key);
  return { clusterUid: store.clusterUid, namespace, kind, name, uid };
}

/** The scheduled times whose run hasn't ended, with the name of its workload. */
export function listRunningTimes({ workloads }: LiveJob): Map<string, string> {
  return new Map(
    workloads.flatMap(({ scheduledTime, status, resource }) =>
      scheduledTime && !hasRunEnded(computeStanding(status))
        ? [[scheduledTime, resource.name]]
        : [],
    ),
  );
}

/** A day that has results at other times had another schedule. With today's times too, a backfill would run it twice. */
function omitEarlierSchedule(
  times: readonly string[],
  results: readonly SubjectResult[],
  schedules: readonly CronSchedule[] = [],
): readonly string[] {
  const [first] = schedules;
  const current = new Set(times);
  const others = results.filter(({ subject }) => !current.has(subject));
  if (!first || !('schedule' in first) || others.length === 0) return times;
  const { format } = new Intl.DateTimeFormat('en', {
    timeZone: first.timeZone ?? 'UTC',
  });
  const toDay = (time: string) => format(Date.parse(time));
  const days = new Set(others.map(({ subject }) => toDay(subject)));
  return times.filter(time => !days.has(toDay(time)));
}

function readRange(
  { from, until }: ListJobTimesQuery,
  now: Date,
): { fromMs: number; untilMs: number } {
  const endMs = until ? Date.parse(until) : now.getTime();
  const fromMs = from ? Date.parse(from) : endMs - MISSING_MS;
  if (!(fromMs >= 0 && fromMs <= (until ? endMs : Infinity)))
    throw new InputError(
      'from must be a time after 1970, and not later than until',
    );
  return { fromMs, untilMs: Math.min(endMs, now.getTime()) };
}

function toText(timeMs: number): string {
  return toKubeTimestamp(new Date(timeMs));
}
