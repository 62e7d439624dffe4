import { computeWorkMs } from '../run/runTime';
import { DAY_MS, findLatestMs, HOUR_MS, MINUTE_MS } from '../time';
import { toRunSubject, type ActiveRun, type Job, type JobHealth } from './Job';
import type { JobResults } from './jobResults';

/** No run is stuck sooner. */
export const MIN_STUCK_MS = 15 * MINUTE_MS;
const FACTOR = 3;
const MIN_SUCCESSES = 3;

/** Describes the oldest run that has taken far longer than the job's successes. */
export function findStuckRun(
  { runs, record: { results } }: Job,
  now: Date,
): JobHealth | undefined {
  const { longest } = results;
  const isKnown = longest && longest.of >= MIN_SUCCESSES;
  const limitMs = isKnown
    ? FACTOR * longest.seconds * 1000 + MIN_STUCK_MS
    : DAY_MS;
  const isOld = ({ createdAt, deadline }: ActiveRun) =>
    now.getTime() - Date.parse(createdAt) >= limitMs &&
    now.getTime() >= findLatestMs([deadline]);
  if (!runs.some(isOld)) return undefined;
  const all = runs.map(run => ({ ...run, ...run.readProgress() }));
  // A run that isn't queued may be what the others wait for, and is judged by itself.
  const isQueueIdle = all.every(({ wait }) => wait === 'Queued');
  const [first, ...others] = all
    .filter(isOld)
    .filter(({ wait }) => wait !== 'Held' && (wait !== 'Queued' || isQueueIdle))
    .filter(run => measureMs(run, results, now) >= limitMs)
    .sort((a, b) => (a.createdAt + a.name).localeCompare(b.createdAt + b.name));
  if (!first) return undefined;
  const taken = formatDuration(measureMs(first, results, now));
  const usual = isKnown
    ? `, and the longest of its last ${
        longest.of
      } successes took ${formatDuration(longest.seconds * 1000)}`
    : '';
  const waits: Partial<Record<string, string>> = {
    Queued: `A run has been queued for ${taken}, and none has ended meanwhile`,
    Unclaimed: `No Argo controller has picked up a run for ${taken}`,
  };
  const sentences = [
    waits[first.wait ?? ''] ?? `A run has taken ${taken}${usual}`,
    first.cause && `The last known cause: ${first.cause}`,
    others.length > 0 && `In all, ${others.length + 1} runs are stuck`,
  ];
  return {
    state: 'Stuck',
    message: sentences.filter(Boolean).join('. '),
    run: first.name,
    subject: toRunSubject(first.name),
    ...(first.wait === 'Unclaimed' && {
      missedAtMs: Date.parse(first.createdAt),
    }),
  };
}

function measureMs(
  run: ActiveRun & ReturnType<ActiveRun['readProgress']>,
  { endedAt }: JobResults,
  now: Date,
): number {
  const { createdAt, startedAt = createdAt, wait, steps } = run;
  if (wait !== 'Queued') return computeWorkMs({ startedAt, steps }, now);
  // A step can join a queue long after its run has started.
  const stepTimes = steps.flatMap(step => [step.startedAt, step.finishedAt]);
  return now.getTime() - findLatestMs([startedAt, endedAt, ...stepTimes]);
}

function formatDuration(ms: number): string {
  const [unit, size] = (
    [
      ['day', DAY_MS],
      ['hour', HOUR_MS],
      ['minute', MINUTE_MS],
    ] as const
  ).find(([, each]) => ms >= 2 * each) ?? ['second', 1000];
  const count = Math.round(ms / size);
  return `${count} ${unit}${count === 1 ? '' : 's'}`;
}
