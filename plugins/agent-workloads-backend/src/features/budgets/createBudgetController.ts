import { stringifyError } from '@backstage/errors';
import type { WakeWorkloads } from '../../core/admission/admission';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import {
  findHold,
  getBudgetKey,
  hasMonthlyBudget,
  reconcileBudget,
  type BudgetDependencies,
} from './budgets';
import {
  findHoldMessage,
  toBudgetQueue,
  type BudgetQueue,
} from './waitingRuns';

/** Costs, answers, edits and the end of a month all change a budget. Polling covers them all. */
export const CHECK_INTERVAL_MS = 10_000;

/** Reconciles the budgets of a cluster, and wakes the runs that they no longer hold. */
export function createBudgetController(
  services: BudgetDependencies,
  store: ClusterStore,
  wake: WakeWorkloads,
): Service {
  const { records, clock, execution, logger } = services;
  const onError = (budget: string, error: unknown) =>
    logger.warn('Failed to check a budget', {
      budget,
      error: stringifyError(error),
    });
  async function reconcile(_: string, signal: AbortSignal) {
    const namespaces = store.environments
      .list()
      .map(({ metadata }) => metadata.namespace);
    const current = store.templates
      .list()
      // A connected namespace has no budgets.
      .filter(({ metadata }) => !getConnection(store, metadata.namespace))
      .concat(store.clusterTemplates?.list() ?? [])
      .filter(hasMonthlyBudget)
      .flatMap(({ metadata: { namespace, name } }) =>
        (namespace ? [namespace] : namespaces).map(each =>
          getBudgetKey(services, store, each, name),
        ),
      );
    const keys = [...(await records.list(store.name)), ...current];
    if (keys.length > 0) await execution.restores.detectRestore(store.name);
    const held = store.workloads.list().filter(findHoldMessage);
    const queues = new Map<string, BudgetQueue>();
    for (const [id, key] of new Map(
      keys.map(each => [
        `${each.namespace}/${each.pipeline} ${each.month}`,
        each,
      ]),
    )) {
      signal.throwIfAborted();
      const { namespace, pipeline } = key;
      const queue = toBudgetQueue(store.workloads.list(namespace), pipeline);
      queues.set(`${namespace}/${pipeline}`, queue);
      await reconcileBudget(services, store, key, {
        waiting: queue.waiting.length,
        signal,
      }).catch(error => onError(id, error));
    }
    for (const workload of held) {
      const { metadata, spec } = workload;
      const queue = queues.get(
        `${metadata.namespace}/${spec.orchestration.workflowTemplateRef.name}`,
      );
      const hold = await findHold(services, store, workload, queue);
      if (hold?.message !== findHoldMessage(workload)) wake(metadata);
    }
    return { requeueAt: new Date(clock.now().getTime() + CHECK_INTERVAL_MS) };
  }
  return createControllerService(
    { clock, reconcile, onError, concurrency: 1, timeoutMs: 300_000 },
    enqueue => {
      enqueue(store.name);
      return [];
    },
  );
}
