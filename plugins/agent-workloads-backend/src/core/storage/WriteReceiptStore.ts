import type { Knex } from 'knex';

const TABLE = 'write_receipts';
/** Longer than a page repeats a write. */
const RETENTION_MS = 60 * 60_000;

export interface WriteResponse {
  status: number;
  body: unknown;
}

/** Remembers which writes have arrived, and what they were answered. */
export class WriteReceiptStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Records that a write has arrived. Returns its receipt if it has arrived before. */
  async begin(
    id: string,
    now: Date,
  ): Promise<{ response?: WriteResponse } | undefined> {
    await this.prune(now);
    const added = await this.#db(TABLE)
      .insert({ id, created_at: now.toISOString() })
      .onConflict('id')
      .ignore()
      .returning('id');
    if (added.length > 0) return undefined;
    const row = await this.#db(TABLE).where({ id }).first('response');
    return { response: row?.response ? JSON.parse(row.response) : undefined };
  }

  /** The first response counts. */
  async finish(id: string, response: WriteResponse): Promise<void> {
    await this.#db(TABLE)
      .where({ id, response: null })
      .update({ response: JSON.stringify(response) });
  }

  /** Deletes the receipts that have expired by `now`. */
  async prune(now: Date): Promise<void> {
    const oldest = new Date(now.getTime() - RETENTION_MS).toISOString();
    await this.#db(TABLE).where('created_at', '<', oldest).delete();
  }
}
