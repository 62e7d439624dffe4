import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../kube/ClusterStore';
import {
  parseNamespaceRef,
  type NamespaceRef,
  type NamespaceResource,
} from './namespaceResource';

/** The environments of each cluster. They name the owners of namespaces. */
export type Environments = ReadonlyMap<
  string,
  Pick<ClusterStore, 'environments'>
>;

/** A namespace with the owner of its environment. The namespace need not exist. */
export function getNamespaceResource(
  clusters: Environments,
  { cluster, namespace }: NamespaceRef,
): NamespaceResource {
  const environment = clusters
    .get(cluster)
    ?.environments.get({ namespace, name: ENVIRONMENT_CONFIGMAP });
  const owner = environment?.metadata.annotations?.[ANNOTATIONS.owner];
  return { cluster, namespace, ...(owner && { owner }) };
}

/** Loads namespaces for the permission framework. */
export async function loadNamespaces(
  refs: readonly string[],
  clusters: Environments,
): Promise<Array<NamespaceResource | undefined>> {
  return refs.map(text => {
    const ref = parseNamespaceRef(text);
    return ref && getNamespaceResource(clusters, ref);
  });
}
