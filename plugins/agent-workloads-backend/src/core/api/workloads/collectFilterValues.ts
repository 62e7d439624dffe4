import type { WorkloadFilters } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArchivedRunScope } from '../../storage/history/History';

/** Nobody picks from a longer list. */
const MAX_VALUES = 500;

/** Finds the title of a pipeline. */
export type PipelineTitleLookup = (
  place: Pick<ArchivedRunScope, 'cluster' | 'namespace' | 'pipeline'> & {
    /**
     * When the run was created. A pipeline of the same name that was created later is a different
     * pipeline.
     */
    createdAt?: string;
  },
) => string | undefined;

/** The filter values for the runs in these scopes. */
export function collectFilterValues(
  scopes: readonly ArchivedRunScope[],
  getTitle: PipelineTitleLookup,
): WorkloadFilters {
  const distinct = (values: Iterable<string | undefined>) =>
    [...new Set(values)]
      .filter((value): value is string => Boolean(value))
      .sort()
      .slice(0, MAX_VALUES);
  const byPipeline = new Map(scopes.map(scope => [scope.pipeline, scope]));
  return {
    clusters: distinct(scopes.map(({ cluster }) => cluster)),
    namespaces: distinct(scopes.map(({ namespace }) => namespace)),
    owners: distinct(scopes.map(({ owner }) => owner?.toLowerCase())),
    pipelines: distinct(byPipeline.keys()).map(name => {
      const scope = byPipeline.get(name);
      const title = scope && getTitle(scope);
      return { name, ...(title && { title }) };
    }),
  };
}
