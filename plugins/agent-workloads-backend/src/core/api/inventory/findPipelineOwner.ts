import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import type { WorkflowTemplate } from '../../domain/argo/types';
import type { ClusterStore } from '../../kube/ClusterStore';
import { getConnection } from '../../kube/namespaces/getConnection';
import { findEnvironment } from '../../kube/templates';
import { readCatalogMetadata } from './readCatalogMetadata';

/** The entity ref of a pipeline's owner, or else of its environment's. A connected namespace has one owner for all. */
export function findPipelineOwner(
  store: ClusterStore,
  namespace: string,
  template: Pick<WorkflowTemplate, 'metadata'> | undefined,
): string | undefined {
  const connection = getConnection(store, namespace);
  if (connection) return connection.owner.toLowerCase();
  const [owner] = [template, findEnvironment(store, namespace)].flatMap(
    object => readCatalogMetadata(object?.metadata ?? {}).owner ?? [],
  );
  return (
    owner && stringifyEntityRef(parseEntityRef(owner, { defaultKind: 'group' }))
  );
}
