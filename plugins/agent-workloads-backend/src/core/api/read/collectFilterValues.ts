import type { WorkloadFilters } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasAllWords, toSearchWords } from '../../domain/searchWords';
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

/** The filter values for the runs in these scopes. An exact match comes first, so that any value can be found. */
export function collectFilterValues(
  scopes: readonly ArchivedRunScope[],
  getTitle: PipelineTitleLookup,
  { text, limit = MAX_VALUES }: { text?: string; limit?: number } = {},
): WorkloadFilters {
  const words = toSearchWords(text);
  // People know an owner by the name at the end of its ref.
  const isExact = (value: string) =>
    words.includes(value.slice(value.lastIndexOf('/') + 1));
  const distinct = (
    values: Iterable<string | undefined>,
    getLabel?: (value: string) => string | undefined,
  ) =>
    [...new Set(values)]
      .filter((value): value is string => Boolean(value))
      .filter(
        value =>
          words.length === 0 || hasAllWords(words, [value, getLabel?.(value)]),
      )
      .sort()
      .sort((a, b) => Number(isExact(b)) - Number(isExact(a)))
      .slice(0, limit);
  const byPipeline = new Map(scopes.map(scope => [scope.pipeline, scope]));
  const findTitle = (name: string) => {
    const scope = byPipeline.get(name);
    return scope && getTitle(scope);
  };
  return {
    clusters: distinct(scopes.map(({ cluster }) => cluster)),
    namespaces: distinct(scopes.map(({ namespace }) => namespace)),
    owners: distinct(scopes.map(({ owner }) => owner?.toLowerCase())),
    pipelines: distinct(byPipeline.keys(), findTitle).map(name => {
      const title = findTitle(name);
      return { name, ...(title && { title }) };
    }),
  };
}
