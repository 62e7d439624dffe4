import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clusters } from '../../kube/Clusters';
import { findKnownConnection } from '../../kube/namespaces/getConnection';
import {
  parseNamespaceRef,
  type NamespaceRef,
  type NamespaceResource,
} from './namespaceResource';

/** A namespace with the owner of its connection or environment. The namespace need not exist. */
export function getNamespaceResource(
  clusters: Clusters,
  { cluster, namespace }: NamespaceRef,
): NamespaceResource {
  const store = clusters.get(cluster);
  const environment = store?.environments.get({
    namespace,
    name: ENVIRONMENT_CONFIGMAP,
  });
  const owner =
    findKnownConnection(clusters, { cluster, namespace })?.owner ??
    environment?.metadata.annotations?.[ANNOTATIONS.owner];
  return { cluster, namespace, ...(owner && { owner }) };
}

/** Loads namespaces for the permission framework. */
export async function loadNamespaces(
  refs: readonly string[],
  clusters: Clusters,
): Promise<Array<NamespaceResource | undefined>> {
  return refs.map(text => {
    const ref = parseNamespaceRef(text);
    return ref && getNamespaceResource(clusters, ref);
  });
}
