import type {
  BackstageCredentials,
  BackstageUserPrincipal,
} from '@backstage/backend-plugin-api';
import {
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  type ManifestRequest,
  type ManifestResult,
  type ObjectKey,
  type ObjectMeta,
  type ObjectReadiness,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  authorizePipelineEditor,
  toPipelineEditor,
} from '../../../core/api/inventory/authorizePipelineEditor';
import {
  assertNamespacesAllowed,
  type NamespacePermission,
} from '../../../core/api/permissions/NamespacePermissions';
import type { NamespaceRef } from '../../../core/api/permissions/namespaceResource';
import type { NamespaceScope } from '../../../core/api/permissions/roles/Roles';
import { findTokenDenial } from '../../../core/api/callers/viewer';
import { isRecord } from '../../../core/domain/isRecord';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from '../services';
import { containsOnlyPipelines } from './manifests';
import { assertPipelinesUnrestricted } from './governancePermissions';
import type { ManifestAuthor } from './ApplyPlan';
import { notifyOwnerChange } from '../environments/environmentNotifications';
import { assertBucketsNotInherited } from '../environments/inheritedBucket';
import { getProvisioning } from '../createProvisioning';

type UserContext = ProvisioningServices & {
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
  context: CallContext<ProvisioningServices>,
  cluster: string,
  objects: readonly ObjectKey[],
): Promise<ObjectReadiness[]> {
  const targets = objects.map(toManifestTarget);
  getClusterOrThrow(context.clusters, cluster);
  const permission = getRequiredPermission(targets);
  await context.namespacePermissions.assertAllowed(
    context.credentials,
    permission,
    listTargetScopes(cluster, targets),
    describeOperation(permission),
  );
  return getProvisioning(context, cluster, targets).provisioner.status(objects);
}

/** Checks where the caller may apply, and with which bucket. The provisioner checks each existing pipeline. */
async function authorizeAuthor(
  context: UserContext,
  cluster: string,
  request: ManifestRequest,
): Promise<ManifestAuthor> {
  const { credentials } = context;
  const { actor, userEntityRef } = credentials.principal;
  const store = getClusterOrThrow(context.clusters, cluster);
  const targets = listManifestTargets(request);
  const permission =
    request.overwrite || request.renewSecrets
      ? agentWorkloadManifestApplyPermission
      : getRequiredPermission(targets);
  const namespaces = listTargetNamespaces(cluster, targets);
  const access = await authorizePipelineEditor(context, credentials, {
    fresh: true,
  });
  const { pipelines, governed, platform } = access;
  const allowed =
    permission === agentWorkloadPipelineApplyPermission ? pipelines : platform;
  assertNamespacesAllowed(
    listTargetScopes(cluster, targets),
    allowed,
    describeOperation(permission),
  );
  for (const ref of namespaces)
    if (!governed.includes(ref) && !platform.includes(ref))
      await assertPipelinesUnrestricted(
        getProvisioning(context, cluster, [ref]).objects,
        ref.namespace,
        governed.describeHolders(ref),
      );
  await assertBucketsNotInherited(context.history, store, request);
  return {
    ...toPipelineEditor(store, namespaces, userEntityRef, access),
    hasOnlyTokenGroups: access.person?.hasOnlyTokenGroups,
    isDelegated: actor !== undefined,
    policyDenial:
      access.person && findTokenDenial(access.person, 'change policies'),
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

function describeOperation(permission: NamespacePermission): string {
  return permission === agentWorkloadPipelineApplyPermission
    ? 'add or change this pipeline'
    : 'create or change an environment';
}

/** The owner of a pipeline may change it in an environment of another team. */
function listTargetScopes(
  cluster: string,
  targets: readonly ManifestTarget[],
): NamespaceScope[] {
  return targets.map(({ namespace, name }) => ({
    cluster,
    namespace,
    template: { name: String(name) },
  }));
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
