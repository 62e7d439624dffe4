import { ARCHIVE_FINALIZER } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { LoggerService } from '@backstage/backend-plugin-api';
import { stringifyError } from '@backstage/errors';
import type { Workflow } from '../domain/argo/types';
import { readNodes } from '../domain/argo/nodes/nodes';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import { getConnection } from '../kube/namespaces/getConnection';
import type { Clock } from '../runtime/Clock';
import { Controller, type Reconcile } from '../runtime/Controller';
import type { Service } from '../runtime/Service';
import { parseQueueKey, toQueueKey } from './queueKeys';
import { getUnsealedKind } from '../domain/run/runKind';

/** Time for a pod to end by itself, and to store its log. */
const GRACE_MS = 15_000;

/**
 * Deletes the stopped and archived Workflows whose pods still run, so that Kubernetes kills those. Argo 4.0 stops
 * watching a pod when its Workflow ends, and then never sends the SIGKILL to one that ignores SIGTERM. Reconciles
 * Workflows instead of workloads, because the next attempt may have started already.
 */
export function createPodKiller(
  store: ClusterStore,
  { clock, logger }: { clock: Clock; logger: LoggerService },
): Service {
  let startedAt = 0;
  /** By namespace. One list rules out nearly all the Workflows that ended before this leader started. */
  const ownersAtStart = new Map<string, Promise<string[]>>();
  const hadPodsAtStart = async ({ namespace, name }: ObjectRef) => {
    const owners =
      ownersAtStart.get(namespace) ?? store.listPodOwners(namespace);
    ownersAtStart.set(namespace, owners);
    try {
      return (await owners).includes(name);
    } catch (error) {
      ownersAtStart.delete(namespace);
      throw error;
    }
  };
  const reconcile: Reconcile = async key => {
    const workflow = store.workflows.get(parseQueueKey(key));
    if (!workflow || !mayHaveLingeringPods(workflow)) return {};
    const { metadata, status } = workflow;
    const now = clock.now().getTime();
    const due = Date.parse(status?.finishedAt ?? '') + GRACE_MS;
    if (now < due) return { requeueAt: new Date(due) };
    if (due <= startedAt && !(await hadPodsAtStart(metadata))) return {};
    const pods = await store.listPodOwners(metadata.namespace, metadata.name);
    if (pods.length === 0) return {};
    await store.deleteWorkflow(metadata, metadata.uid);
    logger.info('Deleted stopped workflow to kill its pods', { workflow: key });
    return {};
  };
  let stop = async () => {};
  return {
    start() {
      startedAt = clock.now().getTime();
      ownersAtStart.clear();
      const controller = new Controller({
        clock,
        reconcile,
        concurrency: 4,
        timeoutMs: 60_000,
        onError: (workflow, error) =>
          logger.warn('Failed to kill the pods of a stopped workflow', {
            workflow,
            error: stringifyError(error),
          }),
      });
      const enqueue = (workflow: Workflow) => {
        const { metadata, spec } = workflow;
        // The backend deletes none of a team's own workflows, and has no right to in a connected namespace.
        if (
          spec.shutdown &&
          getUnsealedKind(workflow).enforcesLimits &&
          !getConnection(store, metadata.namespace)
        )
          controller.enqueue(toQueueKey(metadata));
      };
      const unsubscribe = store.workflows.onChange(enqueue);
      store.workflows.list().forEach(enqueue);
      controller.start();
      stop = () => {
        unsubscribe();
        return controller.stop();
      };
    },
    stop: () => stop(),
  };
}

/** Argo ends a Workflow only after its exit handlers, and the controller removes the finalizer only after archiving. */
function mayHaveLingeringPods({ metadata, spec, status }: Workflow): boolean {
  if (
    !spec.shutdown ||
    !status?.finishedAt ||
    metadata.finalizers?.includes(ARCHIVE_FINALIZER) ||
    metadata.deletionTimestamp
  )
    return false;
  const reading = readNodes(status);
  // Argo marks a daemon as succeeded before it has exited.
  return (
    'problem' in reading ||
    Object.values(reading.nodes).some(
      ({ type, phase, outputs }) =>
        type === 'Pod' && !(phase === 'Succeeded' && outputs?.exitCode),
    )
  );
}
