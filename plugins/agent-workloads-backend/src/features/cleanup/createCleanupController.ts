import { stringifyError } from '@backstage/errors';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { createObjectController } from '../../core/reconciler/createObjectController';
import { parseQueueKey } from '../../core/reconciler/queueKeys';
import type { Service } from '../../core/runtime/Service';
import type { CleanupServices } from './services';
import { cleanUpWorkload } from './cleanUpWorkload';
import { createRateLimiter } from './createRateLimiter';
import { createRemovalLog } from './createRemovalLog';
import { getDueTime } from './dueTime';

/** A year's workloads are due at once when the setting is new, and the cluster's garbage collector serves everybody. */
const MAX_PER_MINUTE = 600;

/** Removes finished workloads. It has its own queue, so it never delays a gate, and makes no call before one is due. */
export function createCleanupController(
  services: CleanupServices,
  store: ClusterStore,
): Service {
  const { clock, config, logger } = services;
  const waitForTurn = createRateLimiter(clock, MAX_PER_MINUTE);
  const removalLog = createRemovalLog(services, store.name);
  const controller = createObjectController(store, {
    cache: store.workloads,
    filter: workload =>
      getDueTime(workload, config.cleanupAfterMs) !== undefined,
    clock,
    concurrency: 1,
    timeoutMs: 120_000,
    async reconcile(key, signal) {
      const ref = parseQueueKey(key);
      const cached = store.workloads.get(ref);
      const due = cached && getDueTime(cached, config.cleanupAfterMs);
      if (!due || clock.now() < due) return { requeueAt: due };
      await waitForTurn(signal);
      const { requeueAt, isRemoved } = await cleanUpWorkload(
        { ...services, store, signal },
        ref,
      );
      if (isRemoved) removalLog.count();
      return { requeueAt };
    },
    onError: (workload, error) =>
      logger.warn('Failed to remove a finished workload, will retry', {
        cluster: store.name,
        workload,
        error: stringifyError(error),
      }),
  });
  return {
    start: () => controller.start(),
    async stop() {
      await controller.stop();
      removalLog.flush();
    },
  };
}
