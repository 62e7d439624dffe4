import type { LoggerService } from '@backstage/backend-plugin-api';
import {
  INVENTORY_TOPIC,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { EventsService } from '@backstage/plugin-events-node';
import type { Clock } from '../../runtime/Clock';
import type { Clusters } from '../../kube/Clusters';

/** Applying an environment changes a dozen objects. One event is enough for all. */
const DEBOUNCE_MS = 500;

interface Options {
  clusters: Clusters;
  events: EventsService;
  clock: Clock;
  logger: LoggerService;
}

/** Tells other plugins that pipelines or environments of a namespace changed. They read the details from the API. */
export class InventoryEvents {
  readonly #options: Options;
  readonly #pending = new Map<string, () => void>();
  #unsubscribe: Array<() => void> = [];

  constructor(options: Options) {
    this.#options = options;
  }

  start(): void {
    this.#unsubscribe = [...this.#options.clusters.values()].flatMap(store => {
      const { templates, environments, connectedClusterTemplates } = store;
      const notify = ({ metadata }: { metadata: ObjectMeta }) =>
        this.#scheduleEvent(store.name, metadata.namespace ?? '');
      return [
        templates.onChange(notify),
        environments.onChange(notify),
        store.onNamespaceChange(namespace =>
          this.#scheduleEvent(store.name, namespace),
        ),
        ...(connectedClusterTemplates
          ? [connectedClusterTemplates.onChange(notify)]
          : []),
      ];
    });
  }

  stop(): void {
    this.#unsubscribe.forEach(unsubscribe => unsubscribe());
    this.#pending.forEach(cancel => cancel());
    this.#unsubscribe = [];
    this.#pending.clear();
  }

  /** Throttled: one event per namespace and interval. */
  #scheduleEvent(cluster: string, namespace: string): void {
    // Each event makes the catalog read the inventory, in which these namespaces change nothing.
    const found = this.#options.clusters.get(cluster)?.resolve(namespace, []);
    if (found?.pattern?.catalogEntities === false) return;
    const key = `${cluster}/${namespace}`;
    if (this.#pending.has(key)) return;
    const publish = () => {
      this.#pending.delete(key);
      const { events, logger } = this.#options;
      events
        .publish({
          topic: INVENTORY_TOPIC,
          eventPayload: { cluster, namespace },
        })
        .catch(error =>
          logger.warn('Failed to publish event', {
            topic: INVENTORY_TOPIC,
            error: stringifyError(error),
          }),
        );
    };
    this.#pending.set(key, this.#options.clock.schedule(publish, DEBOUNCE_MS));
  }
}
