import { setImmediate, setTimeout } from 'node:timers/promises';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { SchedulerServiceTaskFunction } from '@backstage/backend-plugin-api';
import type { JsonObject } from '@backstage/types';
import type { Knex } from 'knex';
import { aConnection } from '../../../testUtils/aConnection';
import {
  createBackstageStubs,
  SILENT_LOGGER,
} from '../../../testUtils/backstageStubs';
import type { TestBackendOptions } from '../../../testUtils/createTestBackend';
import { InMemoryCache } from '../../../testUtils/InMemoryCache';
import { serveTestBackend } from '../../../testUtils/serveTestBackend';
import {
  ACTIONS,
  APPROVERS,
  CONNECTED,
  SimulatedCluster,
} from './SimulatedCluster';

/** More turns of the event loop than a reconcile spends between two calls. */
const QUIET_TURNS = 10;
const PLACE = { cluster: 'embedded', namespace: 'demo' };

const toLaunch = (name: string) => ({
  ...PLACE,
  name,
  objective: `Handle the complaint ${name}`,
  pipeline: { name: 'agent' },
  approval: { approvers: APPROVERS },
});

/** The whole backend with its users, over days. It counts calls but keeps none, so that a benchmark can measure the heap. */
export class SimulatedPortal {
  readonly cluster = new SimulatedCluster();
  readonly calls = { kubernetes: 0, sql: 0, s3: 0, notifications: 0 };
  /** What the backend has logged as a warning or an error. */
  readonly warnings = new Set<string>();
  readonly #leases = aConnection(this.cluster.store);
  readonly #db: Knex;
  readonly #policy: TestBackendOptions['policy'];
  readonly #tasks = new Map<string, SchedulerServiceTaskFunction>();
  readonly #watches: Array<{ list(): void; stop(): void }> = [];
  #backend: Awaited<ReturnType<typeof serveTestBackend>> | undefined;
  #timersSet = 0;

  constructor(db: Knex, policy?: TestBackendOptions['policy']) {
    this.#db = db;
    this.#policy = policy;
    db.on('query', () => (this.calls.sql += 1));
  }

  /** Starts a backend with these keys of `agentWorkloads`, in place of the one that runs. */
  async start(config: JsonObject): Promise<void> {
    await this.stop();
    const { clock, bucket, store } = this.cluster;
    const { lease, marker, stopNote, revocationNote } = this.#leases;
    const warn = (message: string, meta?: object) =>
      this.warnings.add(`${message} ${JSON.stringify(meta)}`);
    const logger = { ...SILENT_LOGGER, warn, error: warn, child: () => logger };
    this.#backend = await serveTestBackend({
      db: this.#db,
      policy: this.#policy,
      bucket: this.#count('s3', bucket),
      config: { approvals: PLACE, connectedNamespaces: [CONNECTED], ...config },
      clock: {
        now: () => clock.now(),
        schedule: (callback, ms) => {
          this.#timersSet += 1;
          return clock.schedule(callback, ms);
        },
      },
      connection: {
        store: this.#count('kubernetes', store, {
          workloads: this.#watch(store.workloads),
          workflows: this.#watch(store.workflows),
          externalWorkflows: this.#watch(store.externalWorkflows),
          schedules: this.#count('kubernetes', store.schedules),
        }),
        lease: this.#count('kubernetes', lease),
        marker: this.#count('kubernetes', marker),
        stopNote: this.#count('kubernetes', stopNote),
        revocationNote: this.#count('kubernetes', revocationNote),
      },
      backstage: {
        logger,
        notifications: this.#count('notifications', { async send() {} }),
        scheduler: {
          ...createBackstageStubs().scheduler,
          scheduleTask: async ({ id, fn }) => void this.#tasks.set(id, fn),
        },
      },
    });
    const started = this.#backend.start();
    // As in production, the first list arrives after the start, and counts as a change.
    this.#watches.forEach(watch => watch.list());
    await started;
    await this.#settle();
  }

  async stop(): Promise<void> {
    await this.#backend?.stop();
    this.#backend = undefined;
    this.#watches.splice(0).forEach(watch => watch.stop());
    this.#tasks.clear();
  }

  /** Moves the clock. Each timer that is due fires once, and then Argo and each scheduled task take one turn. */
  async pass(ms: number): Promise<void> {
    await this.#settle();
    await this.cluster.clock.jump(ms);
    await this.#settle();
    this.cluster.runArgo();
    await this.#settle();
    for (const task of this.#tasks.values())
      await task(new AbortController().signal);
  }

  launch(name: string): Promise<void> {
    return this.#post('/workloads', 'ada', name, toLaunch(name));
  }

  requestApproval(title: string): Promise<void> {
    const request = { title, actions: ACTIONS, approvers: APPROVERS };
    return this.#post('/approvals', 'ada', title, request);
  }

  schedule(name: string, schedule: string): Promise<void> {
    const request = { launch: toLaunch(name), timing: { schedule } };
    return this.#post('/schedules', 'ada', name, request);
  }

  /** An approver opens the inbox, and reads and approves every gate that waits. */
  async approveAll(): Promise<void> {
    await this.get('/workloads?waitingForMe=true');
    for (const { metadata, status } of this.cluster.store.workloads.list()) {
      const gate = status?.gates?.find(({ state }) => state === 'Waiting');
      if (!gate) continue;
      const { nodeId, evidenceDigest } = gate;
      const path = `/workloads/embedded/${metadata.namespace}/${metadata.name}`;
      await this.get(`${path}/attempts/1/gates/${nodeId}`);
      await this.#post(`${path}/gates/${nodeId}/decisions`, 'grace', 'vote', {
        decision: 'approve',
        evidenceDigest,
      });
    }
  }

  get<T>(path: string): Promise<T> {
    return this.#fetch(path, {});
  }

  async #post(path: string, user: string, key: string, body: object) {
    await this.#fetch(path, {
      method: 'POST',
      headers: {
        authorization: `Bearer user:default/${user}`,
        'content-type': 'application/json',
        'idempotency-key': `key-of-${key}`,
      },
      body: JSON.stringify(body),
    });
    await this.#settle();
  }

  async #fetch<T>(path: string, init: RequestInit): Promise<T> {
    const response = await fetch(`${this.#backend?.url}${path}`, init);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  }

  /** Waits until the backend is idle. Every reconcile sets a timer, so those that make no call count too. */
  async #settle(): Promise<void> {
    const { pool } = this.#db.client;
    const readProgress = () => JSON.stringify([this.calls, this.#timersSet]);
    for (let quiet = 0; quiet < QUIET_TURNS;) {
      const before = readProgress();
      const isBusy =
        pool.numUsed() + pool.numPendingAcquires() > 0 ||
        this.#backend?.controllers.health().some(({ backlog }) => backlog > 0);
      await (isBusy ? setTimeout(2) : setImmediate());
      quiet = isBusy || readProgress() !== before ? 0 : quiet + 1;
    }
  }

  /** Counts the calls of the asynchronous methods. The others only read a cache. */
  #count<T extends object>(
    kind: keyof SimulatedPortal['calls'],
    target: T,
    replaced: Partial<T> = {},
  ): T {
    return new Proxy(target, {
      get: (_, name) => {
        const value = Reflect.get(name in replaced ? replaced : target, name);
        if (typeof value !== 'function') return value;
        return (...args: unknown[]) => {
          const result = value.apply(target, args);
          if (result?.then) this.calls[kind] += 1;
          return result;
        };
      },
    });
  }

  /** A backend's own cache, whose listeners end with it. */
  #watch<T extends { metadata: ObjectMeta }>(source: InMemoryCache<T>) {
    const cache = new InMemoryCache<T>();
    this.#watches.push({
      list: () => source.list().forEach(one => cache.receive(one, false)),
      stop: source.onChange((one, isDeleted) => cache.receive(one, isDeleted)),
    });
    return cache;
  }
}
