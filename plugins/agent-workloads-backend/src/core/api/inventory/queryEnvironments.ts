import type {
  EnvironmentList,
  EnvironmentView,
  ListEnvironmentsQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasAllWords, toSearchWords } from '../../domain/searchWords';
import type { Clusters } from '../../kube/Clusters';
import { type EnvironmentSource, listEnvironments } from './Environments';
import { findPipelines, type PipelineCaller } from './findPipelines';

const { compare } = new Intl.Collator('en', { numeric: true });

/** The environments that match a query. `describe` is the expensive part, so it gets only the page, unless a filter needs it. */
export async function queryEnvironments(
  clusters: Clusters,
  query: ListEnvironmentsQuery,
  caller: PipelineCaller,
  describe: EnvironmentSource,
): Promise<Pick<EnvironmentList, 'items' | 'total' | 'updates'>> {
  const found = listEnvironments(clusters, query, caller)
    .filter(({ mayLaunch }) => mayLaunch || !query.mayLaunch)
    .filter(each => !query.mayStop || caller.stoppable?.includes(each))
    .filter(createTextFilter(clusters, query, caller));
  if (!query.outdated) {
    const { items, total } = paginate(found, query);
    return { items: await describe(items), total };
  }
  const outdated = (await describe(found)).filter(countUpdates);
  const updates = {
    count: outdated.reduce((sum, each) => sum + countUpdates(each), 0),
    mayUpdate: outdated.some(({ mayChange }) => mayChange),
  };
  return { ...paginate(outdated, query), updates };
}

function createTextFilter(
  clusters: Clusters,
  { cluster, namespace, text }: ListEnvironmentsQuery,
  caller: PipelineCaller,
): (environment: EnvironmentView) => boolean {
  const words = toSearchWords(text);
  if (words.length === 0) return () => true;
  const query = { cluster, namespace, text, connected: false };
  const withPipelines = new Set(
    findPipelines(clusters, query, caller).map(
      each => `${each.store.name}/${each.namespace}`,
    ),
  );
  return each =>
    withPipelines.has(`${each.cluster}/${each.namespace}`) ||
    hasAllWords(words, [each.title, each.namespace, each.cluster]);
}

function paginate(
  environments: EnvironmentView[],
  { limit, offset = 0 }: ListEnvironmentsQuery,
): { items: EnvironmentView[]; total?: number } {
  if (limit === undefined) return { items: environments };
  const sorted = [...environments].sort((a, b) => compare(a.title, b.title));
  return { items: sorted.slice(offset, offset + limit), total: sorted.length };
}

function countUpdates({
  outdated,
  outdatedPipelines = [],
}: EnvironmentView): number {
  return (outdated ? 1 : 0) + outdatedPipelines.length;
}
