import { stringifyError } from '@backstage/errors';
import { readTrigger } from '../../core/domain/run/triggerLabels';
import { MINUTE_MS } from '../../core/domain/time';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import { advanceBackfill } from './advanceBackfill';
import type { Backfill } from './Backfill';
import type { BackfillServices } from './services';

const POLL_KEY = 'poll';
const POLL_MS = 10_000;
const CONCURRENCY = 4;

/** Advances a cluster's backfills when a run of their CronWorkflow ends. A poll finds new ones, and retries after a delay. */
export function createBackfillController(
  services: BackfillServices,
  store: ClusterStore,
): Service {
  const { backfills, clock, logger } = services;
  let pending: Backfill[] = [];
  let enqueue: (key: string) => void = () => {};
  // Logs once per outage, not at every poll.
  const failing = new Set<string>();
  const poll = async () => {
    pending = await backfills.listPending(store.clusterUid);
    pending.forEach(({ id }) => enqueue(id));
    return { requeueAt: new Date(clock.now().getTime() + POLL_MS) };
  };
  return createControllerService(
    {
      clock,
      concurrency: CONCURRENCY,
      timeoutMs: MINUTE_MS,
      onError(key, error) {
        if (failing.has(key)) return;
        failing.add(key);
        logger.warn(
          `Failed to update a backfill or to notify its starter, will retry: ${stringifyError(error)}`,
          { cluster: store.name },
        );
      },
      async reconcile(key) {
        const result = await (key === POLL_KEY
          ? poll()
          : advanceBackfill(services, store, key));
        failing.delete(key);
        return result;
      },
    },
    add => {
      enqueue = add;
      enqueue(POLL_KEY);
      return [
        backfills.onRequest(() => enqueue(POLL_KEY)),
        store.externalWorkflows.onChange(({ metadata, status }) => {
          if (!status?.finishedAt) return;
          const { cronWorkflow } = readTrigger(metadata);
          for (const { id, cron } of pending)
            if (
              cron.namespace === metadata.namespace &&
              cron.name === cronWorkflow
            )
              enqueue(id);
        }),
      ];
    },
  );
}
