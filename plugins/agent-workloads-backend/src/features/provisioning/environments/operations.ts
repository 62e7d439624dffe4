import {
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadManifestApplyPermission,
  type EnvironmentRemoval,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NamespaceRef } from '../../../core/api/permissions/namespaceResource';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from '../services';
import { kubeCallOrThrow } from '../apply/kubeFailures';
import { toObjectKey } from '../apply/manifests';
import { getProvisioning } from '../createProvisioning';
import { readDataLoss } from './dataLoss';
import { notifyRemoval } from './environmentNotifications';
import { runPrepareJob } from './prepareJob';

// Each operation checks permissions before it reads anything from a cluster.

export async function removeEnvironment(
  context: CallContext<ProvisioningServices>,
  ref: NamespaceRef,
  { dryRun, by }: { dryRun: boolean; by: string },
): Promise<EnvironmentRemoval> {
  const { credentials } = context;
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  await context.namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadEnvironmentDeletePermission,
    [ref],
    'remove the environment',
  );
  const { objects, remover, lastManifests } = getProvisioning(
    context,
    ref.cluster,
    [ref],
  );
  const dataLoss = await readDataLoss(objects, store, ref.namespace);
  // Otherwise a restore right after the removal would go unnoticed, and the archive would show deleted runs as waiting.
  // The removal doesn't depend on it, and the heartbeat logs a marker that can't be written.
  if (!dryRun)
    await context.execution.restores
      .record(ref.cluster, async () => true)
      .catch(() => false);
  const progress = await remover.remove(ref.namespace, {
    dryRun,
    by,
    notify: person => notifyRemoval(context, ref, person, dataLoss),
  });
  if (progress.state === 'Removed' && !dryRun)
    await lastManifests.delete(ref.namespace);
  const removal = { ...progress, dataLoss };
  if (removal.state !== 'Planned') return removal;
  // The provisioner account may not be allowed to list schedules.
  const schedules = store.schedules.cache
    .list(ref.namespace)
    .map(({ apiVersion, kind, metadata }) =>
      toObjectKey({ apiVersion, kind, metadata }),
    );
  return { ...removal, remaining: [...schedules, ...removal.remaining] };
}

/** Checks the bucket and the database of an environment again. */
export async function prepareEnvironment(
  context: CallContext<ProvisioningServices>,
  ref: NamespaceRef,
): Promise<RequestResult> {
  const { credentials } = context;
  getClusterOrThrow(context.clusters, ref.cluster);
  await context.namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadManifestApplyPermission,
    [ref],
    'change the environment',
  );
  const { objects } = getProvisioning(context, ref.cluster, [ref]);
  return kubeCallOrThrow(() => runPrepareJob(objects, ref.namespace));
}
