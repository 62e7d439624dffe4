import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, stringifyError } from '@backstage/errors';
import { getScheduledTime } from '../../core/domain/schedule/scheduledNames';
import type { ObjectRef } from '../../core/kube/ClusterStore';
import { getNamespaceState } from '../../core/kube/getNamespaceState';
import { toQueueKey, parseQueueKey } from '../../core/reconciler/queueKeys';
import { Controller } from '../../core/runtime/Controller';
import type { Service } from '../../core/runtime/Service';
import { reconcileSchedule } from './reconcileSchedule';
import type { ScheduleDependencies } from './ScheduleDependencies';

const CONCURRENCY = 4;
const RECONCILE_TIMEOUT_MS = 60_000;

/** Reconciles the schedules of one cluster when they or their workloads change, and when they are due. */
export class ScheduleController implements Service {
  readonly #ports: ScheduleDependencies;
  #controller: Controller | undefined;
  #unsubscribe: Array<() => void> = [];

  constructor(ports: ScheduleDependencies) {
    this.#ports = ports;
  }

  start(): void {
    const { schedules, workloads } = this.#ports.store;
    const controller = this.#createController();
    this.#controller = controller;
    this.#unsubscribe = [
      schedules.cache.onChange(({ metadata }, deleted) => {
        if (!deleted) controller.enqueue(toQueueKey(metadata));
      }),
      workloads.onChange(workload => {
        const schedule = findSchedule(workload);
        if (schedule) controller.enqueue(toQueueKey(schedule));
      }),
    ];
    controller.start();
    for (const { metadata } of schedules.cache.list())
      controller.enqueue(toQueueKey(metadata));
  }

  async stop(): Promise<void> {
    this.#unsubscribe.forEach(unsubscribe => unsubscribe());
    await this.#controller?.stop();
  }

  #createController(): Controller {
    const { store, clock } = this.#ports;
    const loggerFor = (schedule: string) =>
      this.#ports.logger.child({ cluster: store.name, schedule });
    return new Controller({
      clock,
      concurrency: CONCURRENCY,
      timeoutMs: RECONCILE_TIMEOUT_MS,
      isConflict: error => ConflictError.is(error),
      onError: (key, error, retryInMs) =>
        loggerFor(key).warn('Failed to reconcile the schedule', {
          retryInMs,
          error: stringifyError(error),
        }),
      reconcile: async key => {
        const ref = parseQueueKey(key);
        const state = getNamespaceState(store, ref.namespace);
        if (state === 'unwatched') return {};
        if (state === 'syncing')
          return { requeueAt: new Date(clock.now().getTime() + 1000) };
        return reconcileSchedule(
          { ...this.#ports, logger: loggerFor(key) },
          ref,
        );
      },
    });
  }
}

/** The schedule that launched a workload. */
function findSchedule(workload: AgentWorkload): ObjectRef | undefined {
  const { namespace, labels } = workload.metadata;
  const name = labels?.[LABELS.schedule];
  return name !== undefined && getScheduledTime(name, workload) !== undefined
    ? { namespace, name }
    : undefined;
}
