import type { LaunchRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { decodeCursor, encodeCursor } from '../../core/storage/history/cursor';
import { applyFilter } from '../../core/storage/history/filterSql';
import {
  narrowFilter,
  SCOPE_COLUMNS,
} from '../../core/storage/history/narrowFilter';
import type { HistoryFilter } from '../../core/storage/history/records';
import { toStorableRow } from '../../core/storage/history/storable';
import type { PipelineScope } from '../../core/storage/usage/usage';

export interface TargetRecord {
  entityRef: string;
  /** Name of its workload, which may not exist yet. */
  name: string;
  uid?: string;
  /** Its deleted workloads, and those in related batches. Their pull requests count for this target. */
  otherUids?: string[];
  /** By uid of a related workload: whether the user who last started this target may read it and its files. */
  readAccess?: Record<string, boolean>;
  /** Who is launching a workload whose uid isn't recorded yet. */
  launchingBy?: string;
  /** Who launched its workload. Default: the batch's creator. */
  launchedBy?: string;
  /** The copy of the batch that has taken it over. */
  continuedIn?: string;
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
  /** Of a copy: who created the batches that led to it. */
  earlierAuthors?: string[];
  launch: LaunchRequest;
  /** The pipeline's at the batch's creation, because targets start over days. Batches from 0.4.0 and earlier lack them. */
  defaults?: Array<{ name: string; value?: string }>;
  targetParameter: string;
  /** Tells a repeated request from another one with the same key. */
  requestDigest: string;
  targets: TargetRecord[];
}

/** Changes to targets, by entity ref. */
export type TargetChanges = ReadonlyMap<string, Partial<TargetRecord>>;

interface Row extends Record<(typeof SCOPE_COLUMNS)[number], string> {
  id: string;
  created_by: string;
  created_at: string;
  first_batch: string | null;
  record: string;
}

/** How many related workloads are remembered. */
const MAX_RELATED = 20;

const PAGE_SIZE = 20;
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

  async listByIdPrefix(prefix: string): Promise<BatchRecord[]> {
    const rows = await this.#db<Row>('batches').where(
      'id',
      'like',
      `${prefix}%`,
    );
    return rows.map(parseRow);
  }

  /** The first batch and all its direct and indirect copies, the newest first. */
  async *listRelated({
    id,
    firstBatch = id,
  }: BatchRecord): AsyncGenerator<BatchRecord> {
    let last: Row | undefined;
    do {
      const query = this.#db<Row>('batches').where(row =>
        row.where({ first_batch: firstBatch }).orWhere({ id: firstBatch }),
      );
      if (last)
        query.whereRaw('(created_at, id) < (?, ?)', [last.created_at, last.id]);
      const rows: Row[] = await query
        .orderByRaw('created_at desc, id desc')
        .limit(PAGE_SIZE);
      for (const row of rows) yield parseRow(row);
      last = rows[PAGE_SIZE - 1];
    } while (last);
  }

  async hasAny(scope: PipelineScope): Promise<boolean> {
    const { cluster, namespace, pipeline } = scope;
    const row = await this.#db<Row>('batches')
      .where({ cluster, namespace, pipeline })
      .first('id');
    return row !== undefined;
  }

  /** Returns the stored batch, which is an earlier one if the id was taken. */
  async add(batch: BatchRecord): Promise<BatchRecord> {
    const { id, createdBy: created_by, createdAt: created_at } = batch;
    const { cluster, namespace, pipeline, owner = created_by } = batch.launch;
    const scope = toStorableRow({
      cluster,
      namespace,
      pipeline: pipeline.name,
      owner: owner.toLowerCase(),
      requester: created_by.toLowerCase(),
    });
    await this.#db<Row>('batches')
      .insert({
        ...scope,
        id,
        created_by,
        created_at,
        first_batch: batch.firstBatch ?? null,
        record: JSON.stringify(batch),
      })
      .onConflict('id')
      .ignore();
    return (await this.get(id)) ?? batch;
  }

  /** Locks the row, so that concurrent actions keep each other's changes. `otherUids` are added. */
  update(batch: BatchRecord, changes: TargetChanges): Promise<BatchRecord> {
    return this.#db.transaction(async transaction => {
      const query = () => transaction<Row>('batches').where({ id: batch.id });
      const row = await query().forUpdate().first();
      const targets = (row ? parseRow(row) : batch).targets.map(target => {
        const change = changes.get(target.entityRef);
        const otherUids =
          change?.otherUids &&
          [
            ...new Set([...(target.otherUids ?? []), ...change.otherUids]),
          ].slice(-MAX_RELATED);
        return { ...target, ...change, ...(otherUids && { otherUids }) };
      });
      await query().update({ record: JSON.stringify({ ...batch, targets }) });
      return { ...batch, targets };
    });
  }

  /** The user's own batches, and those that match `others` or have a run that does. */
  async list(
    createdBy: string,
    { cursor, limit = 25 }: { cursor?: string; limit?: number },
    others: HistoryFilter = { anyOf: [] },
  ): Promise<{ items: BatchRecord[]; nextCursor?: string }> {
    const runs = this.#db('attempts')
      .where('batch', this.#db.ref('batches.id'))
      .where({ newest: true });
    applyFilter(runs, others);
    const query = this.#db<Row>('batches').where(row =>
      row
        .where({ created_by: createdBy })
        .orWhere(other =>
          applyFilter(
            other,
            narrowFilter(others, SCOPE_COLUMNS, 'environment'),
          ),
        )
        .orWhereExists(runs),
    );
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
