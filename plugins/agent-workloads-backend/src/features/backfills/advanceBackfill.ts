import { stringifyError } from '@backstage/errors';
import { DAY_MS } from '../../core/domain/time';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { findTime, finishIfDone, withTime, type Backfill } from './Backfill';
import { buildBackfillNotification } from './buildBackfillNotification';
import { observeTime } from './observeTime';
import type { BackfillServices } from './services';
import { startTime } from './startTime';

const OUTAGE =
  "The backend can't reach the cluster or the catalog, and will retry. If this continues, ask an administrator to check the backend's log";

/** Records how the active run has ended, starts the next time, and tells the starter of the end. */
export async function advanceBackfill(
  services: BackfillServices,
  store: ClusterStore,
  id: string,
): Promise<void> {
  const { backfills, clock, logger } = services;
  const before = await backfills.get(id);
  if (!before || before.isNotified) return;
  if (!before.finishedAt)
    await runTimes(services, store, before).catch(async error => {
      if (before.delay !== OUTAGE)
        logger.warn(
          `Failed to continue a backfill, will retry: ${stringifyError(error)}`,
          { cluster: store.name, ...before.cron },
        );
      await backfills.update(id, current => ({ ...current, delay: OUTAGE }));
    });
  const backfill = await backfills.update(id, current =>
    finishIfDone(current, clock.now()),
  );
  if (backfill.finishedAt) await notifyStarter(services, store, backfill);
}

async function runTimes(
  services: BackfillServices,
  store: ClusterStore,
  before: Backfill,
): Promise<void> {
  const { backfills } = services;
  const { id } = before;
  const running = findTime(before, 'Running');
  const seen = running && (await observeTime(services, store, before, running));
  const backfill = await backfills.update(id, current => {
    // An earlier leader's view must not undo what the new one has recorded.
    const isCurrent =
      findTime(current, 'Running')?.claimedAt === running?.claimedAt;
    if (!seen || !isCurrent) return current;
    const delay = seen.state === 'NotStarted' ? current.delay : undefined;
    return { ...withTime(current, seen), delay };
  });
  const next = findTime(backfill, 'NotStarted');
  if (!next || backfill.end || findTime(backfill, 'Running')) return;
  const obstacle = await startTime(services, store, backfill, next);
  if (obstacle)
    await backfills.update(id, current =>
      'delay' in obstacle
        ? { ...current, ...obstacle }
        : { ...current, end: current.end ?? obstacle },
    );
}

/** A notification that is sent again after a crash replaces the first. One that can't be sent for a day is dropped. */
async function notifyStarter(
  { backfills, clock, members, notifications }: BackfillServices,
  store: ClusterStore,
  backfill: Backfill,
): Promise<void> {
  const ageMs = clock.now().getTime() - Date.parse(backfill.finishedAt ?? '');
  const { end } = backfill;
  await members
    .loadDisplayNames(end && 'stoppedBy' in end ? [end.stoppedBy] : [])
    .then(getName =>
      notifications.send(
        buildBackfillNotification(store.name, backfill, getName),
      ),
    )
    .catch(error => {
      if (ageMs < DAY_MS) throw error;
    });
  await backfills.update(backfill.id, current => ({
    ...current,
    isNotified: true,
  }));
}
