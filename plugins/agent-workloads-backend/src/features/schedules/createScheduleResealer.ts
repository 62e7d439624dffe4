import { stringifyError } from '@backstage/errors';
import { resealSchedule } from '../../core/domain/workload/seals/schedule';
import type { ObjectRef } from '../../core/kube/storedObjects';
import { toQueueKey } from '../../core/reconciler/queueKeys';
import { repeat } from '../../core/runtime/repeat';
import type { Service } from '../../core/runtime/Service';
import type { ScheduleDependencies } from './launchScheduled';

const INTERVAL_MS = 60_000;

/**
 * Moves the seals of schedules from retired keys to the current one, because a schedule outlives any key. It doesn't
 * react to changes: without leader election, two replicas with different keys would answer each other's writes.
 */
export function createScheduleResealer(ports: ScheduleDependencies): Service {
  let stopTimer: (() => void) | undefined;
  return {
    start() {
      if (ports.config.retiredIntegrityKeys.length > 0)
        stopTimer = repeat(ports.clock, INTERVAL_MS, () => resealAll(ports));
    },
    stop: () => stopTimer?.(),
  };
}

async function resealAll(ports: ScheduleDependencies): Promise<void> {
  const { store, sealer, logger } = ports;
  for (const cached of store.schedules.cache.list()) {
    if (!store.resolve(cached.metadata.namespace, ['schedules']).isListed)
      continue;
    const meta = { cluster: store.name, schedule: toQueueKey(cached.metadata) };
    try {
      if (
        resealSchedule(sealer, store.clusterUid, cached) &&
        (await resealStored(ports, cached.metadata))
      )
        logger.info('Sealed the schedule with the current integrity key', meta);
    } catch (error) {
      logger.warn(
        'Failed to seal the schedule with the current integrity key',
        {
          ...meta,
          error: stringifyError(error),
        },
      );
    }
  }
}

async function resealStored(
  { store, sealer }: ScheduleDependencies,
  ref: ObjectRef,
): Promise<boolean> {
  const stored = await store.schedules.read(ref);
  const resealed = stored && resealSchedule(sealer, store.clusterUid, stored);
  if (resealed) await store.schedules.replace(resealed);
  return resealed !== undefined;
}
