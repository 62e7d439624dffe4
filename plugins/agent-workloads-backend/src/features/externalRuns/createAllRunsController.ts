import { stringifyError } from '@backstage/errors';
import {
  createControllerService,
  parseQueueKey,
  toQueueKey,
  type ClusterStore,
  type CoreServices,
  type Service,
} from '../../core';
import { GatePriority } from './GatePriority';
import { GATELESS_RETENTION_MS, RUN_LIMITS } from './limits';
import { RunRecorder } from './RunRecorder';

const SYNC_INTERVAL_MS = 30_000;
const WAIT_MS = 5_000;
const PAUSE_MS = 500;
const PRUNE_INTERVAL_MS = 60 * 60_000;
/** The other keys have a slash. One without a name stands for its namespace. */
const PRUNE_KEY = 'prune';

/** Records the runs that reach no gate. It works on one at a time, in a queue of its own, so that it never delays a gate. */
export function createAllRunsController(
  services: CoreServices,
  store: ClusterStore,
): Service {
  const { clock, history, logger } = services;
  const recorders = new Map<string, RunRecorder>();
  const gates = new GatePriority(store, clock);
  const requeueAfter = (ms: number) => ({
    requeueAt: new Date(clock.now().getTime() + ms),
  });
  return createControllerService(
    {
      clock,
      concurrency: 1,
      // The first list can have many pages.
      timeoutMs: 5 * 60_000,
      async reconcile(key, signal) {
        if (key === PRUNE_KEY) {
          await history.pruneGateless(
            new Date(clock.now().getTime() - GATELESS_RETENTION_MS),
          );
          return requeueAfter(PRUNE_INTERVAL_MS);
        }
        const { namespace, name } = parseQueueKey(key);
        const recorder = recorders.get(namespace);
        if (!recorder) return {};
        if (!name)
          return requeueAfter(
            (await recorder.sync(signal)) ? SYNC_INTERVAL_MS : 1_000,
          );
        if (gates.isPaused) return requeueAfter(PAUSE_MS);
        return (await recorder.record(name, signal))
          ? {}
          : requeueAfter(WAIT_MS);
      },
      onError: (workflow, error) =>
        logger.warn(
          'Failed to record the runs of a connected namespace, will retry',
          {
            cluster: store.name,
            workflow,
            error: stringifyError(error),
          },
        ),
    },
    enqueue => {
      recorders.clear();
      for (const [namespace, connection] of store.connections) {
        if (!connection.showAllRuns) continue;
        const enqueueRun = (name: string) =>
          enqueue(toQueueKey({ namespace, name }));
        recorders.set(
          namespace,
          new RunRecorder(services, store, {
            connection,
            limits: RUN_LIMITS,
            enqueue: enqueueRun,
          }),
        );
        enqueueRun('');
      }
      enqueue(PRUNE_KEY);
      return [
        store.externalWorkflows.onChange((workflow, isDeleted) => {
          if (isDeleted || recorders.size === 0) return;
          gates.onWorkflowChange(workflow);
          recorders
            .get(workflow.metadata.namespace)
            ?.onWorkflowChange(workflow);
        }),
        store.workloads.onChange((workload, isDeleted) =>
          recorders
            .get(workload.metadata.namespace)
            ?.onWorkloadChange(workload, isDeleted),
        ),
      ];
    },
  );
}
