import type { WorkloadFilters } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArchivedRunScope } from '../../storage/history/History';

/** Nobody picks from a longer list. */
const MAX_VALUES = 500;

/** Finds the title of a pipeline. */
export type PipelineTitleLookup = (
  place: Pick<ArchivedRunScope, 'cluster' | 'namespace' | 'pipeline'> & {
    /** When the run was made. A later pipeline of the same name is another one. */
    createdAt?: string;
  },
) => string | undefined;

/** The values by which people can filter the runs in these places. */
export function collectFilterValues(
  places: readonly ArchivedRunScope[],
  titleOf: PipelineTitleLookup,
): WorkloadFilters {
  const different = (values: Iterable<string | undefined>) =>
    [...new Set(values)]
      .filter((value): value is string => Boolean(value))
      .sort()
      .slice(0, MAX_VALUES);
  const byPipeline = new Map(places.map(place => [place.pipeline, place]));
  return {
    clusters: different(places.map(({ cluster }) => cluster)),
    namespaces: different(places.map(({ namespace }) => namespace)),
    owners: different(places.map(({ owner }) => owner?.toLowerCase())),
    pipelines: different(byPipeline.keys()).map(name => {
      const place = byPipeline.get(name);
      const title = place && titleOf(place);
      return { name, ...(title && { title }) };
    }),
  };
}
