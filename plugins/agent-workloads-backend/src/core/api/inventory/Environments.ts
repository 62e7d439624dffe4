import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  LABELS,
  listReadSecrets,
  type EnvironmentView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore, ConfigMap } from '../../kube/ClusterStore';
import type {
  NamespaceAccess,
  NamespaceDecision,
} from '../permissions/NamespacePermissions';
import {
  toNamespaceRef,
  type NamespaceRef,
} from '../permissions/namespaceResource';
import { readRoleAnnotations } from '../permissions/roles/readRoleAnnotations';
import type { Clusters } from '../../kube/Clusters';
import { readCatalogMetadata } from './readCatalogMetadata';

/** Adds a feature's fields to the listed environments. The number of its requests must not grow with them. */
export type EnvironmentSource = (
  environments: readonly EnvironmentView[],
) => Promise<EnvironmentView[]>;

/** The environments that the caller may see: namespaces with the ConfigMap of platform parameters. */
export function listEnvironments(
  clusters: Clusters,
  where: { cluster?: string; namespace?: string },
  { visible, launchable }: NamespaceAccess,
): EnvironmentView[] {
  return [...clusters.values()]
    .filter(({ name }) => where.cluster === undefined || name === where.cluster)
    .flatMap(store =>
      store.environments
        .list(where.namespace)
        .map(configMap => toEnvironmentView(store, configMap)),
    )
    .filter(environment => visible.includes(environment))
    .map(view => ({ ...view, ...describeLaunchAccess(launchable, view) }))
    .sort((a, b) => toNamespaceRef(a).localeCompare(toNamespaceRef(b), 'en'));
}

export function describeLaunchAccess(
  launchable: NamespaceDecision,
  ref: NamespaceRef,
): Pick<EnvironmentView, 'mayLaunch' | 'launchRefusal'> {
  const launchRefusal = launchable.findRefusal(ref, 'launch runs here');
  return launchRefusal
    ? { mayLaunch: false, launchRefusal }
    : { mayLaunch: true };
}

/** Whether only administrators may apply pipelines there. */
export function restrictsPipelines(
  clusters: Clusters,
  { cluster, namespace }: Pick<EnvironmentView, 'cluster' | 'namespace'>,
): boolean {
  const configMap = clusters
    .get(cluster)
    ?.environments.get({ namespace, name: ENVIRONMENT_CONFIGMAP });
  return (
    configMap?.metadata.annotations?.[ANNOTATIONS.restrictPipelines] === 'true'
  );
}

export function readEnvironmentTitle({
  metadata: { annotations, namespace },
}: Pick<ConfigMap, 'metadata'>): string {
  return annotations?.[ANNOTATIONS.title] || namespace;
}

export function toEnvironmentView(
  store: ClusterStore,
  { metadata, data }: Pick<ConfigMap, 'metadata' | 'data'>,
): Omit<EnvironmentView, 'mayLaunch'> {
  const { namespace, annotations } = metadata;
  const description = annotations?.[ANNOTATIONS.description];
  const { owner, system, external } = readCatalogMetadata(metadata);
  const { launchers } = readRoleAnnotations(metadata);
  const readSecrets = listReadSecrets(
    annotations?.[ANNOTATIONS.secretsBeforeGate],
  );
  return {
    cluster: store.name,
    namespace,
    title: readEnvironmentTitle({ metadata }),
    ...(description && { description }),
    ...(owner && { owner }),
    ...(launchers.length > 0 && { launchers }),
    ...(system && { system }),
    ...(data?.bucket && { bucket: data.bucket }),
    ...(external && { external }),
    ...(readSecrets.length > 0 && { readSecrets }),
    pipelines: store.templates
      .list(namespace)
      .filter(
        ({ metadata: { labels } }) => labels?.[LABELS.pipeline] === 'true',
      )
      .map(({ metadata: { name } }) => name)
      .sort(),
  };
}
