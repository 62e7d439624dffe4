import { ClusterController, type ClusterHealth } from './ClusterController';
import type { ControllerManagerOptions } from './ControllerManagerOptions';

export interface ControllerManager {
  start(): void;
  stop(): Promise<void>;
  health(): ClusterHealth[];
}

/** Runs one controller per cluster, each with its own queue and lease. */
export function createControllerManager(
  options: ControllerManagerOptions,
): ControllerManager {
  const controllers = options.clusters.map(
    cluster => new ClusterController(cluster, options),
  );
  return {
    start() {
      controllers.forEach(controller => controller.start());
    },
    async stop() {
      await Promise.all(controllers.map(controller => controller.stop()));
    },
    health: () => controllers.map(controller => controller.health()),
  };
}
