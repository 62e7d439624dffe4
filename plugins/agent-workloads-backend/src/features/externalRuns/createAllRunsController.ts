import type { ClusterStore, CoreServices, Service } from '../../core';
import { AllRunsController } from './AllRunsController';

/** Each term as the leader starts with new queues and recorders. */
export function createAllRunsController(
  services: CoreServices,
  store: ClusterStore,
): Service {
  let current: AllRunsController | undefined;
  return {
    start() {
      current = new AllRunsController(services, store);
      current.start();
    },
    stop: () => current?.stop(),
  };
}
