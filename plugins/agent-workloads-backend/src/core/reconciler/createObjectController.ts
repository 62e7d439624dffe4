import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ClusterStore,
  ObjectCache,
  ObjectRef,
} from '../kube/ClusterStore';
import type { ControllerOptions, Reconcile } from '../runtime/Controller';
import { createControllerService } from '../runtime/createControllerService';
import type { Service } from '../runtime/Service';
import { NamespacedController } from './NamespacedController';
import { parseQueueKey, toQueueKey } from './queueKeys';

interface Options<
  T extends { metadata: ObjectMeta },
> extends ControllerOptions {
  cache: ObjectCache<T>;
  /** Chooses the objects to reconcile. By default, all. */
  filter?(object: T): boolean;
  /** Subscribes to other changes that concern these objects, and returns the function that unsubscribes. */
  watch?(enqueue: (ref: ObjectRef) => void): () => void;
}

/**
 * Reconciles the objects of one cache: at each start, when they change, and when their namespace does. It does nothing in
 * a namespace that the backend has stopped watching.
 */
export function createObjectController<T extends { metadata: ObjectMeta }>(
  store: ClusterStore,
  { cache, filter, watch, ...options }: Options<T>,
): Service {
  const reconcile: Reconcile = async (key, signal) => {
    const { kind } = store.resolve(parseQueueKey(key).namespace, []);
    return kind === 'unmanaged' ? {} : options.reconcile(key, signal);
  };
  return createControllerService(
    { ...options, reconcile },
    enqueueKey => {
      const enqueue = (ref: ObjectRef) => enqueueKey(toQueueKey(ref));
      const enqueueObject = (object: T) => {
        if (filter?.(object) ?? true) enqueue(object.metadata);
      };
      cache.list().forEach(enqueueObject);
      return [
        store.onNamespaceChange(namespace =>
          cache.list(namespace).forEach(enqueueObject),
        ),
        cache.onChange((object, isDeleted) => {
          if (!isDeleted) enqueueObject(object);
        }),
        ...(watch ? [watch(enqueue)] : []),
      ];
    },
    all => new NamespacedController(store, all),
  );
}
