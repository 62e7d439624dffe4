import type { LaunchRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { decodeCursor, encodeCursor } from '../../core';

export interface TargetRecord {
  entityRef: string;
  /** Name of its workload, which may not exist yet. */
  name: string;
  uid?: string;
  /** The last attempt that the batch requested, and when. The caches may not have it yet. */
  requested?: { attempt: number; at: string };
  /** Attempts up to this one must not start. */
  stoppedAttempt?: number;
  /** Why the last action failed. It is shown while the target stays in this attempt and state. */
  error?: { attempt: number; state: string; message: string };
}

export interface BatchRecord {
  id: string;
  createdBy: string;
  createdAt: string;
  /** Of a copy: the batch that it goes back to. */
  firstBatch?: string;
  launch: LaunchRequest;
  targetParameter: string;
  /** Tells a repeated request from another one with the same key. */
  requestDigest: string;
  targets: TargetRecord[];
}

/** Changes to targets, by entity ref. */
export type TargetChanges = ReadonlyMap<string, Partial<TargetRecord>>;

interface Row {
  id: string;
  created_by: string;
  created_at: string;
  record: string;
}

const NEWEST_FIRST = { column: 'created', descending: true } as const;
const parseRow = ({ record }: Row): BatchRecord => JSON.parse(record);

/** Stores the definitions of batches in the plugin's database. */
export class BatchStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  async get(id: string): Promise<BatchRecord | undefined> {
    if (!/^[0-9a-f]+$/.test(id)) return undefined;
    const row = await this.#db<Row>('batches').where({ id }).first();
    return row && parseRow(row);
  }

  /** Returns the stored batch, which is an earlier one if the id was taken. */
  async add(batch: BatchRecord): Promise<BatchRecord> {
    const { id, createdBy: created_by, createdAt: created_at } = batch;
    await this.#db<Row>('batches')
      .insert({ id, created_by, created_at, record: JSON.stringify(batch) })
      .onConflict('id')
      .ignore();
    return (await this.get(id)) ?? batch;
  }

  /** Locks the row, so that concurrent actions keep each other's changes. */
  update(batch: BatchRecord, changes: TargetChanges): Promise<BatchRecord> {
    return this.#db.transaction(async transaction => {
      const query = () => transaction<Row>('batches').where({ id: batch.id });
      const row = await query().forUpdate().first();
      const targets = (row ? parseRow(row) : batch).targets.map(target => ({
        ...target,
        ...changes.get(target.entityRef),
      }));
      await query().update({ record: JSON.stringify({ ...batch, targets }) });
      return { ...batch, targets };
    });
  }

  async list(
    createdBy: string,
    { cursor, limit = 25 }: { cursor?: string; limit?: number },
  ): Promise<{ items: BatchRecord[]; nextCursor?: string }> {
    const query = this.#db<Row>('batches').where({ created_by: createdBy });
    const from = decodeCursor(cursor, NEWEST_FIRST);
    if (from)
      query.whereRaw('(created_at, id) < (?, ?)', [from.value, from.key]);
    const rows: Row[] = await query
      .orderByRaw('created_at desc, id desc')
      .limit(limit + 1);
    const last = rows.length > limit ? rows[limit - 1] : undefined;
    return {
      items: rows.slice(0, limit).map(parseRow),
      nextCursor:
        last &&
        encodeCursor(NEWEST_FIRST, { value: last.created_at, key: last.id }),
    };
  }

  /** Deletes the batches from before this time that `isInUse` doesn't keep. */
  async prune(
    before: Date,
    isInUse: (batch: BatchRecord) => Promise<boolean>,
  ): Promise<void> {
    const ids = await this.#db<Row>('batches')
      .where('created_at', '<', before.toISOString())
      .pluck('id');
    for (const id of ids) {
      const batch = await this.get(id);
      if (batch && !(await isInUse(batch)))
        await this.#db<Row>('batches').where({ id }).delete();
    }
  }
}
