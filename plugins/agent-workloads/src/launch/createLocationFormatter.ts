import type { Text } from '../shared/hooks/useText';

type NamespaceRef = { cluster: string; namespace: string };

const toKey = ({ cluster, namespace }: NamespaceRef) =>
  `${cluster}/${namespace}`;

/** Says where a pipeline runs: the title of its environment, and the cluster if there are several. */
export function createLocationFormatter(
  t: Text,
  clusters: readonly string[],
  environments: ReadonlyArray<NamespaceRef & { title: string }> = [],
): (pipeline: NamespaceRef) => string {
  const titles = new Map(environments.map(each => [toKey(each), each.title]));
  const counts = new Map<string, number>();
  for (const title of titles.values())
    counts.set(title, (counts.get(title) ?? 0) + 1);
  const hasOneCluster = new Set(clusters).size === 1;
  return pipeline => {
    const title = titles.get(toKey(pipeline));
    const namespace =
      title && counts.get(title) === 1 ? title : pipeline.namespace;
    return hasOneCluster
      ? namespace
      : t('launch.pipeline.where', { namespace, cluster: pipeline.cluster });
  };
}
