import type { Knex } from 'knex';

const BUCKETS = {
  /** With the burst, that is at most 981 requests in any hour. */
  all: { suffix: '', msPerRequest: 3_700, burst: 8 },
  /** How many of those may go out of turn: at most 120 in any hour. */
  priority: { suffix: ' priority', msPerRequest: 40_000, burst: 30 },
};
const NEVER = new Date(0).toISOString();

type Bucket = keyof typeof BUCKETS;

interface Row {
  host: string;
  spent_until: string;
  paused_until: string;
}

/** A token bucket for each Git server. It is in the database, so replicas share it, and a restart doesn't refill it. */
export class RequestBudget {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** False if the requests must wait. */
  async take(
    host: string,
    requests: number,
    now: Date,
    bucket: Bucket = 'all',
  ): Promise<boolean> {
    const { suffix, msPerRequest, burst } = BUCKETS[bucket];
    const row = await this.#getOrCreate(host + suffix);
    if (new Date(row.paused_until) > now) return false;
    const from = Math.max(
      Date.parse(row.spent_until),
      now.getTime() - burst * msPerRequest,
    );
    const until = new Date(from + requests * msPerRequest);
    return until <= now && this.#setSpent(row, until);
  }

  /** Returns requests that weren't made, or that the server didn't count. */
  async refund(
    host: string,
    requests: number,
    bucket: Bucket = 'all',
  ): Promise<void> {
    if (requests === 0) return;
    const { suffix, msPerRequest } = BUCKETS[bucket];
    const row = await this.#getOrCreate(host + suffix);
    await this.#setSpent(
      row,
      new Date(Date.parse(row.spent_until) - requests * msPerRequest),
    );
  }

  /** The key is a host, or an App's installation. */
  async pause(key: string, until: Date): Promise<void> {
    const { host } = await this.#getOrCreate(key);
    await this.#table()
      .where({ host })
      .update({ paused_until: until.toISOString() });
  }

  async getPausedUntil(key: string): Promise<string> {
    return (await this.#getOrCreate(key)).paused_until;
  }

  async #getOrCreate(key: string): Promise<Row> {
    const host = key.slice(0, 300);
    const found = await this.#table().where({ host }).first();
    if (found) return found;
    const row = { host, spent_until: NEVER, paused_until: NEVER };
    await this.#table().insert(row).onConflict('host').ignore();
    return row;
  }

  /** False if another replica has changed the row. */
  async #setSpent(row: Row, until: Date): Promise<boolean> {
    return (
      (await this.#table()
        .where(row)
        .update({ spent_until: until.toISOString() })) > 0
    );
  }

  #table() {
    return this.#db<Row>('git_hosts');
  }
}
