import { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import express, { type ErrorRequestHandler } from 'express';
import {
  createTestBackend,
  InMemoryCache,
  KubeGateResolver,
  SILENT_LOGGER,
  type TestBackendOptions,
} from './backend';
import { BACKSTAGE } from './backstage';
import type { Host } from './Network';
import type { World } from './World';

export interface HttpRequest {
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  path: string;
  by: string;
  key?: string;
  body?: object;
}

export interface HttpResponse<T = unknown> {
  status: number;
  body: T;
}

const STATUS: Record<string, number> = {
  InputError: 400,
  NotAllowedError: 403,
  NotFoundError: 404,
  ConflictError: 409,
};
const READS =
  /^(read|list|find|get|namespaceExists|apiFetch|discover|check|may|open)/;
const SHUTDOWN_GRACE_MS = 3_000;
/** These methods of the cluster store make no call. Nothing waits for a Kubernetes event or reads one. */
const LOCAL = [
  'resolve',
  'watches',
  'findPattern',
  'getPatternStatus',
  'countExternalLists',
  'recordEvent',
];

/** One process of the real backend. It reaches the world only through the network. */
export class Replica implements Host {
  state: Host['state'] = 'running';
  readonly caches;
  readonly #world: World;
  readonly #stop: () => Promise<void>;
  readonly #app = express();

  constructor(
    readonly name: string,
    world: World,
  ) {
    this.#world = world;
    const { clock, cluster, connection, network, scaffolder } = world;
    this.caches = {
      workloads: this.#watch(cluster.workloads),
      workflows: this.#watch(cluster.workflows),
      externalWorkflows: this.#watch(cluster.externalWorkflows),
    };
    const { readNamespace } = this.#remote('cluster', cluster.network);
    const store = this.#remote('cluster', cluster, {
      ...this.caches,
      network: { ...cluster.network, readNamespace },
      schedules: this.#remote('cluster', cluster.schedules),
    });
    const warn = (message: string, meta?: object) =>
      world.note(`${name} logs: ${message} ${JSON.stringify(meta)}`);
    const logger = { ...SILENT_LOGGER, warn, error: warn, child: () => logger };
    const backend = createTestBackend({
      ...world.settings,
      db: world.database.connect(this),
      bucket: this.#remote('bucket', world.bucket),
      clock: {
        now: () => clock.now(),
        schedule: (callback, ms) => this.#schedule(callback, ms),
      },
      connection: {
        store,
        resolver: new KubeGateResolver(store),
        lease: this.#remote('leader', connection.lease),
        marker: this.#remote('marker', connection.marker),
        stopNote: this.#remote('stops', connection.stopNote),
        revocationNote: this.#remote('revocations', connection.revocationNote),
        apiFetch: this.#remote('cluster', connection).apiFetch,
        ...(world.story.hasAdmin && {
          provisioner: this.#remote('cluster', world.objects),
        }),
      },
      backstage: {
        ...BACKSTAGE,
        logger,
        actions: this.#remote('scaffolder', scaffolder),
        scaffolder: this.#remote('scaffolder', scaffolder),
        ...((world.story.hasRetry || world.story.hasReadOnlyTime) && {
          notifications: this.#remote('notifications', world.notifications),
        }),
      } as unknown as TestBackendOptions['backstage'],
    });
    this.#stop = async () => backend.stop();
    const sendError: ErrorRequestHandler = (error, _req, res, _next) =>
      res.status(STATUS[error.name] ?? 500).json({ error: `${error}` });
    this.#app
      .set('etag', false)
      // Many replicas never get a request, and need no router.
      .use((req, res, next) => backend.router(req, res, next))
      .use((_req, res) => res.status(404).json({ error: 'No such route' }))
      .use(sendError);
    const [workloads, workflows, external] = [
      cluster.workloads.list(),
      cluster.workflows.list(),
      cluster.externalWorkflows.list(),
    ];
    network.send(this, () => {
      void backend.start();
      // As in production, the first list arrives after the start, and counts as a change.
      workloads.forEach(object => this.caches.workloads.receive(object, false));
      workflows.forEach(object => this.caches.workflows.receive(object, false));
      external.forEach(object =>
        this.caches.externalWorkflows.receive(object, false),
      );
    });
  }

  /** Passes a request to the real routes, without a socket. */
  handle({ method, path, by, key, body }: HttpRequest): Promise<HttpResponse> {
    const req = new IncomingMessage(new PassThrough() as unknown as Socket);
    const content = Buffer.from(body ? JSON.stringify(body) : '');
    const headers = {
      authorization: `user:default/${by}`,
      ...(key && { 'idempotency-key': key }),
      ...(body && {
        'content-type': 'application/json',
        'content-length': `${content.length}`,
      }),
    };
    Object.assign(req, { method, url: path, headers, complete: true });
    req.push(content);
    req.push(null);
    return new Promise(resolve => {
      const res = new ServerResponse(req);
      const end = (text: unknown) => {
        resolve({ status: res.statusCode, body: JSON.parse(`${text}`) });
        res.emit('close');
      };
      Object.assign(res, { end });
      this.#world.network.send(this, () => this.#app(req, res));
    });
  }

  pause(): void {
    if (this.state === 'running') this.state = 'paused';
  }

  resume(): void {
    if (this.state === 'paused') this.state = 'running';
  }

  /** As Kubernetes ends a pod: asks the backend to stop, and kills it if that takes too long. */
  async shutDown(): Promise<void> {
    const world = this.#world;
    await Promise.race([
      new Promise(resolve =>
        world.network.send(this, () => resolve(this.#stop())),
      ),
      world.sleep(SHUTDOWN_GRACE_MS),
    ]);
    this.crash();
  }

  /** Loses its memory, its calls in flight and its open transaction. */
  crash(): void {
    this.state = 'crashed';
    this.#world.database.disconnect(this);
  }

  /** Makes each method of `target` a call over the network. */
  #remote<T extends object>(edge: string, target: T, own: object = {}): T {
    const { network, team } = this.#world;
    return new Proxy(target, {
      get: (_, name: string) => {
        const value = Reflect.get(name in own ? own : target, name);
        if (typeof value !== 'function') return value;
        // Such a change reaches a replica through a watch, so not while it is paused or after a crash.
        if (name === 'onNamespaceChange')
          return (listener: (namespace: string) => void) =>
            value.call(target, (namespace: string) =>
              network.send(this, () => listener(namespace)),
            );
        // A call has one reply, and this list has pages.
        if (LOCAL.includes(name) || name === 'listFinishedWorkflows')
          return value.bind(target);
        return (...args: Array<Argument | undefined>) => {
          const [first] = args;
          const isDryRun = args.some(argument => argument?.dryRun);
          const object =
            first?.name ?? first?.metadata?.name ?? first?.kind ?? '';
          const label = `${edge} ${name} ${object}`.trim();
          const kind = READS.test(name) || isDryRun ? 'read' : 'write';
          return network.call(this, { label, kind }, async () => {
            const result = await value.apply(target, args);
            if (kind === 'write') await team.recordWrites();
            return result;
          });
        };
      },
    });
  }

  #watch<T extends { metadata: ObjectMeta }>(source: InMemoryCache<T>) {
    const cache = new InMemoryCache<T>();
    source.onChange((object, deleted) =>
      this.#world.network.send(this, () => cache.receive(object, deleted)),
    );
    return cache;
  }

  #schedule(callback: () => void, ms: number): () => void {
    const { clock, network } = this.#world;
    let isCancelled = false;
    const fire = () => isCancelled || callback();
    const cancel = clock.schedule(() => network.send(this, fire), ms);
    return () => {
      isCancelled = true;
      cancel();
    };
  }
}

interface Argument {
  name?: string;
  kind?: string;
  dryRun?: boolean;
  metadata?: { name: string };
}
