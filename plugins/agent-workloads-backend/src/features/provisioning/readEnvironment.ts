import type { ClusterObjects, KubeObject } from '../../core';
import { CONTENT_KINDS } from './environmentKinds';

/** All objects that an environment is made of. Secrets come without their values. */
export async function readEnvironment(
  objects: ClusterObjects,
  namespace: string,
): Promise<KubeObject[]> {
  const lists = CONTENT_KINDS.map(kind => objects.list(kind, { namespace }));
  return (await Promise.all(lists))
    .flat()
    .map(object =>
      object.kind === 'Secret' ? { ...object, data: undefined } : object,
    );
}
