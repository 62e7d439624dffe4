import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObjectCache } from './ClusterStore';

/** Names of objects, by namespace and value of the label. */
type Index = Map<string, Set<string>>;

/** Each cache has an index for each label that somebody asked for. It lives as long as the cache. */
const indexes = new WeakMap<object, Map<string, Index>>();

/**
 * The cached objects of a namespace with this label. Uses an index, so a reconcile takes no longer
 * in a full cluster.
 */
export function listByLabel<T extends { metadata: ObjectMeta }>(
  cache: ObjectCache<T>,
  { namespace, label, value }: Record<'namespace' | 'label' | 'value', string>,
): T[] {
  const byLabel = indexes.get(cache) ?? new Map<string, Index>();
  indexes.set(cache, byLabel);
  const index = byLabel.get(label) ?? buildLabelIndex(cache, label);
  byLabel.set(label, index);
  return [...(index.get(`${namespace}/${value}`) ?? [])]
    .flatMap(name => cache.get({ namespace, name }) ?? [])
    .filter(({ metadata }) => metadata.labels?.[label] === value);
}

function buildLabelIndex<T extends { metadata: ObjectMeta }>(
  cache: ObjectCache<T>,
  label: string,
): Index {
  const index: Index = new Map();
  const change = ({ metadata }: T, deleted: boolean) => {
    const value = metadata.labels?.[label];
    if (value === undefined) return;
    const key = `${metadata.namespace}/${value}`;
    const names = index.get(key) ?? new Set();
    if (deleted) names.delete(metadata.name);
    else names.add(metadata.name);
    if (names.size > 0) index.set(key, names);
    else index.delete(key);
  };
  cache.onChange(change);
  cache.list().forEach(object => change(object, false));
  return index;
}
