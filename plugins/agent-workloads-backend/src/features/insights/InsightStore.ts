import type { LoggerService } from '@backstage/backend-plugin-api';
import { stringifyError } from '@backstage/errors';
import type { Knex } from 'knex';
import { addDays, toLocalDay } from '../../core/domain/rules/days';
import { parseAttemptRow } from '../../core/storage/history/attemptRow';
import { applyFilter, byDay } from '../../core/storage/history/filterSql';
import {
  narrowFilter,
  SCOPE_COLUMNS,
} from '../../core/storage/history/narrowFilter';
import type {
  AttemptRecord,
  HistoryFilter,
} from '../../core/storage/history/records';
import { selectTuples } from '../../core/storage/selectTuples';
import { addUp, listEvents, type Sums } from './sums';

const TEAM_COLUMNS = ['cluster', 'namespace', 'pipeline', 'owner'] as const;

const DAY_KEY = ['day', ...SCOPE_COLUMNS];
/** Everything is also summed under this requester, so that most readers need no row per person. */
const ALL_REQUESTERS = '*';
const BATCH_SIZE = 200;

export type DayKey = Record<'day' | (typeof TEAM_COLUMNS)[number], string>;

type DayRow = [
  day: string,
  cluster: string,
  namespace: string,
  pipeline: string,
  owner: string,
  sums: string,
];

/** Sums of the archive by day, and by everything that the shipped permission rules can check. */
export class InsightStore {
  readonly #db: Knex;
  readonly #timeZone: string;
  readonly #logger: LoggerService;

  constructor(db: Knex, timeZone: string, logger: LoggerService) {
    this.#db = db;
    this.#timeZone = timeZone;
    this.#logger = logger;
  }

  /** Adds a batch of the attempts that changed, the newest first. Returns true if there may be more. */
  async update(): Promise<boolean> {
    const changed = (db: Knex) =>
      db('attempts').where({ summed: false }).orderBy('created_at', 'desc');
    if (!(await changed(this.#db).first('attempt'))) return false;
    return this.#db.transaction(async tx => {
      // One replica at a time.
      await tx('insight_state').forUpdate();
      const query = changed(tx).limit(BATCH_SIZE).forUpdate();
      // Waiting for an attempt that is being archived could deadlock.
      if (tx.client.dialect === 'postgresql') query.skipLocked();
      const rows = await query;
      const added = new Map<string, Sums[]>();
      for (const row of rows) {
        const summed = new Set(JSON.parse(row.summed_events ?? '[]'));
        for (const { id, day, sums } of this.#listEvents(row)) {
          if (summed.has(id)) continue;
          summed.add(id);
          const team = TEAM_COLUMNS.map(column => row[column] ?? '');
          for (const requester of [row.requester ?? '', ALL_REQUESTERS]) {
            const key = JSON.stringify([day, ...team, requester]);
            added.set(key, [...(added.get(key) ?? []), sums]);
          }
        }
        row.summed_events = JSON.stringify([...summed]);
      }
      await addToDays(tx, added);
      // Updates all rows with one statement. They exist, because they are locked.
      if (rows.length > 0)
        await tx('attempts')
          .insert(rows.map(row => ({ ...row, record: '', summed: true })))
          .onConflict(['cluster_uid', 'workload_uid', 'attempt'])
          .merge(['summed', 'summed_events']);
      return rows.length === BATCH_SIZE;
    });
  }

  /** One damaged record must not block all others. */
  #listEvents({ record, name }: { record: string; name: string }) {
    try {
      return listEvents(parseAttemptRow({ record })).map(event => ({
        ...event,
        day: toLocalDay(event.at, this.#timeZone),
      }));
    } catch (error) {
      const meta = { workload: name, error: stringifyError(error) };
      this.#logger.warn('Failed to add an attempt to Insights', meta);
      return [];
    }
  }

  /** Both days are included. The filter may only name `SCOPE_COLUMNS`. */
  async listDays(
    from: string,
    to: string,
    readable?: HistoryFilter,
  ): Promise<Array<DayKey & Sums>> {
    const total = { column: 'requester', values: [ALL_REQUESTERS] } as const;
    const query = this.#db('insight_days').whereBetween('day', [from, to]);
    if (readable) {
      const team = narrowFilter(readable, TEAM_COLUMNS);
      const own = { allOf: [{ not: total }, { not: team }, readable] };
      applyFilter(
        query,
        { anyOf: [{ allOf: [total, team] }, own] },
        byDay(this.#timeZone),
      );
    } else query.where({ requester: ALL_REQUESTERS });
    const rows = await selectTuples<DayRow>(
      query.select('day', ...TEAM_COLUMNS, 'sums'),
    );
    return rows.map(([day, cluster, namespace, pipeline, owner, sums]) => ({
      day,
      cluster,
      namespace,
      pipeline,
      owner,
      ...JSON.parse(sums),
    }));
  }

  /**
   * The requests that were approved around these days, and whose deletion may have revoked that. The sums lack them,
   * because a revocation doesn't change the attempt.
   */
  async listDeletedRequests(
    from: string,
    to: string,
    readable?: HistoryFilter,
  ): Promise<AttemptRecord[]> {
    // A day more on each side covers every time zone.
    const since = addDays(from, -1);
    const deleted = this.#db('requests')
      .whereNotNull('deleted_by')
      .select('workload_uid');
    const query = this.#db('attempts')
      .whereIn('workload_uid', deleted)
      .where({ attempt: 1 })
      .whereNot('phase', 'Rejected')
      .where('created_at', '<', addDays(to, 2))
      .whereRaw('coalesce(finished_at, ?) >= ?', [since, since]);
    if (readable) applyFilter(query, readable);
    return (await query.select('record')).map(parseAttemptRow);
  }

  /** The first day that retention has left complete. Empty if nothing was pruned. */
  async getFirstDay(): Promise<string> {
    return (await this.#db('insight_state').first()).first_day;
  }

  async prune(before: Date): Promise<void> {
    const day = addDays(toLocalDay(before, this.#timeZone), 1);
    await this.#db('insight_state')
      .where('first_day', '<', day)
      .update({ first_day: day });
    await this.#db('insight_days').where('day', '<', day).delete();
  }
}

/** The keys are the values of `DAY_KEY`, as JSON. */
async function addToDays(tx: Knex, added: Map<string, Sums[]>): Promise<void> {
  const keys: string[][] = [...added.keys()].map(key => JSON.parse(key));
  while (keys.length > 0) {
    const chunk = keys.splice(0, BATCH_SIZE);
    // Without the days, SQLite scans the whole table.
    const days = tx('insight_days').whereIn(
      'day',
      chunk.map(([day = '']) => day),
    );
    for (const row of await days.whereIn(DAY_KEY, chunk))
      added
        .get(JSON.stringify(DAY_KEY.map(column => row[column])))
        ?.push(JSON.parse(row.sums));
    const rows = chunk.map(key => ({
      ...Object.fromEntries(DAY_KEY.map((column, i) => [column, key[i]])),
      sums: JSON.stringify(addUp(added.get(JSON.stringify(key)) ?? [])),
    }));
    await tx('insight_days').insert(rows).onConflict(DAY_KEY).merge();
  }
}
