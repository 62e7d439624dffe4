import { readFileSync } from 'node:fs';
import { listTimes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readCronSchedules } from '../../core/domain/argo/cronWorkflow';
import { assessJob } from '../../core/domain/job/assessJob';
import { EMPTY_RECORD, type JobHealth } from '../../core/domain/job/Job';
import { addRunEnd, type RunEnd } from '../../core/domain/job/jobResults';
import { observe } from '../../core/domain/job/observe';
import { DAY_MS, MINUTE_MS, toKubeTimestamp } from '../../core/domain/time';
import { checkJobs, type FirstSeen } from './notices/checkJobs';
import { findSilentChange, toNotified } from './notices/findNews';
import { planNotices } from './notices/planNotices';

// Plays a month of jobs, whose runs succeed unless a plan says otherwise, against a model of Argo. JOB_DURATIONS can name a JSON file with a list of
// real durations in seconds for each of its keys.

/** Summer time begins on March 14 in New York, and on March 28 in Berlin. */
const START_MS = Date.parse('2027-03-03T00:00:00Z');
/** Berlin has no 02:30 on that day. */
const SKIPPED = '2027-03-28T01:00:00Z';
const DAYS = 31;
const BACKEND_DOWN_DAY = 9;

interface Plan {
  schedule?: string;
  timezone?: string;
  /** The zone of Argo's controller. */
  controllerZone?: string;
  forbid?: boolean;
  suspendedDays?: number[];
  /** Without a schedule: this many events arrive together every third day, and wait for one lock. */
  events?: number;
  /** Argo's controller is down on this day. */
  argoDownDay?: number;
  /** How the runs of that day end, by their order. */
  mishap?: { day: number; ends: Array<Partial<RunEnd>> };
  /** A run that somebody starts at noon on that day, and that succeeds. */
  repair?: Partial<RunEnd>;
}

const PLANS: Record<string, Plan> = {
  'every quarter of an hour': { schedule: '*/15 * * * *' },
  'hourly, with Forbid': { schedule: '0 * * * *', forbid: true },
  'nightly, at a time that summer time skips': {
    schedule: '30 2 * * *',
    timezone: 'Europe/Berlin',
  },
  'nightly, under a controller in New York': {
    schedule: '30 2 * * *',
    controllerZone: 'America/New_York',
  },
  'office hours, under a controller in Tokyo': {
    schedule: '0 9-17 * * 1-5',
    controllerZone: 'Asia/Tokyo',
  },
  'office hours, under a controller in Los Angeles': {
    schedule: '*/30 9-17 * * 1-5',
    controllerZone: 'America/Los_Angeles',
  },
  monthly: { schedule: '0 6 1 * *' },
  'resumed after two weeks': {
    schedule: '0 5 * * *',
    timezone: 'UTC',
    suspendedDays: [3, 17.5],
  },
  'resumed while the backend is down': {
    schedule: '0 5 * * *',
    timezone: 'UTC',
    suspendedDays: [3, 9.5],
  },
  'a queue of 60 events': { events: 60 },
};

function loadDurations(): Record<string, number[]> {
  const file = process.env.JOB_DURATIONS;
  if (file) return JSON.parse(readFileSync(file, 'utf8'));
  // From half to twice the median, with a run of three times the median now and then.
  const vary = (median: number) =>
    Array.from(
      { length: 97 },
      (_, at) => median * (at % 41 === 40 ? 3 : 2 ** Math.sin(at * at)),
    );
  return { short: vary(20), long: vary(1_200) };
}

/** Argo starts nothing at a time that doesn't exist. */
function listArgoTimes({
  schedule,
  timezone,
  controllerZone,
}: Plan): Set<number> {
  if (!schedule) return new Set();
  const timeZone = timezone ?? controllerZone ?? 'UTC';
  const hour = new Intl.DateTimeFormat('en-GB', { timeZone, hour: 'numeric' });
  const times = listTimes(
    { schedule, timeZone },
    { after: new Date(START_MS), count: 3_000 },
  );
  return new Set(
    times
      .filter(
        time => !schedule.startsWith('30 2') || Number(hour.format(time)) === 2,
      )
      .map(Number),
  );
}

function playMonth(plan: Plan, durations: number[], times: Set<number>) {
  const {
    schedule,
    timezone,
    forbid,
    events = 0,
    suspendedDays: [from = 0, to = 0] = [],
  } = plan;
  const { schedules } = readCronSchedules({
    spec: { schedule, timezone },
  } as never);
  const stamp = (ms: number) => toKubeTimestamp(new Date(ms));
  let active: Array<{
    id: string;
    createdMs: number;
    startMs: number;
    endMs: number;
    end?: Partial<RunEnd>;
  }> = [];
  let stored = { results: EMPTY_RECORD.results, recent: {} };
  let record = EMPTY_RECORD;
  let firstSeen: FirstSeen = new Map();
  let lastScheduledMs = 0;
  let runs = 0;
  const alarms: string[] = [];
  const mishaps = [...(plan.mishap?.ends ?? [])];
  /** What the database has for each subject. */
  const done = new Map<string, boolean>();
  /** How the job reads at the end of each day. */
  const evenings: JobHealth[] = [];
  for (let ms = START_MS; ms < START_MS + DAYS * DAY_MS; ms += MINUTE_MS) {
    const nowMs = ms;
    const day = (ms - START_MS) / DAY_MS;
    const isSuspended = day >= from && day < to;
    const isRunning = active.some(({ endMs }) => endMs > nowMs);
    const isDown = Math.floor(day) === plan.argoDownDay;
    const isDue =
      times.has(ms) && !isSuspended && !isDown && !(forbid && isRunning);
    if (isDue) lastScheduledMs = ms;
    for (
      let left = day % 3 === 0 && events ? events : Number(isDue);
      left > 0;
      left--
    ) {
      const startMs = Math.max(ms, (events && active.at(-1)?.endMs) || 0);
      const endMs =
        startMs + (durations[runs++ % durations.length] ?? 0) * 1000;
      const id = `run-${runs}`;
      const end = {
        subject: schedule ? stamp(ms) : id,
        isByArgo: Boolean(schedule),
        ...(Math.floor(day) === plan.mishap?.day && mishaps.shift()),
      };
      active.push({ id, createdMs: ms, startMs, endMs, end });
    }
    if (plan.repair && day === (plan.mishap?.day ?? 0) + 0.5) {
      const at = { createdMs: ms, startMs: ms, endMs: ms };
      active.push({ id: 'repair', ...at, end: plan.repair });
    }
    if (Math.floor(day) === BACKEND_DOWN_DAY) continue;
    for (const { id, startMs, endMs, end } of active.filter(
      run => run.endMs <= nowMs,
    )) {
      stored = addRunEnd(stored, {
        id,
        outcome: 'success',
        at: stamp(endMs),
        startedAt: stamp(startMs),
        seconds: (endMs - startMs) / 1000,
        isScheduled: Boolean(schedule),
        ...end,
      } as RunEnd);
      if (end?.subject) done.set(end.subject, end.outcome !== 'failure');
    }
    active = active.filter(({ endMs }) => endMs > nowMs);
    if (record.results !== stored.results)
      record = { ...record, results: stored.results, missing: count(done) };
    const [oldest] = active;
    const timing = schedule
      ? {
          schedules,
          handledAtMs: lastScheduledMs || START_MS,
          ...(lastScheduledMs > 0 && {
            lastScheduledAt: stamp(lastScheduledMs),
          }),
          isUntouched: !lastScheduledMs && !to,
          ...(isSuspended && { pausedState: 'Suspended' as const }),
          ...(forbid && {
            forbid: {
              blockingRun: oldest && {
                name: oldest.id,
                workload: oldest.id,
                startedAt: stamp(oldest.startMs),
              },
            },
          }),
        }
      : undefined;
    const job = {
      namespace: 'team',
      kind: schedule ? ('CronWorkflow' as const) : ('Template' as const),
      name: 'job',
      recipient: 'owner',
      timing,
      record,
      runs: active.map(({ id, createdMs, startMs }) => ({
        name: id,
        createdAt: stamp(createdMs),
        ...(startMs <= nowMs && { startedAt: stamp(startMs) }),
        readProgress: () => ({
          steps: [],
          ...(startMs > nowMs && { wait: 'Queued' as const }),
        }),
      })),
    };
    const now = new Date(ms);
    const result = checkJobs([job], firstSeen, now);
    firstSeen = result.firstSeen;
    const [checked] = result.checked;
    if (!checked) throw new Error('The job was not checked');
    const [notice] = planNotices([checked], now);
    if (notice && notice.news !== 'recovery')
      alarms.push(`${stamp(ms)} ${checked.health.message}`);
    if ((ms + MINUTE_MS) % DAY_MS === 0) evenings.push(assessJob(job, now));
    const { observed, due = [] } = timing ? observe(timing, record, now) : {};
    for (const time of due)
      if (!done.has(time) && !active.some(({ end }) => end?.subject === time))
        done.set(time, false);
    record = {
      ...record,
      observed,
      ...(due.length > 0 && { missing: count(done) }),
      notified: notice
        ? toNotified(checked, now)
        : (findSilentChange(checked) ?? record.notified),
    };
  }
  const missing = [...done.keys()].filter(subject => !done.get(subject));
  return { runs, alarms, evenings, missing };
}

function count(done: ReadonlyMap<string, boolean>) {
  const missing = [...done.keys()].filter(subject => !done.get(subject)).sort();
  return { count: missing.length, latest: missing.at(-1) ?? '' };
}

it.each(Object.entries(PLANS))('raises no alarm in a month: %s', (_, plan) => {
  const times = listArgoTimes(plan);
  const months = Object.entries(loadDurations()).map(([name, durations]) => {
    const { runs, alarms, missing } = playMonth(plan, durations, times);
    expect(runs).toBeGreaterThan(0);
    // Only the times that Argo has really skipped are missing.
    expect(missing.filter(time => !plan.forbid && time !== SKIPPED)).toEqual(
      [],
    );
    return alarms.map(alarm => `${name}: ${alarm}`);
  });
  expect(months.flat()).toEqual([]);
});

it('does raise one for a run that hangs', () => {
  const plan = { schedule: '0 5 * * *' };
  const durations = [60, 60, 60, 1e7, ...Array(30).fill(60)];
  const { alarms } = playMonth(plan, durations, listArgoTimes(plan));
  expect(alarms).toEqual([
    expect.stringContaining('A run has taken 19 minutes'),
  ]);
});

const NIGHTLY = { schedule: '0 2 * * *', timezone: 'UTC' };
const FAILURE = { outcome: 'failure', reason: 'load failed' } as const;

it.each<[string, Plan, object]>([
  ['a missed night', { ...NIGHTLY, argoDownDay: 3 }, { state: 'Overdue' }],
  [
    "another day's success",
    {
      ...NIGHTLY,
      mishap: { day: 3, ends: [FAILURE] },
      repair: { subject: '2027-03-04T02:00:00Z' },
    },
    { state: 'Failing' },
  ],
  [
    'the repair of one of three failed events',
    {
      events: 3,
      mishap: {
        day: 3,
        ends: ['a', 'b', 'c'].map(subject => ({ ...FAILURE, subject })),
      },
      repair: { subject: 'c' },
    },
    { state: 'Failing' },
  ],
  [
    'a tolerated failure',
    { ...NIGHTLY, mishap: { day: 3, ends: [{ failedSteps: 'load failed' }] } },
    { message: 'load failed' },
  ],
])("isn't plain Healthy after %s", (_, plan, expected) => {
  const { evenings } = playMonth(plan, [60], listArgoTimes(plan));
  expect(evenings.slice(2, 4)).toEqual([
    { state: 'Healthy' },
    expect.objectContaining(expected),
  ]);
});
