import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { Service } from '../../core/runtime/Service';
import type { ExternalRunServices } from './services';
import { AllRunsController } from './AllRunsController';

/** Each term as the leader starts with new queues and recorders. */
export function createAllRunsController(
  services: ExternalRunServices,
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
