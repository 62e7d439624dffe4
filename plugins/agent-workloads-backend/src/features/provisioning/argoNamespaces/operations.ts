import {
  ConflictError,
  InputError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadManifestApplyPermission,
  ANNOTATIONS,
  type ArgoNamespacePlan,
  type ArgoNamespaceRequest,
  type ArgoNamespaceResult,
  completePlatformValues,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getSharedValues } from '../../../core/config/provisioningConfig';
import { readNamespaceOwner } from '../../../core/domain/pipeline/connected/patterns';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { KubeApiError } from '../../../core/kube/errors';
import type { Clock } from '../../../core/runtime/Clock';
import type { CallContext } from '../../../core/api/callers/CallerResolver';
import type { ProvisioningServices } from '../services';
import {
  type ArgoNamespaceValues,
  buildArgoNamespace,
  EXAMPLE_TEMPLATE,
} from './buildArgoNamespace';
import {
  CREATING_LABEL,
  CREATOR_ROLE,
  writeArgoNamespace,
} from './writeArgoNamespace';

/** Shorter than the timeout of most proxies. */
const CONNECT_TIMEOUT_MS = 30_000;
const CONNECT_POLL_MS = 200;

function completeValues(
  context: CallContext<ProvisioningServices>,
  store: ClusterStore,
  request: ArgoNamespaceRequest,
): ArgoNamespaceValues {
  const { namespace } = request;
  if (store.patterns.length === 0)
    throw new InputError(
      `No namespace can be connected in the cluster ${store.name} yet. An administrator must add a pattern, such as jobs-*, to agentWorkloads.connectedNamespaces: docs/how-to/connect-a-namespace.md#connect-many-namespaces`,
    );
  const { kind, pattern } = store.resolve(namespace, []);
  if (!pattern && kind === 'connected')
    throw new InputError(
      `The namespace ${namespace} has an entry of its own in agentWorkloads.connectedNamespaces. Choose another name`,
    );
  if (!pattern)
    throw new InputError(
      `The name ${namespace} is reserved, or fits no pattern of the cluster ${
        store.name
      }. Choose one like ${store.patterns
        .map(each => each.namespace)
        .join(' or ')}`,
    );
  // A new namespace gets the role of a writable connection.
  if (pattern.readOnly)
    throw new InputError(
      `The name ${namespace} fits the pattern ${pattern.namespace}, which is read-only, so Backstage creates no namespaces for it. Choose another name, or create the namespace with kubectl`,
    );
  const owner = readNamespaceOwner({
    annotations: { [ANNOTATIONS.owner]: request.owner },
  });
  if (!owner)
    throw new InputError(
      'The owner must be a group, such as group:default/payments',
    );
  const platform = completePlatformValues(getSharedValues(context, store.name));
  if ('problems' in platform)
    throw new InputError(
      `An administrator must correct agentWorkloads.provisioning.sharedServices: ${platform.problems.join(
        '; ',
      )}`,
    );
  return {
    ...request,
    owner,
    consent: pattern.label,
    platform: platform.values,
  };
}

/** Throws if the name is taken. True if an earlier attempt for this owner has left the namespace unfinished. */
async function checkName(
  store: ClusterStore,
  { namespace, owner }: ArgoNamespaceValues,
): Promise<boolean> {
  const existing = (await store.network.readNamespace(namespace))?.metadata;
  if (!existing) return false;
  const { labels = {}, deletionTimestamp } = existing;
  if (deletionTimestamp)
    throw new ConflictError(
      `The namespace ${namespace} is being deleted. Wait until it is gone, or choose another name`,
    );
  if (labels[CREATING_LABEL] !== 'true' || LABELS.environment in labels)
    throw new ConflictError(
      `The namespace ${namespace} already exists. Choose another name`,
    );
  if (readNamespaceOwner(existing) !== owner)
    throw new ConflictError(
      `The namespace ${namespace} is being created for another owner. Choose another name, or that owner to finish it`,
    );
  return true;
}

/** The provisioner's account, or why it can't create a namespace. */
async function findCreator(
  { clusterClients }: CallContext<ProvisioningServices>,
  cluster: string,
): Promise<{ objects: ClusterObjects } | { problem: string }> {
  const objects = clusterClients.find(
    ({ store }) => store.name === cluster,
  )?.provisioner;
  const mayBind =
    objects !== undefined &&
    (await objects.checkAccess({
      verb: 'bind',
      group: 'rbac.authorization.k8s.io',
      resource: 'clusterroles',
      name: CREATOR_ROLE,
      namespace: '',
    }));
  return objects && mayBind !== false
    ? { objects }
    : {
        problem: `Backstage can't create namespaces in the cluster ${cluster}. That needs a provisioner with the role in argo-namespaces.yaml: docs/how-to/create-argo-namespaces.md`,
      };
}

/** Changes nothing, and needs no provisioner, so that anybody who sees the namespace can propose it. */
export async function planArgoNamespace(
  context: CallContext<ProvisioningServices>,
  cluster: string,
  request: ArgoNamespaceRequest,
): Promise<ArgoNamespacePlan> {
  const { credentials, namespacePermissions } = context;
  const store = getClusterOrThrow(context.clusters, cluster);
  const ref = { cluster, namespace: request.namespace };
  await namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadEnvironmentReadPermission,
    [ref],
  );
  const values = completeValues(context, store, request);
  const unfinished = await checkName(store, values);
  const { allowed } = await namespacePermissions.authorize(credentials, {
    allowed: agentWorkloadManifestApplyPermission,
  });
  const refusal = allowed.findRefusal(ref, 'apply an Argo namespace');
  // A broken provisioner must not keep anybody from opening a pull request.
  const creator = refusal
    ? { problem: refusal }
    : await findCreator(context, cluster).catch((error: Error) => ({
        problem: error.message,
      }));
  return {
    ...buildArgoNamespace(values),
    unfinished,
    ...('problem' in creator && { applyProblem: creator.problem }),
  };
}

async function waitUntilConnected(
  store: ClusterStore,
  namespace: string,
  clock: Clock,
): Promise<boolean> {
  const until = clock.now().getTime() + CONNECT_TIMEOUT_MS;
  while (!store.resolve(namespace).isListed) {
    if (clock.now().getTime() >= until) return false;
    await new Promise<void>(resolve =>
      clock.schedule(resolve, CONNECT_POLL_MS),
    );
  }
  return true;
}

/** The request has only values, so it can't make the provisioner write any other object. */
export async function createArgoNamespace(
  context: CallContext<ProvisioningServices>,
  cluster: string,
  request: ArgoNamespaceRequest,
): Promise<ArgoNamespaceResult> {
  const { namespace } = request;
  const store = getClusterOrThrow(context.clusters, cluster);
  await context.namespacePermissions.assertAllowed(
    context.credentials,
    agentWorkloadManifestApplyPermission,
    [{ cluster, namespace }],
    'apply an Argo namespace',
  );
  const values = completeValues(context, store, request);
  const { owner } = values;
  if (!(await context.members.expandToUsers([owner], true)).get(owner))
    throw new InputError(
      `The catalog has no group ${owner}. Choose another owner`,
    );
  const exists = await checkName(store, values);
  const manifests = buildArgoNamespace(values);
  try {
    const creator = await findCreator(context, cluster);
    if ('problem' in creator) throw new NotAllowedError(creator.problem);
    await writeArgoNamespace(creator.objects, context.clock, {
      values,
      manifests,
      exists,
    });
  } catch (error) {
    if (!(error instanceof KubeApiError)) throw error;
    if (error.statusCode === 409)
      throw new ConflictError(
        `Somebody else has just created or changed the namespace ${namespace}. Submit the form again to see whether it is finished`,
      );
    throw new ServiceUnavailableError(
      `Can't finish the namespace ${namespace}: ${error.message}. When that is fixed, submit the same form again`,
    );
  }
  return {
    connected: await waitUntilConnected(store, namespace, context.clock),
    exampleName: EXAMPLE_TEMPLATE,
  };
}
