import type { Knex } from 'knex';
import type { BudgetKey, BudgetRecord } from './monthlyBudget';

/** Stores what happened to each pipeline's budget in a month. */
export class BudgetStore {
  readonly #rows: () => Knex.QueryBuilder;

  constructor(db: Knex) {
    this.#rows = () => db('budget_months');
  }

  list(cluster: string): Promise<BudgetKey[]> {
    return this.#rows()
      .where({ cluster })
      .select('cluster', 'namespace', 'pipeline', 'month');
  }

  async get(key: BudgetKey): Promise<BudgetRecord> {
    const row = await this.#rows().where(key).first('record');
    return row ? JSON.parse(row.record) : { version: 0, approvedUsd: 0 };
  }

  /** Throws if the record has changed since it was read, so that an outgoing leader can't add a second request. */
  async save(key: BudgetKey, record: BudgetRecord): Promise<BudgetRecord> {
    const { version } = record;
    const next = { ...record, version: version + 1 };
    const row = { version: next.version, record: JSON.stringify(next) };
    if (version === 0) await this.#rows().insert({ ...key, ...row });
    else if (
      !(await this.#rows()
        .where({ ...key, version })
        .update(row))
    )
      throw new Error('Another replica has changed the budget');
    return next;
  }

  async delete(key: BudgetKey): Promise<void> {
    await this.#rows().where(key).delete();
  }
}
