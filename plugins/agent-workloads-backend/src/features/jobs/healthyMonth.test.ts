import { readFileSync } from 'node:fs';
import { listTimes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readCronSchedules } from '../../core/domain/argo/cronWorkflow';
import { observeTiming } from '../../core/domain/job/findStartProblem';
import { EMPTY_RECORD } from '../../core/domain/job/Job';
import { addRunEnd } from '../../core/domain/job/jobResults';
import { DAY_MS, MINUTE_MS, toKubeTimestamp } from '../../core/domain/time';
import { checkJobs, type FirstSeen } from './notices/checkJobs';
import { findSilentChange, toNotified } from './notices/findNews';
import { planNotices } from './notices/planNotices';

// Plays a month of jobs whose runs all succeed, against a model of Argo. JOB_DURATIONS can name a JSON file with a list of
// real durations in seconds for each of its keys.

/** Summer time begins on March 14 in New York, and on March 28 in Berlin. */
const START_MS = Date.parse('2027-03-03T00:00:00Z');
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
  }> = [];
  let stored = { results: EMPTY_RECORD.results, recent: {} };
  let record = EMPTY_RECORD;
  let firstSeen: FirstSeen = new Map();
  let lastScheduledMs = 0;
  let runs = 0;
  const alarms: string[] = [];
  for (let ms = START_MS; ms < START_MS + DAYS * DAY_MS; ms += MINUTE_MS) {
    const nowMs = ms;
    const day = (ms - START_MS) / DAY_MS;
    const isSuspended = day >= from && day < to;
    const isRunning = active.some(({ endMs }) => endMs > nowMs);
    const isDue = times.has(ms) && !isSuspended && !(forbid && isRunning);
    if (isDue) lastScheduledMs = ms;
    for (
      let left = day % 3 === 0 && events ? events : Number(isDue);
      left > 0;
      left--
    ) {
      const startMs = Math.max(ms, (events && active.at(-1)?.endMs) || 0);
      const endMs =
        startMs + (durations[runs++ % durations.length] ?? 0) * 1000;
      active.push({ id: `run-${runs}`, createdMs: ms, startMs, endMs });
    }
    if (Math.floor(day) === BACKEND_DOWN_DAY) continue;
    for (const { id, startMs, endMs } of active.filter(
      run => run.endMs <= nowMs,
    ))
      stored = addRunEnd(stored, {
        id,
        outcome: 'success',
        at: stamp(endMs),
        startedAt: stamp(startMs),
        seconds: (endMs - startMs) / 1000,
      });
    active = active.filter(({ endMs }) => endMs > nowMs);
    record = { ...record, results: stored.results };
    const [oldest] = active;
    const timing = schedule
      ? {
          schedules,
          handledAtMs: lastScheduledMs || START_MS,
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
    record = {
      ...record,
      observed: timing && observeTiming(timing, record, now),
      notified: notice
        ? toNotified(checked, now)
        : (findSilentChange(checked) ?? record.notified),
    };
  }
  return { runs, alarms };
}

it.each(Object.entries(PLANS))('raises no alarm in a month: %s', (_, plan) => {
  const times = listArgoTimes(plan);
  const months = Object.entries(loadDurations()).map(([name, durations]) => {
    const { runs, alarms } = playMonth(plan, durations, times);
    expect(runs).toBeGreaterThan(0);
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
