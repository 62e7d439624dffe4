import type {
  BackstageCredentials,
  BackstageUserPrincipal,
} from '@backstage/backend-plugin-api';
import { NotImplementedError } from '@backstage/errors';
import {
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadPipelineGovernPermission,
  type EnvironmentRemoval,
  type ManifestRequest,
  type ManifestResult,
  type ObjectKey,
  type ObjectReadiness,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  assertNamespacesAllowed,
  getClusterOrThrow,
  hasClaim,
  isRecord,
  type CallOptions,
  type ClusterObjects,
  type ClusterStore,
  type NamespacePermission,
  type NamespacePermissions,
  type NamespaceRef,
} from '../../core';
import type { EnvironmentNotifier } from './EnvironmentNotifier';
import type { SharedValues } from './buildEnvironmentForm';
import type { EnvironmentRemover } from './EnvironmentRemover';
import { getUserFieldManager, PLATFORM_MANAGER } from './objectNames';
import { toObjectKey, containsOnlyPipelines } from './manifests';
import { assertPipelinesUnrestricted } from './governancePermissions';
import { findOwnerChanges } from './findOwnerChanges';
import { runPrepareJob } from './prepareJob';
import type { Provisioner } from './Provisioner';
import { kubeCallOrThrow } from './kubeFailures';
import type { ManifestAuthor } from './ApplyPlan';

/** The provisioning services of one cluster. */
export interface ClusterProvisioning {
  provisioner: Pick<Provisioner, 'plan' | 'apply' | 'status'>;
  remover: Pick<EnvironmentRemover, 'remove'>;
  /** For the checks of environments. */
  objects: ClusterObjects;
  /** What the platform shares with environments. */
  sharedValues: SharedValues;
}

/** All configured clusters, by name. Some have no provisioner account. */
type ProvisionedClusters = ReadonlyMap<
  string,
  {
    store: Pick<ClusterStore, 'schedules' | 'environments'>;
    provisioning?: ClusterProvisioning;
  }
>;

interface UserCallerOptions {
  credentials: BackstageCredentials<BackstageUserPrincipal>;
}

/** Checks permissions before it reads anything from a cluster. */
export class AuthorizedProvisioning {
  readonly #clusters: ProvisionedClusters;
  readonly #permissions: NamespacePermissions;
  readonly #requiredClaim: string | undefined;
  readonly #notifier: Pick<
    EnvironmentNotifier,
    'notifyOwnerChange' | 'notifyRemoval'
  >;

  constructor(options: {
    clusters: ProvisionedClusters;
    namespacePermissions: NamespacePermissions;
    notifier: Pick<EnvironmentNotifier, 'notifyOwnerChange' | 'notifyRemoval'>;
    requiredClaim?: string;
  }) {
    this.#requiredClaim = options.requiredClaim;
    this.#notifier = options.notifier;
    this.#clusters = options.clusters;
    this.#permissions = options.namespacePermissions;
  }

  async plan(
    cluster: string,
    request: ManifestRequest,
    by: UserCallerOptions,
  ): Promise<ManifestResult> {
    const author = await this.#authorizeAuthor(cluster, request, by);
    return this.#getProvisioning(cluster).provisioner.plan(request, author);
  }

  async apply(
    cluster: string,
    request: ManifestRequest,
    by: UserCallerOptions,
  ): Promise<ManifestResult> {
    const author = await this.#authorizeAuthor(cluster, request, by);
    const { environments } = getClusterOrThrow(this.#clusters, cluster).store;
    const ownerChanges = findOwnerChanges(
      request,
      ref => environments.get(ref)?.metadata,
    );
    const result = await this.#getProvisioning(cluster).provisioner.apply(
      request,
      author,
    );
    if (result.complete)
      for (const environment of ownerChanges)
        await this.#notifier.notifyOwnerChange(
          { cluster, ...environment },
          by.credentials.principal.userEntityRef,
        );
    return result;
  }

  async status(
    cluster: string,
    objects: readonly ObjectKey[],
    by: CallOptions,
  ): Promise<ObjectReadiness[]> {
    const targets = objects.map(toManifestTarget);
    getClusterOrThrow(this.#clusters, cluster);
    const permission = getRequiredPermission(targets);
    await this.#permissions.assertAllowed(
      by.credentials,
      permission,
      listTargetNamespaces(cluster, targets),
    );
    return this.#getProvisioning(cluster).provisioner.status(objects);
  }

  async remove(
    ref: NamespaceRef,
    { credentials, dryRun, by }: CallOptions & { dryRun: boolean; by: string },
  ): Promise<EnvironmentRemoval> {
    const { store } = getClusterOrThrow(this.#clusters, ref.cluster);
    await this.#permissions.assertAllowed(
      credentials,
      agentWorkloadEnvironmentDeletePermission,
      [ref],
    );
    const removal = await this.#getProvisioning(ref.cluster).remover.remove(
      ref.namespace,
      {
        dryRun,
        by,
        notify: person => this.#notifier.notifyRemoval(ref, person),
      },
    );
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
  async prepare(
    ref: NamespaceRef,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    getClusterOrThrow(this.#clusters, ref.cluster);
    await this.#permissions.assertAllowed(
      credentials,
      agentWorkloadManifestApplyPermission,
      [ref],
    );
    const { objects } = this.#getProvisioning(ref.cluster);
    return kubeCallOrThrow(() => runPrepareJob(objects, ref.namespace));
  }

  /** Checks what the caller may apply. Platform engineers share a field manager. All others have their own. */
  async #authorizeAuthor(
    cluster: string,
    request: ManifestRequest,
    { credentials }: UserCallerOptions,
  ): Promise<ManifestAuthor> {
    getClusterOrThrow(this.#clusters, cluster);
    const targets = listManifestTargets(request);
    const permission = getRequiredPermission(targets);
    const namespaces = listTargetNamespaces(cluster, targets);
    const { allowed, platform, governed } = await this.#permissions.authorize(
      credentials,
      {
        allowed: permission,
        platform: agentWorkloadManifestApplyPermission,
        governed: agentWorkloadPipelineGovernPermission,
      },
    );
    assertNamespacesAllowed(namespaces, allowed, permission);
    for (const ref of namespaces)
      if (!governed.includes(ref) && !platform.includes(ref))
        await assertPipelinesUnrestricted(
          this.#getProvisioning(cluster).objects,
          ref.namespace,
        );
    const isPlatform = namespaces.every(namespace =>
      platform.includes(namespace),
    );
    const claim = this.#requiredClaim;
    return {
      isDelegated:
        credentials.principal.actor !== undefined ||
        (claim !== undefined && !hasClaim(credentials, claim)),
      fieldManager: isPlatform
        ? PLATFORM_MANAGER
        : getUserFieldManager(credentials.principal.userEntityRef),
      mayGovern: namespace => governed.includes({ cluster, namespace }),
    };
  }

  #getProvisioning(cluster: string): ClusterProvisioning {
    const { provisioning } = getClusterOrThrow(this.#clusters, cluster);
    if (!provisioning)
      throw new NotImplementedError(
        `Can't create environments in cluster "${cluster}", because it has no provisioner. Set agentWorkloads.clusters[].provisioner in app-config`,
      );
    return provisioning;
  }
}

/** Where an object goes, and what permission it needs there. */
interface ManifestTarget {
  apiVersion: unknown;
  kind: unknown;
  namespace: string;
}

function getRequiredPermission(
  targets: readonly ManifestTarget[],
): NamespacePermission {
  return containsOnlyPipelines(targets)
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

/** A placeholder for a missing namespace, which no namespace rule allows. The provisioner reports the object. */
const NO_NAMESPACE = '(no namespace)';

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
  return { apiVersion, kind, namespace: target || NO_NAMESPACE };
}
