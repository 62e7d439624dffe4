import type { WorkloadRef } from '../permissions/resource';

/** Says who wrote what a workload runs, if a feature knows that. The workload may not exist yet. */
export type AuthorSource = (workload: WorkloadRef) => Promise<string[]>;

/** All authors of a run. Its own `authors` outlast a restore of the database, and the sources know those that it lacks. */
export async function findAuthors(
  { authorSources }: { authorSources: readonly AuthorSource[] },
  run: { resource: WorkloadRef; authors?: readonly string[] },
): Promise<string[]> {
  const { cluster, namespace, name } = run.resource;
  const found = await Promise.all(
    authorSources.map(source => source({ cluster, namespace, name })),
  );
  return [...new Set([...(run.authors ?? []), ...found.flat()])];
}
