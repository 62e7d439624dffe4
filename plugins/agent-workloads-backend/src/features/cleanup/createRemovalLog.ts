import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../../core/runtime/Clock';

const INTERVAL_MS = 60_000;

/** Logs how many workloads were removed, at most once a minute, because a backlog can have many thousands. */
export function createRemovalLog(
  { clock, logger }: { clock: Clock; logger: LoggerService },
  cluster: string,
): { count(): void; flush(): void } {
  let removed = 0;
  let cancelTimer: (() => void) | undefined;
  function flush(): void {
    if (removed === 0) return;
    cancelTimer?.();
    logger.info('Removed finished workloads', { cluster, removed });
    removed = 0;
  }
  return {
    count() {
      if (removed === 0) cancelTimer = clock.schedule(flush, INTERVAL_MS);
      removed += 1;
    },
    flush,
  };
}
