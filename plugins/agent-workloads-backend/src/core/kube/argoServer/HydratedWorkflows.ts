import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { Clock } from '../../runtime/Clock';
import type { Workflow } from '../../domain/argo/types';
import type { ObjectCache, ObjectRef, AccessProblem } from '../storedObjects';

/** Reads a run with its nodes. Undefined if the run is gone. */
export type ReadHydrated = (
  ref: ObjectRef,
  uid: string,
) => Promise<Workflow | undefined>;

export interface HydratedWorkflowsOptions {
  workflows: ObjectCache<Workflow>;
  read: ReadHydrated;
  clock: Clock;
  onError(workflow: string, error: string, retryInMs: number): void;
}

interface Entry {
  uid: string;
  /** The last status that was read with its nodes. Absent before the first read and after a failed one. */
  hydrated?: { status: Workflow['status'] };
  isLoading: boolean;
  failures: number;
}

const BASE_DELAY_MS = 1_000;
const MAX_DELAY_MS = 60_000;

/**
 * Adds the nodes to Workflows whose nodes are in Argo's database. Always shows a status as a whole, as it was read.
 * Until a newer one is read, the status is old but never a mixture.
 */
export class HydratedWorkflows implements ObjectCache<Workflow> {
  readonly #options: HydratedWorkflowsOptions;
  readonly #listeners = new Set<(object: Workflow, deleted: boolean) => void>();
  readonly #entries = new Map<string, Entry>();
  readonly #timers = new Map<string, () => void>();
  /** Namespaces whose first list was read with its nodes. '' stands for all. */
  readonly #hydratedNamespaces = new Set<string>();
  #stopped = false;

  constructor(options: HydratedWorkflowsOptions) {
    this.#options = options;
    options.workflows.onChange((workflow, deleted) =>
      this.#handleChange(workflow, deleted),
    );
  }

  /** True once the nodes of the first list were read, or a read failed. */
  get synced(): boolean {
    return this.#options.workflows.synced && this.#isHydrated('');
  }

  hasSynced(namespace: string): boolean {
    if (this.#options.workflows.hasSynced(namespace))
      return this.#isHydrated(namespace);
    this.#hydratedNamespaces.delete(namespace);
    return false;
  }

  get problem(): string | undefined {
    return this.#options.workflows.problem;
  }

  getNamespaceProblem(namespace: string): AccessProblem | undefined {
    return this.#options.workflows.getNamespaceProblem(namespace);
  }

  get(ref: ObjectRef): Workflow | undefined {
    const workflow = this.#options.workflows.get(ref);
    return workflow && this.#hydrate(workflow);
  }

  list(namespace?: string): readonly Workflow[] {
    return this.#options.workflows
      .list(namespace)
      .map(workflow => this.#hydrate(workflow));
  }

  onChange(listener: (object: Workflow, deleted: boolean) => void) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Cancels planned retries. */
  stop(): void {
    this.#stopped = true;
    this.#timers.forEach(cancel => cancel());
    this.#timers.clear();
  }

  /** Only the first list counts: later runs without nodes are shown as they are. */
  #isHydrated(namespace: string): boolean {
    if (this.#hydratedNamespaces.has(namespace)) return true;
    const filled = [...this.#entries].every(
      ([key, { hydrated, failures }]) =>
        hydrated ||
        failures > 0 ||
        (namespace !== '' && !key.startsWith(`${namespace}/`)),
    );
    if (filled) this.#hydratedNamespaces.add(namespace);
    return filled;
  }

  #hydrate(workflow: Workflow): Workflow {
    if (!isOffloaded(workflow)) return workflow;
    const entry = this.#entries.get(toCacheKey(workflow.metadata));
    return entry?.hydrated && entry.uid === workflow.metadata.uid
      ? { ...workflow, ...entry.hydrated }
      : workflow;
  }

  #handleChange(workflow: Workflow, deleted: boolean): void {
    const { metadata, status } = workflow;
    const key = toCacheKey(metadata);
    if (deleted) this.#entries.delete(key);
    else if (isOffloaded(workflow)) void this.#read(workflow);
    else {
      const entry = { isLoading: false, failures: 0, hydrated: { status } };
      this.#entries.set(key, { uid: metadata.uid, ...entry });
    }
    this.#notifyListeners(workflow, deleted);
  }

  /** One read at a time per run. Reads again if the run changed meanwhile. */
  async #read({ metadata }: Workflow): Promise<void> {
    const key = toCacheKey(metadata);
    const entry = this.#getOrCreateEntry(metadata);
    this.#timers.get(key)?.();
    this.#timers.delete(key);
    if (entry.isLoading) return;
    entry.isLoading = true;
    const version = metadata.resourceVersion;
    try {
      const read = await this.#options.read(metadata, metadata.uid);
      entry.failures = 0;
      if (read) entry.hydrated = { status: withoutOffload(read.status) };
    } catch (error) {
      entry.hydrated = undefined;
      this.#scheduleRetry(metadata, entry, error);
      return;
    } finally {
      entry.isLoading = false;
    }
    const latest = this.#options.workflows.get(metadata);
    if (!latest || this.#entries.get(key) !== entry) return;
    this.#notifyListeners(latest, false);
    if (latest.metadata.resourceVersion !== version) await this.#read(latest);
  }

  #getOrCreateEntry({ uid, ...metadata }: ObjectMeta): Entry {
    const key = toCacheKey(metadata);
    const existing = this.#entries.get(key);
    if (existing?.uid === uid) return existing;
    const entry: Entry = { uid, isLoading: false, failures: 0 };
    this.#entries.set(key, entry);
    return entry;
  }

  #scheduleRetry(metadata: ObjectMeta, entry: Entry, error: unknown): void {
    const key = toCacheKey(metadata);
    if (this.#stopped || this.#entries.get(key) !== entry) return;
    const delay = Math.min(MAX_DELAY_MS, BASE_DELAY_MS * 2 ** entry.failures);
    entry.failures += 1;
    this.#options.onError(key, stringifyError(error), delay);
    const retry = () => {
      const latest = this.#options.workflows.get(metadata);
      if (latest && isOffloaded(latest)) void this.#read(latest);
    };
    this.#timers.set(key, this.#options.clock.schedule(retry, delay));
    const latest = this.#options.workflows.get(metadata);
    if (latest) this.#notifyListeners(latest, false);
  }

  #notifyListeners(workflow: Workflow, deleted: boolean): void {
    const hydrated = deleted ? workflow : this.#hydrate(workflow);
    for (const listener of this.#listeners) listener(hydrated, deleted);
  }
}

function isOffloaded({ status }: Workflow): boolean {
  return Boolean(status?.offloadNodeStatusVersion);
}

/** Argo's server removes this field, but other servers may not. */
function withoutOffload(status: Workflow['status']): Workflow['status'] {
  const { offloadNodeStatusVersion: _version, ...rest } = status ?? {};
  return rest;
}

function toCacheKey({ namespace, name }: ObjectRef): string {
  return `${namespace}/${name}`;
}
