import { parseEntityRef, stringifyEntityRef } from '@backstage/catalog-model';
import type { WorkflowTemplate } from '../../domain/run/argo';
import type { ClusterStore } from '../../kube/ClusterStore';
import { findEnvironment } from '../../kube/templates';
import { readCatalogMetadata } from './readCatalogMetadata';

/** The entity ref of a pipeline's owner, or else of its environment's. */
export function findPipelineOwner(
  store: ClusterStore,
  namespace: string,
  template: WorkflowTemplate | undefined,
): string | undefined {
  const [owner] = [template, findEnvironment(store, namespace)].flatMap(
    object => readCatalogMetadata(object?.metadata ?? {}).owner ?? [],
  );
  return (
    owner && stringifyEntityRef(parseEntityRef(owner, { defaultKind: 'group' }))
  );
}
