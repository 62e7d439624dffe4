import { stringifyError } from '@backstage/errors';
import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  PendingStart,
  StartHold,
  WakeWorkloads,
} from '../../core/admission/admission';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listOwnedWorkflows } from '../../core/reconciler/findRun';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import type { BatchServices } from './services';
import type { BatchReader } from './BatchReader';
import type { BatchRecord } from './BatchStore';

const MAX_RUNNING = 5;
const QUEUED: StartHold = {
  reason: 'BatchQueued',
  message: `Waiting for its turn. A batch has ${MAX_RUNNING} active runs at a time`,
};
const STOPPED: StartHold = {
  reason: 'BatchStopped',
  message:
    'Its batch was stopped. To start it anyway, select Stop and then Run again',
};

type Options = BatchServices & { reader: BatchReader };

/** Limits how many workloads of a batch run at a time. Only a cluster's leader starts runs, so no lock is needed. */
export class BatchQueue {
  readonly #options: Options;
  /** Starts that the caches don't show yet, by the uid of the workload. */
  readonly #admitted = new Map<string, { attempt: number; version?: string }>();

  constructor(options: Options) {
    this.#options = options;
  }

  async check({
    workload,
    attempt,
  }: PendingStart): Promise<StartHold | undefined> {
    const member = await this.#options.reader.findMembership(workload);
    if (!member) return undefined;
    if (attempt <= (member.target.stoppedAttempt ?? 0)) return STOPPED;
    // The API refuses these attempts, but spec.attempt can request one too.
    if (attempt > (member.target.requested?.attempt ?? 1)) {
      const batch = await this.#options.reader.findReplacement(workload);
      if (batch)
        return {
          reason: STOPPED.reason,
          message: `This attempt won't start, because the batch ${batch} has replaced the run`,
        };
    }
    // Nothing is awaited from here on, so concurrent reconciles can't take the same slot.
    const { uid, resourceVersion: version } = workload.metadata;
    const others = this.#listLive(member.batch).filter(
      live => live.uid !== uid && this.#isRunning(live),
    );
    if (others.length >= MAX_RUNNING) return QUEUED;
    this.#admitted.set(uid, { attempt, version });
    return undefined;
  }

  /** Wakes queued workloads when their batch has free slots. */
  createController(store: ClusterStore, wake: WakeWorkloads): Service {
    const { clock, logger } = this.#options;
    return createControllerService(
      {
        clock,
        concurrency: 1,
        timeoutMs: 60_000,
        onError: (batch, error) =>
          logger.warn('Failed to start the next workloads of a batch', {
            batch,
            error: stringifyError(error),
          }),
        reconcile: id => this.#wakeNext(id, wake),
      },
      enqueue => [
        store.workloads.onChange(({ metadata }, deleted) => {
          if (deleted) this.#admitted.delete(metadata.uid);
          const id = metadata.labels?.[LABELS.batch];
          // The first list frees no slot, and a new leader reconciles every queued workload anyway.
          if (id && store.resolve(metadata.namespace, ['workloads']).isListed)
            enqueue(id);
        }),
      ],
    );
  }

  async #wakeNext(id: string, wake: WakeWorkloads): Promise<void> {
    const batch = await this.#options.reader.store.get(id);
    // A restore of the database has lost the batch, so nothing holds its workloads any more.
    if (!batch) {
      wake();
      return;
    }
    const all = this.#listLive(batch);
    const idle = all.filter(live => !this.#isRunning(live));
    const free = MAX_RUNNING - (all.length - idle.length);
    idle
      .filter(({ status }) =>
        status.conditions?.some(({ reason }) => reason === QUEUED.reason),
      )
      .slice(0, Math.max(free, 0))
      .forEach(({ resource }) => wake(resource));
  }

  #listLive(batch: BatchRecord): LiveWorkload[] {
    const { reader } = this.#options;
    return batch.targets.flatMap(one => reader.findLive(batch, one) ?? []);
  }

  #isRunning({ uid, store, stored, status, ...live }: LiveWorkload): boolean {
    const admitted = this.#admitted.get(uid);
    if (admitted) {
      // A Pending workload has a standing if it was stopped or can't start.
      const isKnown =
        admitted.version !== stored.metadata.resourceVersion &&
        live.attempt >= admitted.attempt &&
        (live.state !== 'Pending' || live.standing !== undefined);
      if (!isKnown) return true;
      this.#admitted.delete(uid);
    }
    return (
      status.phase === 'Running' ||
      // The previous leader may have created a Workflow without writing the status.
      listOwnedWorkflows(store, stored).some(
        workflow =>
          !workflow.status?.finishedAt &&
          workflow.metadata.uid !== status.argoWorkflow?.uid,
      )
    );
  }
}
