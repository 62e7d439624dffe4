import {
  ANNOTATIONS,
  ENVIRONMENT_CONFIGMAP,
  type ManifestRequest,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../../core';

/** The environments whose owner a request sets or changes. The request has not been validated yet. */
export function findOwnerChanges(
  request: ManifestRequest,
  getMetadata: (ref: {
    namespace: string;
    name: string;
  }) => Pick<ObjectMeta, 'annotations'> | undefined,
): Array<{
  namespace: string;
  title: string;
  owner: string;
  previousOwner?: string;
}> {
  return request.manifests.flatMap(({ kind, metadata }) => {
    if (kind !== 'ConfigMap' || !isRecord(metadata)) return [];
    const { name, namespace = request.namespace, annotations } = metadata;
    if (name !== ENVIRONMENT_CONFIGMAP || !isRecord(annotations)) return [];
    const owner = annotations[ANNOTATIONS.owner];
    if (typeof namespace !== 'string' || typeof owner !== 'string') return [];
    const before = getMetadata({ namespace, name })?.annotations;
    const title = String(annotations[ANNOTATIONS.title] || namespace);
    const previousOwner = before?.[ANNOTATIONS.owner];
    return previousOwner === owner
      ? []
      : [{ namespace, title, owner, previousOwner }];
  });
}
