import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { ExternalRunServices } from './services';
import { cleanUpWorkload } from '../cleanup';
import type { RunLimits } from './limits';
import { RecordIndex } from './RecordIndex';

const MAX_REMOVAL_TRIES = 3;
/** A namespace that couldn't give up a record isn't asked to make room for others again before this time has passed. */
const SPARED_MS = 5 * 60_000;

interface Entry {
  records: RecordIndex;
  isByPattern: boolean;
  sparedUntil: number;
}

/** Keeps the records of outside runs within their limits, by moving old, ended ones to the archive. */
export class RecordLimiter {
  readonly #services: ExternalRunServices;
  readonly #store: ClusterStore;
  readonly #limits: RunLimits;
  readonly #entries = new Map<string, Entry>();

  constructor(
    services: ExternalRunServices,
    store: ClusterStore,
    limits: RunLimits,
  ) {
    this.#services = services;
    this.#store = store;
    this.#limits = limits;
  }

  /** Starts to count the records of a namespace, whose workloads must be listed. */
  add(namespace: string): void {
    this.#entries.set(namespace, {
      records: new RecordIndex(this.#store.workloads.list(namespace)),
      isByPattern: getConnection(this.#store, namespace)?.pattern !== undefined,
      sparedUntil: 0,
    });
  }

  delete(namespace: string): void {
    this.#entries.delete(namespace);
  }

  onWorkloadChange(workload: AgentWorkload, isDeleted: boolean): void {
    this.#entries
      .get(workload.metadata.namespace)
      ?.records.onChange(workload, isDeleted);
  }

  /** Makes room for one more record. Returns false if none could leave. */
  async makeRoom(namespace: string, signal: AbortSignal): Promise<boolean> {
    const own = this.#entries.get(namespace);
    if (!own) return false;
    // Runs with a gate don't wait for room, so there can be more than the limit.
    const isFull = () => own.records.size >= this.#limits.records;
    if (isFull()) return (await this.#remove(own, isFull, signal)) || !isFull();
    return !own.isByPattern || this.#makeSharedRoom(signal);
  }

  /** The namespace with the most ended records gives way, so that a busy one doesn't push out the few of the others. */
  async #makeSharedRoom(signal: AbortSignal): Promise<boolean> {
    const { clock, logger } = this.#services;
    const entries = [...this.#entries.values()].filter(
      ({ isByPattern }) => isByPattern,
    );
    const isFull = () =>
      entries.reduce((sum, { records }) => sum + records.size, 0) >=
      this.#limits.recordsOfPatterns;
    if (!isFull()) return true;
    const now = clock.now().getTime();
    const largest = entries
      .filter(
        ({ records, sparedUntil }) =>
          records.endedCount > 0 && sparedUntil <= now,
      )
      .sort((a, b) => b.records.endedCount - a.records.endedCount)
      .slice(0, MAX_REMOVAL_TRIES);
    for (const entry of largest) {
      try {
        if (await this.#remove(entry, isFull, signal)) return true;
      } catch (error) {
        logger.warn('Failed to move the record of a run to the archive', {
          cluster: this.#store.name,
          error: stringifyError(error),
        });
      }
      if (!isFull()) return true;
      entry.sparedUntil = now + SPARED_MS;
    }
    return false;
  }

  /** Returns whether a record has left. */
  async #remove(
    { records }: Entry,
    isFull: () => boolean,
    signal: AbortSignal,
  ): Promise<boolean> {
    let hasRemoved = false;
    // The cleanup keeps a few, such as those that somebody has applied a manifest to.
    for (let tries = 0; tries < MAX_REMOVAL_TRIES && isFull(); tries += 1) {
      const next = records.takeNext();
      if (!next) break;
      const { isRemoved } = await cleanUpWorkload(
        { ...this.#services, store: this.#store, signal },
        next,
        { isEarly: true },
      );
      if (!isRemoved) continue;
      records.markRemoved(next);
      hasRemoved = true;
    }
    return hasRemoved;
  }
}
