import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import { findEarliestProblemMs } from '../../core/domain/job/findStartProblem';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { readCronTiming } from '../../core/kube/findCronProblem';

/**
 * Tells which CronWorkflows are neither refused nor late, so that a page needn't assess them. It reads each version of a
 * CronWorkflow once, and again after a change of the templates that it could use.
 */
export class QuietCrons {
  readonly #store: ClusterStore;
  /** By namespace. */
  readonly #untilMs = new Map<string, WeakMap<CronWorkflow, number>>();

  constructor(store: ClusterStore) {
    this.#store = store;
    store.templates.onChange(({ metadata }) =>
      this.#untilMs.delete(metadata.namespace),
    );
    store.connectedClusterTemplates?.onChange(() => this.#untilMs.clear());
  }

  includes(cron: CronWorkflow, now: Date): boolean {
    const { namespace } = cron.metadata;
    // Whether its templates exist isn't known yet.
    if (!this.#store.resolve(namespace, ['templates']).isListed) return false;
    const known = this.#untilMs.get(namespace) ?? new WeakMap();
    this.#untilMs.set(namespace, known);
    const untilMs = known.get(cron) ?? this.#findUntilMs(cron);
    known.set(cron, untilMs);
    return now.getTime() < untilMs;
  }

  #findUntilMs(cron: CronWorkflow): number {
    try {
      return findEarliestProblemMs(readCronTiming(this.#store, cron));
    } catch {
      // Its assessment then says that it can't be read.
      return -Infinity;
    }
  }
}
