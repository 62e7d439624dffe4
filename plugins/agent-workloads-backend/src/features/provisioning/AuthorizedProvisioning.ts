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
import { isRecord } from '../../core/domain/run/nodeShape';
import { clusterNamed } from '../../core/kube/Clusters';
import type { EnvironmentNotices } from './EnvironmentNotices';
import {
  assertIn,
  type NamespacePermission,
  type NamespacePermissions,
  type NamespaceRef,
} from '../../core/api/permissions';
import type { ClusterObjects } from '../../core/kube/ClusterObjects';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { SharedValues } from './environmentForm';
import type { EnvironmentRemover } from './EnvironmentRemover';
import { managerOf, PLATFORM_MANAGER } from './objectNames';
import { keyOf, onlyPipelines } from './manifests';
import { newOwners } from './newOwners';
import { runPrepareJob } from './prepareJob';
import type { Provisioner } from './Provisioner';
import { judgedOrThrow } from './refusal';
import type { Author } from './work';

/** The provisioning services of one cluster. */
export interface ClusterProvisioning {
  provisioner: Pick<Provisioner, 'plan' | 'apply' | 'status'>;
  remover: Pick<EnvironmentRemover, 'remove'>;
  /** For the checks of environments. */
  objects: ClusterObjects;
  /** What the platform shares with environments. */
  sharedValues: SharedValues;
}

/** All clusters in config, by name. Some have no provisioner's account. */
type ProvisionedClusters = ReadonlyMap<
  string,
  {
    store: Pick<ClusterStore, 'schedules' | 'environments'>;
    provisioning?: ClusterProvisioning;
  }
>;

/** The caller. */
interface By {
  credentials: BackstageCredentials;
}

interface ByPerson {
  credentials: BackstageCredentials<BackstageUserPrincipal>;
}

/** Checks permissions before it reads anything from a cluster. */
export class AuthorizedProvisioning {
  readonly #clusters: ProvisionedClusters;
  readonly #permissions: NamespacePermissions;
  readonly #notices: Pick<EnvironmentNotices, 'given' | 'removed'>;

  constructor(options: {
    clusters: ProvisionedClusters;
    namespacePermissions: NamespacePermissions;
    notices: Pick<EnvironmentNotices, 'given' | 'removed'>;
  }) {
    this.#notices = options.notices;
    this.#clusters = options.clusters;
    this.#permissions = options.namespacePermissions;
  }

  async plan(
    cluster: string,
    request: ManifestRequest,
    by: ByPerson,
  ): Promise<ManifestResult> {
    const author = await this.#authorOf(cluster, placesOf(request), by);
    return this.#in(cluster).provisioner.plan(request, author);
  }

  async apply(
    cluster: string,
    request: ManifestRequest,
    by: ByPerson,
  ): Promise<ManifestResult> {
    const author = await this.#authorOf(cluster, placesOf(request), by);
    const { environments } = clusterNamed(this.#clusters, cluster).store;
    const given = newOwners(request, at => environments.get(at)?.metadata);
    const result = await this.#in(cluster).provisioner.apply(request, author);
    if (result.complete)
      for (const environment of given)
        await this.#notices.given(
          { cluster, ...environment },
          by.credentials.principal.userEntityRef,
        );
    return result;
  }

  async status(
    cluster: string,
    objects: readonly ObjectKey[],
    by: By,
  ): Promise<ObjectReadiness[]> {
    const places = objects.map(placeOfKey);
    clusterNamed(this.#clusters, cluster);
    const permission = permissionFor(places);
    await this.#permissions.assertAllowed(
      by.credentials,
      permission,
      namespacesOf(cluster, places),
    );
    return this.#in(cluster).provisioner.status(objects);
  }

  async remove(
    ref: NamespaceRef,
    { credentials, dryRun, by }: By & { dryRun: boolean; by: string },
  ): Promise<EnvironmentRemoval> {
    const { store } = clusterNamed(this.#clusters, ref.cluster);
    await this.#permissions.assertAllowed(
      credentials,
      agentWorkloadEnvironmentDeletePermission,
      [ref],
    );
    const removal = await this.#in(ref.cluster).remover.remove(ref.namespace, {
      dryRun,
      by,
      tell: person => this.#notices.removed(ref, person),
    });
    if (removal.state !== 'Planned') return removal;
    // The provisioner's account may not see schedules.
    const schedules = store.schedules.cache
      .list(ref.namespace)
      .map(({ apiVersion, kind, metadata }) =>
        keyOf({ apiVersion, kind, metadata }),
      );
    return { ...removal, remaining: [...schedules, ...removal.remaining] };
  }

  /** Checks the bucket and the database of an environment again. */
  async prepare(
    ref: NamespaceRef,
    { credentials }: By,
  ): Promise<RequestResult> {
    clusterNamed(this.#clusters, ref.cluster);
    await this.#permissions.assertAllowed(
      credentials,
      agentWorkloadManifestApplyPermission,
      [ref],
    );
    const { objects } = this.#in(ref.cluster);
    return judgedOrThrow(() => runPrepareJob(objects, ref.namespace));
  }

  /** Checks what the caller may apply. Platform engineers share a field manager. All others have their own. */
  async #authorOf(
    cluster: string,
    places: readonly Place[],
    { credentials }: ByPerson,
  ): Promise<Author> {
    clusterNamed(this.#clusters, cluster);
    const permission = permissionFor(places);
    const namespaces = namespacesOf(cluster, places);
    const { allowed, platform, governed } = await this.#permissions.ask(
      credentials,
      {
        allowed: permission,
        platform: agentWorkloadManifestApplyPermission,
        governed: agentWorkloadPipelineGovernPermission,
      },
    );
    assertIn(namespaces, allowed, permission);
    const isPlatform = namespaces.every(namespace =>
      platform.includes(namespace),
    );
    return {
      fieldManager: isPlatform
        ? PLATFORM_MANAGER
        : managerOf(credentials.principal.userEntityRef),
      mayGovern: namespace => governed.includes({ cluster, namespace }),
    };
  }

  #in(cluster: string): ClusterProvisioning {
    const { provisioning } = clusterNamed(this.#clusters, cluster);
    if (!provisioning)
      throw new NotImplementedError(
        `The portal can't create environments in cluster "${cluster}", because it has no provisioner account there. Set agentWorkloads.clusters[].provisioner in the config of the portal`,
      );
    return provisioning;
  }
}

/** Where an object goes, and what permission it needs there. */
interface Place {
  apiVersion: unknown;
  kind: unknown;
  namespace: string;
}

function permissionFor(places: readonly Place[]): NamespacePermission {
  return onlyPipelines(places)
    ? agentWorkloadPipelineApplyPermission
    : agentWorkloadManifestApplyPermission;
}

function namespacesOf(
  cluster: string,
  places: readonly Place[],
): NamespaceRef[] {
  const names = new Set(places.map(({ namespace }) => namespace));
  return [...names].map(namespace => ({ cluster, namespace }));
}

/** Stands for a missing namespace: no namespace rule allows it. The provisioner names the object. */
const NOWHERE = '(no namespace)';

function placesOf({ manifests, namespace }: ManifestRequest): Place[] {
  return manifests.map(({ apiVersion, kind, metadata }) => {
    const meta = isRecord(metadata) ? metadata : {};
    const own = kind === 'Namespace' ? meta.name : meta.namespace;
    const place = own ?? (kind === 'Namespace' ? undefined : namespace);
    return {
      apiVersion,
      kind,
      namespace: typeof place === 'string' && place ? place : NOWHERE,
    };
  });
}

function placeOfKey({ apiVersion, kind, namespace, name }: ObjectKey): Place {
  const place = kind === 'Namespace' ? name : namespace;
  return { apiVersion, kind, namespace: place || NOWHERE };
}
