import type { Knex } from 'knex';

/** With the burst, that is at most 981 requests in any hour. */
const MS_PER_REQUEST = 3_700;
const BURST = 8;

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
  async take(host: string, requests: number, now: Date): Promise<boolean> {
    const never = new Date(0).toISOString();
    const table = () => this.#db<Row>('git_hosts');
    await table()
      .insert({ host, spent_until: never, paused_until: never })
      .onConflict('host')
      .ignore();
    const row = await table().where({ host }).first();
    if (!row || new Date(row.paused_until) > now) return false;
    const from = Math.max(
      Date.parse(row.spent_until),
      now.getTime() - BURST * MS_PER_REQUEST,
    );
    const until = new Date(from + requests * MS_PER_REQUEST);
    if (until > now) return false;
    return (
      (await table().where(row).update({ spent_until: until.toISOString() })) >
      0
    );
  }

  async pause(host: string, until: Date): Promise<void> {
    await this.#db<Row>('git_hosts')
      .where({ host })
      .update({ paused_until: until.toISOString() });
  }
}
