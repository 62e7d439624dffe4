import { createHash } from 'node:crypto';
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { Clock } from '../runtime/Clock';
import type { NewEvent } from './storedObjects';
import { hasStatus } from './errors';
import type { KubeHttp } from './KubeHttp';
import { KINDS, buildResourcePath } from './kinds';

interface EventTarget {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
}

interface KubeEvent {
  count?: number;
  metadata: { resourceVersion?: string };
  [other: string]: unknown;
}

const SOURCE = 'agent-workloads-portal';
const MAX_MESSAGE_LENGTH = 1024;

/** Writes Kubernetes Events. Repeated events raise a count instead of filling the list. */
export class EventRecorder {
  readonly #http: KubeHttp;
  readonly #clock: Clock;
  readonly #logger: LoggerService;
  #queue: Promise<void> = Promise.resolve();

  constructor(http: KubeHttp, clock: Clock, logger: LoggerService) {
    this.#http = http;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Returns immediately. Writes Events in order, and only logs failures. */
  record(target: EventTarget, event: NewEvent): void {
    this.#queue = this.#queue
      .then(() => this.#write(target, event))
      .catch(error =>
        this.#logger.warn('Failed to record event', {
          reason: event.reason,
          error: String(error),
        }),
      );
  }

  /** Resolves when all recorded Events are written or given up. */
  async flush(): Promise<void> {
    await this.#queue;
  }

  async #write(target: EventTarget, event: NewEvent): Promise<void> {
    const body = this.#buildEvent(target, event);
    const { namespace, name } = body.metadata;
    try {
      await this.#http.request({
        method: 'POST',
        path: buildResourcePath(KINDS.events, { namespace }),
        body,
        // A cluster can limit the rate of Events for good, and the queue would grow.
        noRetry: true,
      });
    } catch (error) {
      if (!hasStatus(error, 409)) throw error;
      const path = buildResourcePath(KINDS.events, { namespace, name });
      const existing = await this.#http.request<KubeEvent>({ path });
      await this.#http.request({
        method: 'PUT',
        path,
        body: {
          ...existing,
          count: (existing.count ?? 1) + 1,
          lastTimestamp: body.lastTimestamp,
        },
      });
    }
  }

  /** The name contains a hash of the event, so a repeated event finds its earlier Event. */
  #buildEvent(target: EventTarget, { type, reason, message }: NewEvent) {
    const { uid, name, namespace, resourceVersion } = target.metadata;
    const hash = createHash('sha256')
      .update(JSON.stringify([uid, type, reason, message]))
      .digest('hex')
      .slice(0, 16);
    const now = `${this.#clock.now().toISOString().slice(0, 19)}Z`;
    return {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: `${name}.${hash}`, namespace },
      involvedObject: {
        apiVersion: target.apiVersion,
        kind: target.kind,
        name,
        namespace,
        uid,
        resourceVersion,
      },
      type,
      reason,
      message: message.slice(0, MAX_MESSAGE_LENGTH),
      count: 1,
      firstTimestamp: now,
      lastTimestamp: now,
      source: { component: SOURCE },
      reportingComponent: SOURCE,
    };
  }
}
