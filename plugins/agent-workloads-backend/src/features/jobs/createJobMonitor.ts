import { ServiceUnavailableError, stringifyError } from '@backstage/errors';
import { HOUR_MS, MINUTE_MS } from '../../core/domain/time';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import type { JobServices } from './services';
import { hasFailedToLaunch } from '../schedules';
import { JOB_RETENTION_MS, JobCheck } from './JobCheck';
import type { JobCheckStatus } from './JobCheckStatus';

const CHECK_KEY = 'check';
const PRUNE_KEY = 'prune';
const NOT_INSTALLED = /Failed to send notifications: .* status 404/;

/** Checks a cluster's jobs every minute, and at once when one starts to fail or recovers. */
export function createJobMonitor(
  services: JobServices,
  store: ClusterStore,
  status: JobCheckStatus,
): Service {
  const { clock, jobs, logger } = services;
  let check = new JobCheck(services, store, status);
  let isFailing = false;
  let nextCheck = clock.now();
  const after = (ms: number) => new Date(clock.now().getTime() + ms);
  // Logs once per outage, not every minute.
  const onError = (_key: string, error: unknown) => {
    // Notifications are optional.
    const isNotInstalled = NOT_INSTALLED.test(stringifyError(error));
    if (isNotInstalled) status.noteSuccess();
    if (isFailing || error instanceof ServiceUnavailableError) return;
    isFailing = true;
    logger.warn(
      isNotInstalled
        ? "Owners aren't told about their jobs, because @backstage/plugin-notifications-backend isn't installed"
        : `Failed to check the jobs or to tell their owners, will retry: ${stringifyError(
            error,
          )}`,
      { cluster: store.name },
    );
  };
  return createControllerService(
    {
      clock,
      concurrency: 1,
      timeoutMs: MINUTE_MS,
      onError,
      async reconcile(key, signal) {
        if (key === PRUNE_KEY) {
          await jobs.prune(after(-JOB_RETENTION_MS));
          await jobs.subjects.prune(clock.now());
          return { requeueAt: after(HOUR_MS) };
        }
        status.noteStart();
        // A backoff would also delay the notifications that can be sent.
        await check.run(signal).then(
          () => {
            isFailing = false;
            status.noteSuccess();
          },
          error => signal.aborted || onError(key, error),
        );
        // A check in between must not put off the regular one.
        if (nextCheck <= clock.now()) nextCheck = after(MINUTE_MS);
        return { requeueAt: nextCheck };
      },
    },
    enqueue => {
      // What an earlier term as leader saw may have passed in between.
      check = new JobCheck(services, store, status);
      enqueue(CHECK_KEY);
      enqueue(PRUNE_KEY);
      return [
        // Another replica reports from now on.
        () => {
          status.noteSuccess();
          status.setStates([]);
        },
        jobs.onOutcomeChange(() => enqueue(CHECK_KEY)),
        store.schedules.cache.onChange(schedule => {
          if (hasFailedToLaunch(schedule)) enqueue(CHECK_KEY);
        }),
      ];
    },
  );
}
