import { stringifyError } from '@backstage/errors';
import type { Workflow } from '../../core/domain/argo/types';
import {
  getExternalWorkloadName,
  needsWorkload,
  hasGateFromBeforeRetry,
  wasRetried,
} from '../../core/domain/workload/externalRun';
import type { ClusterStore, ObjectRef } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { createObjectController } from '../../core/reconciler/createObjectController';
import { parseQueueKey } from '../../core/reconciler/queueKeys';
import type { Service } from '../../core/runtime/Service';
import type { ExternalRunServices } from './services';
import { createExternalWorkload } from './createExternalWorkload';

/** Creates a workload for each Workflow that started elsewhere and waits at a gate. */
export function createDiscoveryController(
  services: ExternalRunServices,
  store: ClusterStore,
): Service {
  return createObjectController(store, {
    cache: store.externalWorkflows,
    clock: services.clock,
    concurrency: 4,
    timeoutMs: 60_000,
    reconcile: key => recordExternalRun(services, store, parseQueueKey(key)),
    onError: (workflow, error) =>
      services.logger.warn(
        'Failed to create a workload for a suspended workflow',
        {
          cluster: store.name,
          workflow,
          error: stringifyError(error),
        },
      ),
    watch: enqueue =>
      store.workloads.onChange(
        ({ metadata: { namespace }, spec }, isDeleted) => {
          const name = spec.orchestration.workflowRef?.name;
          if (isDeleted && name) enqueue({ namespace, name });
        },
      ),
  });
}

async function recordExternalRun(
  services: ExternalRunServices,
  store: ClusterStore,
  ref: ObjectRef,
): Promise<void> {
  const { namespace } = ref;
  const connection = getConnection(store, namespace);
  const workflow = store.externalWorkflows.get(ref);
  if (!connection || !workflow) return;
  const key = { namespace, name: getExternalWorkloadName(workflow.metadata) };
  if (store.workloads.get(key)) return;
  const isNeeded =
    needsWorkload(workflow, connection) ||
    (hasGateFromBeforeRetry(workflow, connection) &&
      (await isUnrecordedRetry(
        services,
        { ...key, cluster: store.name },
        workflow,
      )));
  if (!isNeeded || !getConnection(store, namespace)) return;
  await createExternalWorkload(services, store, { workflow, connection });
}

/** True if the archive has this Workflow, but only from before its last retry. A short retry can end unseen. */
async function isUnrecordedRetry(
  { history }: ExternalRunServices,
  workload: ObjectRef & { cluster: string },
  workflow: Workflow,
): Promise<boolean> {
  if (workflow.metadata.deletionTimestamp) return false;
  const record = await history.findByName(workload);
  return record !== undefined && wasRetried(workflow, record.status);
}
