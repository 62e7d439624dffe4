import type { Clusters } from '../../kube/Clusters';
import { getConnection } from '../../kube/namespaces/getConnection';
import { findEnvironment } from '../../kube/templates';
import { findPipelines, type PipelineCaller } from '../inventory/findPipelines';
import { readCatalogMetadata } from '../inventory/readCatalogMetadata';
import type { Inventory } from './entityScope';

/** Reads only the metadata in the caches, so that it stays cheap with thousands of templates. */
export function readInventory(
  clusters: Clusters,
  caller: PipelineCaller,
): Inventory {
  const environments = [...clusters.values()].flatMap(store =>
    store.environments.list().map(({ metadata }) => ({
      cluster: store.name,
      namespace: metadata.namespace,
      ...readCatalogMetadata(metadata),
    })),
  );
  const pipelines = findPipelines(clusters, {}, caller).map(
    ({ store, namespace, template: { metadata } }) => {
      const ref = { cluster: store.name, namespace, name: metadata.name };
      const connection = getConnection(store, namespace);
      if (connection) return { ...ref, owner: connection.owner };
      const environment = findEnvironment(store, namespace)?.metadata ?? {};
      const { owner } = readCatalogMetadata(environment);
      return { ...ref, owner, ...readCatalogMetadata(metadata) };
    },
  );
  return {
    environments: environments.filter(each => caller.visible.includes(each)),
    pipelines,
  };
}
