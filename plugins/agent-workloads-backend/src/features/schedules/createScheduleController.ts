import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { getScheduledTime } from '../../core/domain/workload/launch/scheduledNames';
import type { ObjectRef } from '../../core/kube/storedObjects';
import { createObjectController } from '../../core/reconciler/createObjectController';
import { parseQueueKey } from '../../core/reconciler/queueKeys';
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
  return createObjectController(store, {
    cache: store.schedules.cache,
    clock,
    concurrency: CONCURRENCY,
    timeoutMs: RECONCILE_TIMEOUT_MS,
    isConflict: error => hasErrorName(error, 'ConflictError'),
    onError: (key, error, retryInMs) =>
      loggerFor(key).warn('Failed to reconcile the schedule', {
        retryInMs,
        error: stringifyError(error),
      }),
    reconcile: key =>
      reconcileSchedule(
        { ...ports, logger: loggerFor(key) },
        parseQueueKey(key),
      ),
    watch: enqueue =>
      store.workloads.onChange(workload => {
        const schedule = findSchedule(workload);
        if (schedule) enqueue(schedule);
      }),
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
