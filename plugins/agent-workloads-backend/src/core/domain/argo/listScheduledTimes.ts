import { listTimes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CronSchedule } from './parseCronSchedule';

/** The next times of these schedules, in milliseconds. An interval counts from `afterMs`, and a missing time zone is UTC. */
export function listScheduledTimes(
  schedules: readonly CronSchedule[],
  afterMs: number,
  count: number,
): number[] {
  const times = schedules.flatMap(each =>
    'intervalSeconds' in each
      ? Array.from(
          { length: count },
          (_, index) => afterMs + (index + 1) * each.intervalSeconds * 1000,
        )
      : listTimes(each, { after: new Date(afterMs), count }).map(Number),
  );
  return [...new Set(times)].sort((a, b) => a - b).slice(0, count);
}
