import type { Knex } from 'knex';
import { BEGAN, TABLE } from './attemptRow';
import { applyFilter } from './filterSql';
import { SORT_KEYS } from './listPage';
import type { HistoryFilter, HistoryQuery, RunResult } from './records';

export type ResultFilter = HistoryFilter & Pick<HistoryQuery, 'cronWorkflow'>;
export type PipelineScope = Pick<
  RunResult,
  'cluster' | 'namespace' | 'pipeline'
>;
export type CompletionOptions = {
  limit: number;
  exceptUid: string;
  filter?: HistoryFilter;
};
export type CompletionTime = { startedAt: string; finishedAt: string };

/** The newest `limit` matches of each filter, in one query and in no particular order. All filters or none name a CronWorkflow. */
export async function listLastResults(
  db: Knex,
  filters: readonly ResultFilter[],
  limit: number,
  order: 'began' | 'name',
): Promise<RunResult[]> {
  if (filters.length === 0) return [];
  const parts = filters.map(filter => {
    const matches = db(TABLE).where({ newest: true });
    applyFilter(matches, filter);
    if (filter.cronWorkflow)
      matches
        .where({ cron_workflow: filter.cronWorkflow })
        .select({ cronWorkflow: 'cron_workflow' });
    matches
      .select('cluster', 'namespace', 'pipeline', 'name', 'standing', 'target')
      .select({
        uid: 'workload_uid',
        state: 'phase',
        createdAt: 'created_at',
        beganAt: db.raw(BEGAN),
      })
      .orderByRaw(`${SORT_KEYS[order]} desc`)
      .orderBy('workload_uid', 'desc')
      .limit(limit);
    // SQLite allows a limit inside a union only in a subquery.
    return db.select('*').from(matches.as('runs'));
  });
  const rows: RunResult[] = await db.unionAll(parts);
  return rows.map(({ standing, target, ...run }) => ({
    ...run,
    ...(standing && { standing }),
    ...(target && { target }),
  }));
}

/** The times of those among a pipeline's last `limit` runs that completed in their first attempt, and match the filter. */
export async function listCompletionTimes(
  db: Knex,
  scope: PipelineScope,
  options: CompletionOptions,
): Promise<CompletionTime[]> {
  // The limit comes before the filters, so that a pipeline that always fails costs no more.
  const last = db(TABLE)
    .select('cluster', 'namespace', 'pipeline', 'name', 'owner', 'requester')
    .select('target', 'phase', 'standing', 'attempt', 'readers', 'private_kind')
    .select('created_at', 'began_at', 'started_at', 'finished_at')
    .where({ ...scope, newest: true })
    .whereNot({ workload_uid: options.exceptUid })
    .orderBy('created_at', 'desc')
    .orderBy('workload_uid', 'desc')
    .limit(options.limit);
  const completed = db
    .select({ startedAt: 'started_at', finishedAt: 'finished_at' })
    .from(last.as('runs'))
    .where({ phase: 'Completed', attempt: 1 })
    .whereNotNull('started_at')
    .whereNotNull('finished_at');
  if (options.filter) applyFilter(completed, options.filter);
  return await completed;
}
