import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';

export type ObjectReader = Pick<ClusterObjects, 'read' | 'list'>;

/** A reader for one request, which asks the cluster for each list only once. */
export function shareLists(objects: ObjectReader): ObjectReader {
  const lists = new Map<string, Promise<KubeObject[]>>();
  return {
    read: (...args) => objects.read(...args),
    list(kind, at) {
      const key = JSON.stringify([kind.apiVersion, kind.kind, at]);
      const list = lists.get(key) ?? objects.list(kind, at);
      lists.set(key, list);
      return list;
    },
  };
}
