import {
  ANNOTATIONS,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { splitCommaList } from '../../domain/text';

/**
 * An object's catalog relations. Anybody who can edit the object can set them, so readers must
 * validate them.
 */
export interface CatalogMetadata {
  owner?: string;
  system?: string;
  dependencyOf?: string[];
  external?: boolean;
}

export function readCatalogMetadata({
  annotations = {},
}: Pick<ObjectMeta, 'annotations'>): CatalogMetadata {
  const owner = annotations[ANNOTATIONS.owner]?.trim();
  const system = annotations[ANNOTATIONS.system]?.trim();
  const dependencyOf = splitCommaList(annotations[ANNOTATIONS.dependencyOf]);
  return {
    ...(owner && { owner }),
    ...(system && { system }),
    ...(dependencyOf.length > 0 && { dependencyOf }),
    ...(annotations[ANNOTATIONS.catalog] === 'external' && { external: true }),
  };
}
