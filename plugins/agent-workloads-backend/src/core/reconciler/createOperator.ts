import { ClusterOperator, type ClusterHealth } from './ClusterOperator';
import type { OperatorOptions } from './OperatorOptions';

export interface Operator {
  start(): void;
  stop(): Promise<void>;
  health(): ClusterHealth[];
}

const PRUNE_EVERY_MS = 60 * 60_000;

/** Runs one reconciler per cluster, each with its own queue and lease. Prunes the archive every hour. */
export function createOperator(options: OperatorOptions): Operator {
  const operators = options.clusters.map(
    cluster => new ClusterOperator(cluster, options),
  );
  let stopped = false;
  let cancelPrune: (() => void) | undefined;
  const prune = async () => {
    const { history, gateCases, retentionMs, clock, logger } = options;
    if (retentionMs === undefined) return;
    try {
      const before = new Date(clock.now().getTime() - retentionMs);
      const deleted = await history.prune(before);
      await gateCases.prune(before);
      await options.policyChanges?.prune(before);
      await options.rulePasses?.prune(before);
      await options.portal?.requests.prune(before);
      await options.portal?.work.prune(before);
      if (deleted > 0) logger.info('pruned archive', { deleted });
    } catch (error) {
      logger.warn('archive was not pruned', { error: String(error) });
    }
    if (!stopped) cancelPrune = clock.schedule(prune, PRUNE_EVERY_MS);
  };
  return {
    start() {
      operators.forEach(operator => operator.start());
      void prune();
    },
    async stop() {
      stopped = true;
      cancelPrune?.();
      await Promise.all(operators.map(operator => operator.stop()));
    },
    health: () => operators.map(operator => operator.health()),
  };
}
