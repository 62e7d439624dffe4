import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { getScheduledTime } from '../../core/domain/workload/launch/scheduledNames';
import { getNamespaceState } from '../../core/kube/getNamespaceState';
import { isAwaitingAccess } from '../../core/kube/isAwaitingAccess';
import type { ObjectRef } from '../../core/kube/storedObjects';
import { parseQueueKey, toQueueKey } from '../../core/reconciler/queueKeys';
import type { ControllerOptions } from '../../core/runtime/Controller';
import { createControllerService } from '../../core/runtime/createControllerService';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { Service } from '../../core/runtime/Service';
import { reconcileSchedule } from './reconcileSchedule';
import type { ScheduleDependencies } from './launchScheduled';

const CONCURRENCY = 4;
const RECONCILE_TIMEOUT_MS = 60_000;

/** Reconciles the schedules of one cluster when they or their workloads change, and when they are due. */
export function createScheduleController(ports: ScheduleDependencies): Service {
  const { store, clock } = ports;
  const loggerFor = (schedule: string) =>
    ports.logger.child({ cluster: store.name, schedule });
  const options: ControllerOptions = {
    clock,
    concurrency: CONCURRENCY,
    timeoutMs: RECONCILE_TIMEOUT_MS,
    isConflict: error => hasErrorName(error, 'ConflictError'),
    onError: (key, error, retryInMs) =>
      loggerFor(key).warn('Failed to reconcile the schedule', {
        retryInMs,
        error: stringifyError(error),
      }),
    reconcile: async key => {
      const ref = parseQueueKey(key);
      const state = getNamespaceState(store, ref.namespace);
      if (state === 'unwatched' || isAwaitingAccess(store, ref.namespace))
        return {};
      if (state === 'syncing')
        return { requeueAt: new Date(clock.now().getTime() + 1000) };
      return reconcileSchedule({ ...ports, logger: loggerFor(key) }, ref);
    },
  };
  return createControllerService(options, enqueue => {
    const { schedules, workloads } = store;
    for (const { metadata } of schedules.cache.list())
      enqueue(toQueueKey(metadata));
    return [
      store.onNamespaceChange(namespace => {
        for (const { metadata } of schedules.cache.list(namespace))
          enqueue(toQueueKey(metadata));
      }),
      schedules.cache.onChange(({ metadata }, deleted) => {
        if (!deleted) enqueue(toQueueKey(metadata));
      }),
      workloads.onChange(workload => {
        const schedule = findSchedule(workload);
        if (schedule) enqueue(toQueueKey(schedule));
      }),
    ];
  });
}

/** The schedule that launched a workload. */
function findSchedule(workload: AgentWorkload): ObjectRef | undefined {
  const { namespace, labels } = workload.metadata;
  const name = labels?.[LABELS.schedule];
  return name !== undefined && getScheduledTime(name, workload) !== undefined
    ? { namespace, name }
    : undefined;
}
