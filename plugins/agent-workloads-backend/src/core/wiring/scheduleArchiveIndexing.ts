import { setImmediate } from 'node:timers/promises';
import type { SchedulerService } from '@backstage/backend-plugin-api';
import type { History } from '../storage/history/History';

/** Fills the archive's old rows on one replica. After a crash or a timeout, the next run continues with the rest. */
export async function scheduleArchiveIndexing({
  history,
  scheduler,
}: {
  history: Pick<History, 'fillOldRows'>;
  scheduler: Pick<SchedulerService, 'scheduleTask'>;
}): Promise<void> {
  await scheduler.scheduleTask({
    id: 'index-history',
    frequency: { minutes: 1 },
    timeout: { minutes: 5 },
    async fn(signal) {
      // SQLite's driver is synchronous, so requests would otherwise wait until the end.
      while (!signal.aborted && (await history.fillOldRows()))
        await setImmediate();
    },
  });
}
