import { ClusterOperator, type ClusterHealth } from './ClusterOperator';
import type { OperatorOptions } from './OperatorOptions';

export interface Operator {
  start(): void;
  stop(): Promise<void>;
  health(): ClusterHealth[];
}

/** Runs one reconciler per cluster, each with its own queue and lease. */
export function createOperator(options: OperatorOptions): Operator {
  const operators = options.clusters.map(
    cluster => new ClusterOperator(cluster, options),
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
