import type { DatabaseService } from '@backstage/backend-plugin-api';
import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ShownState } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import DataLoader from 'dataloader';
import type { Knex } from 'knex';
import { listSearchTexts } from '../../domain/workload/listSearchTexts';
import { computeStanding } from '../../domain/workload/standing';
import {
  decodeCursor,
  encodeCursor,
  parseSort,
  type SortOrder,
} from './cursor';
import { applyFilter, applySearch } from './filterSql';
import type {
  AttemptKey,
  AttemptRecord,
  HistoryFilter,
  HistoryPage,
  HistoryQuery,
  ArchivedRunScope,
  RunResult,
} from './records';
import { migrate } from './migrate';
import { listStepValues } from '../../domain/run/masking/runSecrets';
import { getArchivedKind } from '../../domain/run/runKind';
import { toSearchValues } from '../../domain/workload/toSearchValues';
import { isStorable, toStorable } from './storable';

const TABLE = 'attempts';
const KEY = ['cluster_uid', 'workload_uid', 'attempt'];
const KEYS_PER_QUERY = 100;

export interface AttemptRow {
  cluster_uid: string;
  workload_uid: string;
  attempt: number;
  cluster: string;
  namespace: string;
  name: string;
  owner: string | null;
  requester: string | null;
  target: string | null;
  kubernetes_id: string | null;
  batch: string | null;
  /** Null once its results have been searched for a pull request. */
  results_due_at: string | null;
  pipeline: string;
  /** A `WorkloadState`. */
  phase: string;
  /** The state that the UI shows instead of `phase`, if any. */
  standing: string | null;
  ended: boolean;
  newest: boolean;
  /** False until the daily sums include this version of the record. */
  summed: boolean;
  created_at: string;
  /** Null in old rows. */
  started_at: string | null;
  finished_at: string | null;
  search: string;
  search_title: string | null;
  /** Null in old rows. */
  search_values: string | null;
  cron_workflow: string | null;
  submitter: string | null;
  /** When an ended outside run without a gate finished. */
  gateless_finished_at: string | null;
  record: string;
}

const COLUMNS = {
  created: 'created_at',
  name: 'name',
  owner: 'owner',
  pipeline: 'pipeline',
  state: 'phase',
  // Ended runs have no waiting gates.
  deadline: 'created_at',
} as const satisfies Record<SortOrder['column'], keyof AttemptRow>;

/** SQL expression to sort by. A missing owner counts as an empty string. Indexes need the plain columns. */
const sortKey = (column: SortOrder['column']) =>
  column === 'owner' ? "coalesce(owner, '')" : COLUMNS[column];

/** The archive in the plugin's database, with one row per attempt. It outlives the objects in the cluster. */
export class DatabaseHistory {
  readonly #db: Knex;
  readonly #secrets: readonly string[];
  /** Batches concurrent reads into one query, because thousands of runs are read at startup. */
  readonly #reads = new DataLoader(
    (keys: readonly AttemptKey[]) => this.#getAll(keys),
    {
      cache: false,
      maxBatchSize: KEYS_PER_QUERY,
      batchScheduleFn: setImmediate,
    },
  );

  /** No search finds a run by a value with one of the `secrets`. */
  constructor(db: Knex, secrets: readonly string[] = []) {
    this.#db = db;
    this.#secrets = secrets;
  }

  /** Migrates the schema, unless Backstage's config skips migrations. */
  static async create(database: DatabaseService): Promise<DatabaseHistory> {
    const db = await database.getClient();
    if (!database.migrations?.skip) await migrate(db);
    return new DatabaseHistory(db);
  }

  /** Idempotent. A running attempt never replaces an ended one. */
  async upsert(record: AttemptRecord): Promise<void> {
    if (record.attempt === 1) {
      await writeAttempt(this.#db, record, this.#secrets);
      return;
    }
    await this.#db.transaction(async tx => {
      await writeAttempt(tx, record, this.#secrets);
      await selectAttempts(tx, record)
        .where('attempt', '<', record.attempt)
        .where({ newest: true })
        .update({ newest: false });
    });
  }

  get(key: AttemptKey): Promise<AttemptRecord | undefined> {
    return this.#reads.load(key);
  }

  async #getAll(
    keys: readonly AttemptKey[],
  ): Promise<Array<AttemptRecord | undefined>> {
    const rows = await this.#db<AttemptRow>(TABLE).whereIn(
      KEY,
      keys.map(key => [key.clusterUid, key.workloadUid, key.attempt]),
    );
    const records = new Map(
      rows.map(parseAttemptRow).map(record => [serializeKey(record), record]),
    );
    return keys.map(key => records.get(serializeKey(key)));
  }

  /** The text of `toSearchValues` for each attempt, without its large record. */
  async getSearchValues(
    keys: readonly AttemptKey[],
  ): Promise<Array<string | undefined>> {
    const found = new Map<string, string | null>();
    for (let start = 0; start < keys.length; start += KEYS_PER_QUERY) {
      const rows = await this.#db<AttemptRow>(TABLE)
        .select('cluster_uid', 'workload_uid', 'attempt', 'search_values')
        .whereIn(
          KEY,
          keys
            .slice(start, start + KEYS_PER_QUERY)
            .map(key => [key.clusterUid, key.workloadUid, key.attempt]),
        );
      for (const row of rows) {
        const {
          cluster_uid: clusterUid,
          workload_uid: workloadUid,
          attempt,
        } = row;
        found.set(
          serializeKey({ clusterUid, workloadUid, attempt }),
          row.search_values,
        );
      }
    }
    return keys.map(key => found.get(serializeKey(key)) ?? undefined);
  }

  /** Newest attempt first. */
  async listAttempts(
    workload: Pick<AttemptKey, 'clusterUid' | 'workloadUid'>,
  ): Promise<AttemptRecord[]> {
    const rows = await this.#db<AttemptRow>(TABLE)
      .where({
        cluster_uid: workload.clusterUid,
        workload_uid: workload.workloadUid,
      })
      .orderBy('attempt', 'desc');
    return rows.map(parseAttemptRow);
  }

  /**
   * Returns the newest attempt. If several workloads had this name, uses the one that was created last. Callers may pass
   * an object with more fields, e.g. a file. The query must use only these.
   */
  async findByName({
    cluster,
    namespace,
    name,
    uid,
    exceptUid = '',
  }: {
    cluster: string;
    namespace: string;
    name: string;
    uid?: string;
    exceptUid?: string;
  }): Promise<AttemptRecord | undefined> {
    const workload = {
      cluster,
      namespace,
      name,
      ...(uid && { workload_uid: uid }),
    };
    if (!Object.values(workload).every(isStorable)) return undefined;
    const row = await this.#db<AttemptRow>(TABLE)
      .where({ ...workload, newest: true })
      .whereNot('workload_uid', exceptUid)
      .orderBy('created_at', 'desc')
      .first();
    return row && parseAttemptRow(row);
  }

  async list(query: HistoryQuery): Promise<HistoryPage> {
    const sort = parseSort(query.sort);
    const matches = this.#selectMatches(query);
    const from = decodeCursor(query.cursor, sort);
    const page = matches.clone();
    if (query.groupBatches) {
      // Asked for each row, so that only the page's batches are read.
      const firstOfBatch = matches
        .clone()
        .from({ other: TABLE })
        .whereRaw('other.batch = ??', [`${TABLE}.batch`])
        .min('workload_uid');
      page.where(row =>
        row.whereNull('batch').orWhere('workload_uid', '=', firstOfBatch),
      );
    }
    if (from) page.whereRaw(...buildCursorCondition(sort, from));
    const direction = sort.descending ? 'desc' : 'asc';
    const rows: AttemptRow[] = await page
      .orderByRaw(`${sortKey(sort.column)} ${direction}`)
      .orderBy('workload_uid', direction)
      .limit(query.limit + 1);
    const items = rows.slice(0, query.limit);
    const last = items.at(-1);
    return {
      items: items.map(parseAttemptRow),
      ...(query.maxTotal === 0
        ? { total: 0, ...(last && { totalCapped: true }) }
        : await this.count(query)),
      ...(query.groupBatches && {
        batches: await countBatches(matches, items),
      }),
      ...(last &&
        rows.length > items.length && {
          nextCursor: encodeCursor(sort, {
            value: last[COLUMNS[sort.column]] ?? '',
            key: last.workload_uid,
          }),
        }),
    };
  }

  /** The number of workloads that `list` finds on all pages. */
  async count(
    query: Omit<HistoryQuery, 'limit'>,
  ): Promise<Pick<HistoryPage, 'total' | 'totalCapped'>> {
    const { maxTotal } = query;
    const matches = this.#selectMatches(query).select('newest');
    if (maxTotal !== undefined) matches.limit(maxTotal + 1);
    const row = await this.#db
      .from(matches.as('matches'))
      .count({ total: '*' })
      .first();
    const total = Number(row?.total ?? 0);
    return maxTotal !== undefined && total > maxTotal
      ? { total: maxTotal, totalCapped: true }
      : { total };
  }

  #selectMatches(query: Omit<HistoryQuery, 'limit'>): Knex.QueryBuilder {
    const matches = this.#db<AttemptRow>(TABLE).where({ newest: true });
    if (query.filter) applyFilter(matches, query.filter);
    if (query.search) applySearch(matches, query.search);
    if (query.kubernetesId)
      matches.where({ kubernetes_id: toStorable(query.kubernetesId) });
    const { cronWorkflow, startedBy, isGateless } = query;
    if (cronWorkflow)
      matches.where({ cron_workflow: toStorable(cronWorkflow) });
    if (startedBy)
      matches.where(row =>
        row.where({ requester: startedBy }).orWhere({ submitter: startedBy }),
      );
    if (isGateless === true) matches.whereNotNull('gateless_finished_at');
    if (isGateless === false) matches.whereNull('gateless_finished_at');
    return matches;
  }

  /** The newest `limit` matches of each filter, in one query and in no particular order. All filters or none name a CronWorkflow. */
  async listLastResults(
    filters: ReadonlyArray<HistoryFilter & Pick<HistoryQuery, 'cronWorkflow'>>,
    limit: number,
    order: 'created' | 'name' = 'created',
  ): Promise<RunResult[]> {
    if (filters.length === 0) return [];
    const parts = filters.map(filter => {
      const matches = this.#db(TABLE).where({ newest: true });
      applyFilter(matches, filter);
      if (filter.cronWorkflow)
        matches
          .where({ cron_workflow: filter.cronWorkflow })
          .select({ cronWorkflow: 'cron_workflow' });
      matches
        .select(
          'cluster',
          'namespace',
          'pipeline',
          'name',
          'standing',
          'target',
        )
        .select({
          uid: 'workload_uid',
          state: 'phase',
          createdAt: 'created_at',
        })
        .orderBy(COLUMNS[order], 'desc')
        .orderBy('workload_uid', 'desc')
        .limit(limit);
      // SQLite allows a limit inside a union only in a subquery.
      return this.#db.select('*').from(matches.as('runs'));
    });
    const rows: RunResult[] = await this.#db.unionAll(parts);
    return rows.map(({ standing, target, ...run }) => ({
      ...run,
      ...(standing && { standing }),
      ...(target && { target }),
    }));
  }

  /** The times of those among a pipeline's last `limit` runs that completed in their first attempt, and match the filter. */
  async listCompletionTimes(
    scope: Pick<RunResult, 'cluster' | 'namespace' | 'pipeline'>,
    options: { limit: number; exceptUid: string; filter?: HistoryFilter },
  ): Promise<Array<{ startedAt: string; finishedAt: string }>> {
    // The limit comes before the filters, so that a pipeline that always fails costs no more.
    const last = this.#db(TABLE)
      .select('cluster', 'namespace', 'pipeline', 'name', 'owner', 'requester')
      .select('target', 'phase', 'standing', 'attempt')
      .select('created_at', 'started_at', 'finished_at')
      .where({ ...scope, newest: true })
      .whereNot({ workload_uid: options.exceptUid })
      .orderBy('created_at', 'desc')
      .orderBy('workload_uid', 'desc')
      .limit(options.limit);
    const completed = this.#db
      .select({ startedAt: 'started_at', finishedAt: 'finished_at' })
      .from(last.as('runs'))
      .where({ phase: 'Completed', attempt: 1 })
      .whereNotNull('started_at')
      .whereNotNull('finished_at');
    if (options.filter) applyFilter(completed, options.filter);
    return await completed;
  }

  /** The distinct scopes of everything that `list` would find, at most `limit`. */
  async listRunScopes({
    filter,
    limit,
  }: Pick<HistoryQuery, 'filter' | 'limit'>): Promise<ArchivedRunScope[]> {
    const matches = this.#db<AttemptRow>(TABLE).where({ newest: true });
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
  async listScopePerValue({
    filter,
    limit,
  }: Pick<HistoryQuery, 'filter' | 'limit'>): Promise<ArchivedRunScope[]> {
    const columns = ['owner', 'namespace', 'pipeline'];
    const scopes: ArchivedRunScope[][] = [];
    for (const column of columns) {
      const matches = this.#db<AttemptRow>(TABLE).where({ newest: true });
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

  /** The unfinished attempts of the workloads with this name. */
  async listUnfinished(query: {
    cluster: string;
    workload: { namespace: string; name: string };
  }): Promise<AttemptRecord[]> {
    const rows = await this.#db<AttemptRow>(TABLE)
      .where({ cluster: query.cluster, ...query.workload, ended: false })
      .orderBy(['workload_uid', 'attempt']);
    return rows.map(parseAttemptRow);
  }

  /** The names of all workloads in a cluster that have unfinished attempts. */
  async listUnfinishedNames(
    cluster: string,
  ): Promise<Array<Pick<AttemptRecord, 'namespace' | 'name'>>> {
    return this.#db<AttemptRow>(TABLE)
      .where({ cluster, ended: false })
      .distinct('namespace', 'name');
  }

  /** Ended attempts with a target whose results haven't been searched for a pull request. */
  async listResultsDue(now: Date, limit: number): Promise<AttemptRecord[]> {
    const rows = await this.#db<AttemptRow>(TABLE)
      .where('results_due_at', '<=', now.toISOString())
      .orderBy('results_due_at')
      .limit(limit);
    return rows.map(parseAttemptRow);
  }

  async deleteUnfinished(key: AttemptKey): Promise<void> {
    await this.#db<AttemptRow>(TABLE)
      .where({
        cluster_uid: key.clusterUid,
        workload_uid: key.workloadUid,
        attempt: key.attempt,
        ended: false,
      })
      .delete();
  }

  async setResultsDue(key: AttemptKey, at: Date | undefined): Promise<void> {
    await this.#db<AttemptRow>(TABLE)
      .where({
        cluster_uid: key.clusterUid,
        workload_uid: key.workloadUid,
        attempt: key.attempt,
      })
      .update({ results_due_at: at?.toISOString() ?? null });
  }

  /** True if `prune` has never reached this time, because an attempt that ended before it is still there. */
  async reachesBackTo(time: string): Promise<boolean> {
    const row = await this.#db<AttemptRow>(TABLE)
      .where({ ended: true })
      .andWhere('finished_at', '<', time)
      .first('attempt');
    return row !== undefined;
  }

  /** Deletes the outside runs without a gate that finished before this time. */
  async pruneGateless(finishedBefore: Date): Promise<void> {
    await this.#db<AttemptRow>(TABLE)
      .where('gateless_finished_at', '<', finishedBefore.toISOString())
      .delete();
  }

  /** Deletes ended attempts that finished before this time. Returns how many. */
  async prune(finishedBefore: Date): Promise<number> {
    return this.#db<AttemptRow>(TABLE)
      .where({ ended: true })
      .andWhere('finished_at', '<', finishedBefore.toISOString())
      .delete();
  }
}

function selectAttempts(db: Knex, { clusterUid, workloadUid }: AttemptKey) {
  return db<AttemptRow>(TABLE).where({
    cluster_uid: clusterUid,
    workload_uid: workloadUid,
  });
}

/** An existing row keeps its `newest`, which a later attempt may be clearing at this moment. */
async function writeAttempt(
  db: Knex,
  record: AttemptRecord,
  secrets: readonly string[],
): Promise<void> {
  const row = toAttemptRow(record, secrets);
  const later = selectAttempts(db, record)
    .where('attempt', '>', record.attempt)
    .select('attempt');
  const merge = db(TABLE)
    .insert({ ...row, newest: db.raw('not exists ?', [later]) })
    .onConflict(KEY)
    .merge(Object.keys(row));
  // A reconcile with stale data must not overwrite an ended attempt.
  await (record.ended ? merge : merge.where(`${TABLE}.ended`, false));
}

async function countBatches(
  matches: Knex.QueryBuilder,
  page: readonly AttemptRow[],
): Promise<HistoryPage['batches']> {
  const columns = ['batch', 'phase', 'standing'];
  const rows: Array<{
    batch: string;
    phase: ShownState;
    standing: ShownState | null;
    count: number;
  }> = await matches
    .whereIn(
      'batch',
      page.flatMap(({ batch }) => batch ?? []),
    )
    .groupBy(columns)
    .select(columns)
    .count({ count: '*' });
  return rows.map(({ batch, phase, standing, count }) => ({
    id: batch,
    state: standing ?? phase,
    count: Number(count),
  }));
}

/** SQL condition for all rows after the last row of the previous page. */
function buildCursorCondition(
  { column, descending }: SortOrder,
  from: { value: string; key: string },
): [string, string[]] {
  const operator = descending ? '<' : '>';
  return [
    `(${sortKey(column)}, workload_uid) ${operator} (?, ?)`,
    [from.value, from.key],
  ];
}

function serializeKey(key: AttemptKey): string {
  return JSON.stringify([key.clusterUid, key.workloadUid, key.attempt]);
}

function toAttemptRow(
  record: AttemptRecord,
  secrets: readonly string[],
): Omit<AttemptRow, 'newest'> {
  const { state, standing = null } = computeStanding({
    ...record.status,
    phase: record.phase,
  });
  return {
    cluster_uid: record.clusterUid,
    workload_uid: record.workloadUid,
    attempt: record.attempt,
    cluster: record.cluster,
    namespace: record.namespace,
    name: record.name,
    // Entity refs ignore case. Filters use lower case.
    owner: record.owner?.toLowerCase() ?? null,
    requester: record.requester?.toLowerCase() ?? null,
    target: record.target ?? null,
    kubernetes_id: record.kubernetesId ?? null,
    batch: record.batch || null,
    results_due_at: record.ended && record.target ? record.createdAt : null,
    pipeline: record.pipeline.name,
    phase: state,
    standing,
    ended: record.ended,
    summed: record.isGateless ?? false,
    created_at: record.createdAt,
    started_at: record.startedAt ?? null,
    finished_at: record.finishedAt ?? null,
    search: toStorable(
      toSearchText(listSearchTexts(record.name, record.spec).join('\n')),
    ),
    search_title: record.searchTitle ?? null,
    search_values: toStorable(
      toSearchValues(
        {
          kind: getArchivedKind(record),
          spec: record.spec,
          parameters: record.parameters,
          listOtherValues: () => [
            ...listStepValues(record.nodes),
            ...Object.values(record.trace?.groups ?? {}).flatMap(
              ({ inputs }) => inputs?.items ?? [],
            ),
            ...(record.outputs?.parameters ?? []),
          ],
        },
        secrets,
      ),
    ),
    cron_workflow: record.trigger?.cronWorkflow ?? null,
    submitter: record.submitter
      ? toStorable(record.submitter).slice(0, 255)
      : null,
    gateless_finished_at:
      (record.isGateless && record.ended && record.finishedAt) || null,
    record: JSON.stringify(record),
  };
}

function parseAttemptRow(row: AttemptRow): AttemptRecord {
  return JSON.parse(row.record);
}
