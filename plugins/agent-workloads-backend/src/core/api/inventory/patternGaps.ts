import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { Clusters } from '../../kube/Clusters';
import { findKnownConnection } from '../../kube/namespaces/getConnection';

/** One mistake, such as a missing RoleBinding in a shared base, can affect all namespaces of a pattern. */
const MAX_NAMED = 5;

/** Leaves out the gaps in connected namespaces that don't concern a request. */
export function filterConnectedGaps(
  clusters: Clusters,
  gaps: readonly Gap[],
  isConcerned: (connection: Connection) => boolean,
): Gap[] {
  return gaps.filter(gap => {
    const connection = findKnownConnection(clusters, gap);
    return !connection || isConcerned(connection);
  });
}

/** Names a few namespaces of each pattern, and counts the others. */
export function summarizeGaps(clusters: Clusters, gaps: readonly Gap[]): Gap[] {
  return summarizeByPattern(clusters, gaps, (first, count) => ({
    ...first,
    message: `${count} more namespaces can't be read. The Setup page has details`,
  }));
}

/** Keeps the first entries of each pattern. One more, whose namespace is the pattern, stands for the rest. */
export function summarizeByPattern<T extends Omit<Gap, 'message'>>(
  clusters: Clusters,
  entries: readonly T[],
  summarize: (first: T, count: number) => T,
): T[] {
  const getPattern = (entry: T) =>
    findKnownConnection(clusters, entry)?.pattern;
  const groups = Map.groupBy(
    entries,
    entry => `${entry.cluster}/${getPattern(entry)}`,
  );
  return [...groups.values()].flatMap(group => {
    const [first, ...others] = group.slice(MAX_NAMED);
    const namespace = first && getPattern(first);
    if (!namespace || others.length === 0) return group;
    const rest = summarize({ ...first, namespace }, others.length + 1);
    return [...group.slice(0, MAX_NAMED), rest];
  });
}
