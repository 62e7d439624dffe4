import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';

type NamespaceRef = { cluster: string; namespace: string };

const toKey = ({ cluster, namespace }: NamespaceRef) =>
  `${cluster}/${namespace}`;

/** Says where a pipeline runs: the title of its environment or namespace, and the cluster if there are several. */
export function createLocationFormatter(
  t: Text,
  clusters: readonly string[],
  offered: readonly PipelineView[],
): (pipeline: NamespaceRef) => string {
  const titles = new Map(
    offered.map(each => [
      toKey(each),
      each.environment?.title ?? each.namespaceTitle,
    ]),
  );
  const counts = new Map<string | undefined, number>();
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
