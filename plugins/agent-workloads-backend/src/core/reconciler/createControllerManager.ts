import { ClusterController, type ClusterHealth } from './ClusterController';
import type { ControllerManagerOptions } from './ControllerManagerOptions';

export interface ControllerManager {
  start(): void;
  stop(): Promise<void>;
  health(): ClusterHealth[];
}

/** Runs one reconciler per cluster, each with its own queue and lease. */
export function createControllerManager(
  options: ControllerManagerOptions,
): ControllerManager {
  const operators = options.clusters.map(
    cluster => new ClusterController(cluster, options),
  );
  return {
    start() {
      operators.forEach(operator => operator.start());
    },
    async stop() {
      await Promise.all(operators.map(operator => operator.stop()));
    },
    health: () => operators.map(operator => operator.health()),
  };
}
