import { ConflictError, NotFoundError } from '@backstage/errors';
import type { Knex } from 'knex';
import type { Backfill } from './Backfill';

interface Row {
  id: string;
  cluster_uid: string;
  cron_uid: string;
  active_cron_uid: string | null;
  is_pending: boolean;
  created_at: string;
  version: number;
  backfill: string;
}

const TABLE = 'backfills';
/** Only the leader and a Stop write to a row. */
const MAX_TRIES = 5;

/** One row for each backfill. */
export class BackfillStore {
  readonly #db: Knex;
  readonly #listeners = new Set<() => void>();

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Returns the stored backfill with this ID, or undefined if its CronWorkflow has another active one. */
  async create(
    clusterUid: string,
    backfill: Backfill,
  ): Promise<Backfill | undefined> {
    await this.#db<Row>(TABLE)
      .insert({
        id: backfill.id,
        cluster_uid: clusterUid,
        cron_uid: backfill.cron.uid,
        created_at: backfill.createdAt,
        version: 1,
        ...toColumns(backfill),
      })
      .onConflict()
      .ignore();
    this.announce();
    return this.get(backfill.id);
  }

  async get(id: string): Promise<Backfill | undefined> {
    const row = await this.#db<Row>(TABLE).where({ id }).first();
    return row && parseRow(row);
  }

  /** Applies `change` to the stored backfill, and again if somebody else has written in between. */
  async update(
    id: string,
    change: (current: Backfill) => Backfill,
  ): Promise<Backfill> {
    for (let tries = 0; tries < MAX_TRIES; tries += 1) {
      const row = await this.#db<Row>(TABLE).where({ id }).first();
      if (!row) throw new NotFoundError(`There is no backfill ${id}`);
      const next = change(parseRow(row));
      const columns = toColumns(next);
      if (columns.backfill === row.backfill) return next;
      const count = await this.#db<Row>(TABLE)
        .where({ id, version: row.version })
        .update({ ...columns, version: row.version + 1 });
      if (count > 0) return next;
    }
    throw new ConflictError('The backfill has just changed. Try again');
  }

  /** Newest first. */
  async listLatest(
    clusterUid: string,
    cronUid: string,
    limit: number,
  ): Promise<Backfill[]> {
    const rows = await this.#db<Row>(TABLE)
      .where({ cluster_uid: clusterUid, cron_uid: cronUid })
      .orderBy('created_at', 'desc')
      .limit(limit);
    return rows.map(parseRow);
  }

  /** Those that are active, or whose starter hasn't heard of their end. */
  async listPending(clusterUid: string): Promise<Backfill[]> {
    const rows = await this.#db<Row>(TABLE).where({
      cluster_uid: clusterUid,
      is_pending: true,
    });
    return rows.map(parseRow);
  }

  async prune(before: Date): Promise<void> {
    await this.#db<Row>(TABLE)
      .where({ is_pending: false })
      .where('created_at', '<', before.toISOString())
      .delete();
  }

  /** Tells this replica's controllers of a request. A leader on another replica finds it at its next poll. */
  announce(): void {
    this.#listeners.forEach(listener => listener());
  }

  /** Returns a function that unsubscribes. */
  onRequest(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

function parseRow({ backfill }: Row): Backfill {
  return JSON.parse(backfill);
}

function toColumns(
  backfill: Backfill,
): Pick<Row, 'active_cron_uid' | 'is_pending' | 'backfill'> {
  return {
    active_cron_uid: backfill.finishedAt ? null : backfill.cron.uid,
    is_pending: !backfill.isNotified,
    backfill: JSON.stringify(backfill),
  };
}
