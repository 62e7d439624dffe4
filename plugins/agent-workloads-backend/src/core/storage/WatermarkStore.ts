import type { Knex } from 'knex';

/** How far the finished runs of a namespace have been recorded. */
export interface Watermark {
  /** The runs that had ended by then are the first import. */
  connectedAt: Date;
  /** Undefined until the first import has been listed. */
  recordedUntil?: Date;
}

interface Row {
  cluster_uid: string;
  namespace: string;
  connected_at: string;
  recorded_until: string | null;
  skipped_at: string | null;
}

interface Place {
  clusterUid: string;
  namespace: string;
}

const TABLE = 'run_watermarks';

/** Keeps an ended run from being recorded again after its record was removed and pruned. */
export class WatermarkStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** The first call for a namespace connects it. */
  async get(place: Place, now: Date): Promise<Watermark> {
    await this.#db<Row>(TABLE)
      .insert({
        cluster_uid: place.clusterUid,
        namespace: place.namespace,
        connected_at: now.toISOString(),
      })
      .onConflict(['cluster_uid', 'namespace'])
      .ignore();
    const row = await this.#select(place).first();
    return {
      connectedAt: row ? new Date(row.connected_at) : now,
      ...(row?.recorded_until && {
        recordedUntil: new Date(row.recorded_until),
      }),
    };
  }

  /** It never moves back. */
  async advance(place: Place, until: Date): Promise<void> {
    await this.#select(place)
      .whereRaw("coalesce(recorded_until, '') < ?", [until.toISOString()])
      .update({ recorded_until: until.toISOString() });
  }

  async recordSkip(place: Place, at: Date): Promise<void> {
    await this.#select(place).update({ skipped_at: at.toISOString() });
  }

  /** The namespaces that have skipped a run since this time. */
  async listSkips(since: Date): Promise<Array<Place & { skippedAt: string }>> {
    return this.#db<Row>(TABLE)
      .where('skipped_at', '>=', since.toISOString())
      .select({
        clusterUid: 'cluster_uid',
        namespace: 'namespace',
        skippedAt: 'skipped_at',
      });
  }

  #select({ clusterUid, namespace }: Place): Knex.QueryBuilder<Row, Row[]> {
    return this.#db<Row>(TABLE).where({ cluster_uid: clusterUid, namespace });
  }
}
