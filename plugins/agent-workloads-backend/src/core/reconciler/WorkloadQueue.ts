import {
  type AgentWorkload,
  ARCHIVE_FINALIZER,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../domain/argo/types';
import { isSettled, isUrgent } from '../domain/workload/urgency';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import { getCachedWorkflow } from '../kube/getCachedWorkflow';
import type { ControllerOptions } from '../runtime/Controller';
import type { Lane } from '../runtime/WorkQueue';
import { NamespacedController } from './NamespacedController';
import { getOwningWorkloadRef, toQueueKey } from './queueKeys';
import { isOnlyWatched } from '../domain/workload/externalRun';

/** Decides which workloads a leader reconciles, and in which lane. */
export class WorkloadQueue {
  readonly #store: ClusterStore;
  readonly #controller: NamespacedController;

  constructor(store: ClusterStore, options: ControllerOptions) {
    this.#store = store;
    this.#controller = new NamespacedController(store, options);
  }

  get backlog(): number {
    return this.#controller.backlog;
  }

  start(): void {
    const { workloads, workflows } = this.#store;
    workloads.list().forEach(workload => this.resync(workload));
    workflows.list().forEach(workflow => this.#resyncFinalizer(workflow));
    this.#controller.start();
  }

  stop(): Promise<void> {
    return this.#controller.stop();
  }

  /** An urgent workload always takes the normal lane, because no leader may have seen the change that made it so. */
  enqueue(ref: ObjectRef, wanted: Lane = 'normal'): void {
    const lane = wanted === 'low' && !this.#isUrgent(ref) ? 'low' : 'normal';
    this.#controller.enqueue(toQueueKey(ref), lane);
  }

  /** For a workload that isn't known to have changed. */
  resync(workload: AgentWorkload): void {
    if (!isSettled(workload, getCachedWorkflow(this.#store, workload)))
      this.enqueue(workload.metadata, 'low');
  }

  onWorkloadChange(workload: AgentWorkload, isDeleted: boolean): void {
    const { metadata, status } = workload;
    const isRemoved = isDeleted || metadata.deletionTimestamp !== undefined;
    // The cleanup can delete thousands at once.
    if (isRemoved && isFinalPhase(status?.phase)) this.enqueue(metadata, 'low');
    else if (this.#controller.isWaitingFor(metadata.namespace))
      this.resync(workload);
    else this.#enqueueChanged(workload);
  }

  onWorkflowChange(workflow: Workflow): void {
    const ref = getOwningWorkloadRef(workflow.metadata);
    const workload = ref && this.#store.workloads.get(ref);
    if (workload) this.onRunChange(workload);
    this.#resyncFinalizer(workflow);
  }

  /** Call it when the Workflow of this workload has changed. */
  onRunChange(workload: AgentWorkload): void {
    const { metadata, status } = workload;
    if (
      isFinalPhase(status?.phase) ||
      this.#controller.isWaitingFor(metadata.namespace)
    )
      this.resync(workload);
    else this.#enqueueChanged(workload);
  }

  #enqueueChanged(workload: AgentWorkload): void {
    const workflow = getCachedWorkflow(this.#store, workload);
    this.enqueue(
      workload.metadata,
      isOnlyWatched(workload, workflow) ? 'low' : 'normal',
    );
  }

  /** A Workflow may have outlived its workload or its attempt. Its finalizer would block its deletion. */
  #resyncFinalizer({ metadata }: Workflow): void {
    const ref = getOwningWorkloadRef(metadata);
    if (ref && metadata.finalizers?.includes(ARCHIVE_FINALIZER))
      this.enqueue(ref, 'low');
  }

  #isUrgent(ref: ObjectRef): boolean {
    const workload = this.#store.workloads.get(ref);
    return (
      workload !== undefined &&
      isUrgent(workload, getCachedWorkflow(this.#store, workload))
    );
  }
}
