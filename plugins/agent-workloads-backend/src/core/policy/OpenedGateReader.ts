import DataLoader from 'dataloader';
import type { Knex } from 'knex';

export const MAX_LATER_GATES = 1000;

interface Search {
  clusterKey: string;
  namespace: string;
  pipeline: string;
  outcomes: readonly string[];
  /** Only the rows whose record has this text come with it. */
  mention?: string;
}

interface Query {
  search: Search;
  since: string;
}

interface Row {
  workflow_uid: string;
  node_id: string;
  traits: string | null;
  at: string;
  opened_at: string;
  record?: string | null;
}

/** Reads the gates of a pipeline that opened since a time. The inbox's rows often have the same pipeline, and share a read. */
export class OpenedGateReader {
  readonly #db: Knex;
  readonly #loader = new DataLoader(
    (queries: readonly Query[]) => this.#readAll(queries),
    { cache: false, batchScheduleFn: setImmediate },
  );

  constructor(db: Knex) {
    this.#db = db;
  }

  /** The latest first. There is one more than `MAX_LATER_GATES` if some are left out. */
  read(search: Search, since: string): Promise<Row[]> {
    return this.#loader.load({ search, since });
  }

  /** The rows since the earliest time answer all queries of a search, unless there are too many. */
  #readAll(queries: readonly Query[]): Promise<Row[][]> {
    const toKey = ({ search }: Query) => JSON.stringify(search);
    const shared = new Map<string, Promise<Row[]>>();
    for (const query of queries.toSorted((a, b) =>
      a.since.localeCompare(b.since),
    ))
      if (!shared.has(toKey(query)))
        shared.set(toKey(query), this.#select(query));
    return Promise.all(
      queries.map(async query => {
        const all = (await shared.get(toKey(query))) ?? [];
        const own = all.filter(
          row => row.at >= query.since && row.opened_at >= query.since,
        );
        return all.length > MAX_LATER_GATES && own.length < all.length
          ? this.#select(query)
          : own;
      }),
    );
  }

  async #select({ search, since }: Query): Promise<Row[]> {
    const { clusterKey, namespace, pipeline, outcomes, mention } = search;
    const query = this.#db('gate_cases')
      .where({ cluster_uid: clusterKey, namespace, pipeline })
      .whereIn('outcome', outcomes)
      .where('at', '>=', since)
      .where('opened_at', '>=', since)
      .orderBy('at', 'desc')
      .limit(MAX_LATER_GATES + 1)
      .select('workflow_uid', 'node_id', 'traits', 'at', 'opened_at');
    if (mention)
      query.select(
        this.#db.raw('case when record like ? then record end as record', [
          `%${mention}%`,
        ]),
      );
    return query;
  }
}
