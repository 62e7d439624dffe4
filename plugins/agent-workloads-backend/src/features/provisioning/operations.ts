import type {
  BackstageCredentials,
  BackstageUserPrincipal,
} from '@backstage/backend-plugin-api';
import { NotImplementedError } from '@backstage/errors';
import {
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  type EnvironmentRemoval,
  type ManifestRequest,
  type ManifestResult,
  type ObjectKey,
  type ObjectMeta,
  type ObjectReadiness,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  assertNamespacesAllowed,
  assertNotConnected,
  authorizePipelineEditor,
  type CallContext,
  type CoreServices,
  getClusterOrThrow,
  hasClaim,
  isRecord,
  type NamespacePermission,
  type NamespaceRef,
  toPipelineEditor,
} from '../../core';
import { toObjectKey, containsOnlyPipelines } from './manifests';
import { assertPipelinesUnrestricted } from './governancePermissions';
import { runPrepareJob } from './prepareJob';
import { kubeCallOrThrow } from './kubeFailures';
import type { ManifestAuthor } from './ApplyPlan';
import { notifyOwnerChange, notifyRemoval } from './environmentNotifications';
import {
  type ClusterProvisioning,
  findProvisioning,
} from './createProvisioning';
import { readDataLoss } from './dataLoss';

type UserContext = CoreServices & {
  credentials: BackstageCredentials<BackstageUserPrincipal>;
};

/** The WorkflowTemplate that tests an environment. It is no pipeline: whoever can change it can fake its result. */
export const TRIAL_TEMPLATE = 'agent-workloads-trial';

// Each operation checks permissions before it reads anything from a cluster.

export async function planManifests(
  context: UserContext,
  cluster: string,
  request: ManifestRequest,
): Promise<ManifestResult> {
  const author = await authorizeAuthor(context, cluster, request);
  return getProvisioning(
    context,
    cluster,
    listRequestNamespaces(request),
  ).provisioner.plan(request, author);
}

export async function applyManifests(
  context: UserContext,
  cluster: string,
  request: ManifestRequest,
): Promise<ManifestResult> {
  const author = await authorizeAuthor(context, cluster, request);
  const { environments } = getClusterOrThrow(context.clusters, cluster);
  const ownerChanges = findOwnerChanges(
    request,
    ref => environments.get(ref)?.metadata,
  );
  const result = await getProvisioning(
    context,
    cluster,
    listRequestNamespaces(request),
  ).provisioner.apply(request, author);
  if (result.complete)
    for (const environment of ownerChanges)
      await notifyOwnerChange(
        context,
        { cluster, ...environment },
        context.credentials.principal.userEntityRef,
      );
  return result;
}

export async function readManifestStatus(
  context: CallContext,
  cluster: string,
  objects: readonly ObjectKey[],
): Promise<ObjectReadiness[]> {
  const targets = objects.map(toManifestTarget);
  getClusterOrThrow(context.clusters, cluster);
  const permission = getRequiredPermission(targets);
  await context.namespacePermissions.assertAllowed(
    context.credentials,
    permission,
    listTargetNamespaces(cluster, targets),
  );
  return getProvisioning(context, cluster, targets).provisioner.status(objects);
}

export async function removeEnvironment(
  context: CallContext,
  ref: NamespaceRef,
  { dryRun, by }: { dryRun: boolean; by: string },
): Promise<EnvironmentRemoval> {
  const { credentials } = context;
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  await context.namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadEnvironmentDeletePermission,
    [ref],
  );
  const { objects, remover } = getProvisioning(context, ref.cluster, [ref]);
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
  context: CallContext,
  ref: NamespaceRef,
): Promise<RequestResult> {
  const { credentials } = context;
  getClusterOrThrow(context.clusters, ref.cluster);
  await context.namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadManifestApplyPermission,
    [ref],
  );
  const { objects } = getProvisioning(context, ref.cluster, [ref]);
  return kubeCallOrThrow(() => runPrepareJob(objects, ref.namespace));
}

/** Checks where the caller may apply. The provisioner checks each existing pipeline. */
async function authorizeAuthor(
  context: UserContext,
  cluster: string,
  request: ManifestRequest,
): Promise<ManifestAuthor> {
  const { credentials } = context;
  const { actor, userEntityRef } = credentials.principal;
  const store = getClusterOrThrow(context.clusters, cluster);
  const targets = listManifestTargets(request);
  const permission = getRequiredPermission(targets);
  const namespaces = listTargetNamespaces(cluster, targets);
  const access = await authorizePipelineEditor(context, credentials, {
    fresh: true,
  });
  const { pipelines, governed, platform } = access;
  const allowed =
    permission === agentWorkloadPipelineApplyPermission ? pipelines : platform;
  assertNamespacesAllowed(namespaces, allowed, permission);
  for (const ref of namespaces)
    if (!governed.includes(ref) && !platform.includes(ref))
      await assertPipelinesUnrestricted(
        getProvisioning(context, cluster, [ref]).objects,
        ref.namespace,
      );
  const claim = context.approvalsConfig.requiredClaim;
  return {
    ...toPipelineEditor(store, namespaces, userEntityRef, access),
    hasOnlyTokenGroups: access.person?.hasOnlyTokenGroups,
    isDelegated:
      actor !== undefined ||
      (claim !== undefined && !hasClaim(credentials, claim)),
  };
}

/** A placeholder for a missing namespace, which no namespace rule allows. The provisioner reports the object. */
const NO_NAMESPACE = '(no namespace)';

/** Includes the request's default namespace, which pruning may work in. */
function listRequestNamespaces(
  request: ManifestRequest,
): Array<{ namespace: string }> {
  return [
    ...listManifestTargets(request),
    { namespace: request.namespace ?? NO_NAMESPACE },
  ];
}

/** Every operation gets the provisioner here, so that none can use it in a connected namespace. */
export function getProvisioning(
  context: CallContext,
  cluster: string,
  targets: ReadonlyArray<{ namespace: string }>,
): ClusterProvisioning {
  const store = getClusterOrThrow(context.clusters, cluster);
  for (const { namespace } of targets) assertNotConnected(store, namespace);
  const provisioning = findProvisioning(context, cluster);
  if (!provisioning)
    throw new NotImplementedError(
      `Can't create environments in cluster "${cluster}", because it has no provisioner. Set agentWorkloads.clusters[].provisioner in app-config`,
    );
  return provisioning;
}

/** Where an object goes, and what permission it needs there. */
interface ManifestTarget {
  apiVersion: unknown;
  kind: unknown;
  name: unknown;
  namespace: string;
}

function getRequiredPermission(
  targets: readonly ManifestTarget[],
): NamespacePermission {
  return containsOnlyPipelines(targets) &&
    targets.every(({ name }) => name !== TRIAL_TEMPLATE)
    ? agentWorkloadPipelineApplyPermission
    : agentWorkloadManifestApplyPermission;
}

function listTargetNamespaces(
  cluster: string,
  targets: readonly ManifestTarget[],
): NamespaceRef[] {
  const names = new Set(targets.map(({ namespace }) => namespace));
  return [...names].map(namespace => ({ cluster, namespace }));
}

function listManifestTargets({
  manifests,
  namespace,
}: ManifestRequest): ManifestTarget[] {
  return manifests.map(({ apiVersion, kind, metadata }) => {
    const meta = isRecord(metadata) ? metadata : {};
    const own = kind === 'Namespace' ? meta.name : meta.namespace;
    const target = own ?? (kind === 'Namespace' ? undefined : namespace);
    return {
      apiVersion,
      kind,
      name: meta.name,
      namespace: typeof target === 'string' && target ? target : NO_NAMESPACE,
    };
  });
}

function toManifestTarget({
  apiVersion,
  kind,
  namespace,
  name,
}: ObjectKey): ManifestTarget {
  const target = kind === 'Namespace' ? name : namespace;
  return { apiVersion, kind, name, namespace: target || NO_NAMESPACE };
}

/** The environments whose owner a request sets or changes. The request has not been validated yet. */
function findOwnerChanges(
  request: ManifestRequest,
  getMetadata: (ref: {
    namespace: string;
    name: string;
  }) => Pick<ObjectMeta, 'annotations'> | undefined,
): Array<{
  namespace: string;
  title: string;
  owner: string;
  previousOwner?: string;
}> {
  return request.manifests.flatMap(({ kind, metadata }) => {
    if (kind !== 'ConfigMap' || !isRecord(metadata)) return [];
    const { name, namespace = request.namespace, annotations } = metadata;
    if (name !== ENVIRONMENT_CONFIGMAP || !isRecord(annotations)) return [];
    const owner = annotations[ANNOTATIONS.owner];
    if (typeof namespace !== 'string' || typeof owner !== 'string') return [];
    const before = getMetadata({ namespace, name })?.annotations;
    const title = String(annotations[ANNOTATIONS.title] || namespace);
    const previousOwner = before?.[ANNOTATIONS.owner];
    return previousOwner === owner
      ? []
      : [{ namespace, title, owner, previousOwner }];
  });
}
