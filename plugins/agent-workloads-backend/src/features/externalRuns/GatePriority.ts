import type { Workflow } from '../../core/domain/argo/types';
import {
  getExternalWorkloadName,
  needsWorkload,
} from '../../core/domain/workload/externalRun';
import type { ClusterStore, ObjectRef } from '../../core/kube/ClusterStore';
import type { ExternalRunServices } from './services';

const MAX_PAUSE_MS = 2_000;

/**
 * Says when recording should pause, because a gate is on its way to the inbox. Separate queues aren't enough: they share
 * the event loop and the API server. Pauses take at most half of the time, whatever the Workflows do.
 */
export class GatePriority {
  readonly #store: ClusterStore;
  readonly #clock: ExternalRunServices['clock'];
  #last: { workload: ObjectRef; at: number } | undefined;

  constructor(store: ClusterStore, clock: ExternalRunServices['clock']) {
    this.#store = store;
    this.#clock = clock;
  }

  onWorkflowChange(workflow: Workflow): void {
    const at = this.#clock.now().getTime();
    if (this.#last && at < this.#last.at + 2 * MAX_PAUSE_MS) return;
    const { namespace } = workflow.metadata;
    const workload = {
      namespace,
      name: getExternalWorkloadName(workflow.metadata),
    };
    if (!this.#hasGate(workload) && this.#isAtGate(workflow))
      this.#last = { workload, at };
  }

  get isPaused(): boolean {
    return (
      this.#last !== undefined &&
      this.#clock.now().getTime() < this.#last.at + MAX_PAUSE_MS &&
      !this.#hasGate(this.#last.workload)
    );
  }

  #hasGate(workload: ObjectRef): boolean {
    return Boolean(this.#store.workloads.get(workload)?.status?.gates?.length);
  }

  #isAtGate(workflow: Workflow): boolean {
    const namespace = this.#store.resolve(workflow.metadata.namespace);
    if (namespace.kind !== 'connected' || !namespace.isListed) return false;
    try {
      return needsWorkload(workflow, namespace.connection);
    } catch {
      // The discovery logs a malformed Workflow.
      return false;
    }
  }
}
