import type { Knex } from 'knex';
import { type AttemptRow, TABLE } from './attemptRow';
import { applyFilter } from './filterSql';
import type { ArchivedRunScope, HistoryQuery } from './records';

export type ScopeQuery = Pick<HistoryQuery, 'filter' | 'limit'>;

/** The distinct scopes of everything that `listPage` would find, at most `limit`. */
export async function listRunScopes(
  db: Knex,
  { filter, limit }: ScopeQuery,
): Promise<ArchivedRunScope[]> {
  const matches = db<AttemptRow>(TABLE).where({ newest: true });
  if (filter) applyFilter(matches, filter);
  const rows = await matches
    .distinct('cluster', 'namespace', 'owner', 'pipeline')
    .limit(limit);
  return rows.map(({ owner, ...scope }) => ({
    ...scope,
    ...(owner && { owner }),
  }));
}

/** One scope for each owner, namespace and pipeline. Those of pipelines come last, and name a namespace that has them. */
export async function listScopePerValue(
  db: Knex,
  { filter, limit }: ScopeQuery,
): Promise<ArchivedRunScope[]> {
  const columns = ['owner', 'namespace', 'pipeline'];
  const scopes: ArchivedRunScope[][] = [];
  for (const column of columns) {
    const matches = db<AttemptRow>(TABLE).where({ newest: true });
    if (filter) applyFilter(matches, filter);
    matches.select('cluster', column).groupBy('cluster', column).limit(limit);
    for (const other of columns)
      if (other !== column) matches.min(`${other} as ${other}`);
    scopes.push(
      (await matches).map(({ cluster, namespace, pipeline, owner }) => ({
        cluster,
        namespace,
        pipeline,
        ...(owner && { owner }),
      })),
    );
  }
  return scopes.flat();
}
