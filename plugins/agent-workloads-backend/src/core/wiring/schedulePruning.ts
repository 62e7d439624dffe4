import type {
  LoggerService,
  SchedulerService,
} from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { History } from '../storage/history/History';

/** Deletes old attempts every hour, on one replica, and then what belonged to them. Without a retention, everything is kept. */
export async function schedulePruning(options: {
  retentionMs: number | undefined;
  history: Pick<History, 'prune'>;
  pruners: ReadonlyArray<(before: Date) => Promise<void>>;
  scheduler: Pick<SchedulerService, 'scheduleTask'>;
  clock: Clock;
  logger: LoggerService;
}): Promise<void> {
  const { retentionMs, history, pruners, scheduler, clock, logger } = options;
  if (retentionMs === undefined) return;
  await scheduler.scheduleTask({
    id: 'prune-history',
    frequency: { hours: 1 },
    timeout: { minutes: 30 },
    async fn() {
      const before = new Date(clock.now().getTime() - retentionMs);
      const deleted = await history.prune(before);
      for (const prune of pruners) await prune(before);
      if (deleted > 0) logger.info('Pruned the archive', { deleted });
    },
  });
}
