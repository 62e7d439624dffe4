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
/** SQLite inserts at most 500 rows at once. */
const INSERT_SIZE = 400;

/** How long the archive keeps an outside run without a gate. With hourly pruning, that is at most 30 days. */
export const GATELESS_RETENTION_MS = (30 * 24 - 1) * 60 * 60_000;

/** Keeps an ended run from being recorded again after its record was removed and pruned. */
export class WatermarkStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** By namespace. The first call for a namespace connects it. */
  async load(
    clusterUid: string,
    namespaces: readonly string[],
    now: Date,
  ): Promise<Map<string, Watermark>> {
    const found = await this.#read(clusterUid, namespaces);
    const rows = namespaces
      .filter(namespace => !found.has(namespace))
      .map(namespace => ({
        cluster_uid: clusterUid,
        namespace,
        connected_at: now.toISOString(),
      }));
    for (let start = 0; start < rows.length; start += INSERT_SIZE)
      await this.#db<Row>(TABLE)
        .insert(rows.slice(start, start + INSERT_SIZE))
        .onConflict(['cluster_uid', 'namespace'])
        .ignore();
    return rows.length > 0 ? this.#read(clusterUid, namespaces) : found;
  }

  /** None moves back. */
  async advance(
    clusterUid: string,
    namespaces: readonly string[],
    until: Date,
  ): Promise<void> {
    await this.#select(clusterUid, namespaces)
      .whereRaw("coalesce(recorded_until, '') < ?", [until.toISOString()])
      .update({ recorded_until: until.toISOString() });
  }

  /** Deletes the watermarks that haven't moved since this time, if their namespace is gone or disconnected. */
  async prune(
    clusterUid: string,
    before: Date,
    isGone: (namespace: string) => boolean,
  ): Promise<void> {
    const old = await this.#db<Row>(TABLE)
      .where({ cluster_uid: clusterUid })
      .whereRaw('coalesce(recorded_until, connected_at) < ?', [
        before.toISOString(),
      ])
      .pluck('namespace');
    const gone = old.filter(isGone);
    if (gone.length > 0) await this.#select(clusterUid, gone).delete();
  }

  async recordSkip({ clusterUid, namespace }: Place, at: Date): Promise<void> {
    await this.#select(clusterUid, [namespace]).update({
      skipped_at: at.toISOString(),
    });
  }

  /** Since when no run of the namespace was left out. Undefined if `showAllRuns` has never applied there. */
  async findCompleteSince({
    clusterUid,
    namespace,
  }: Place): Promise<string | undefined> {
    const [row] = await this.#select(clusterUid, [namespace]);
    return row && (row.skipped_at ?? row.connected_at);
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

  async #read(
    clusterUid: string,
    namespaces: readonly string[],
  ): Promise<Map<string, Watermark>> {
    const rows = await this.#select(clusterUid, namespaces);
    return new Map(
      rows.map(row => [
        row.namespace,
        {
          connectedAt: new Date(row.connected_at),
          ...(row.recorded_until && {
            recordedUntil: new Date(row.recorded_until),
          }),
        },
      ]),
    );
  }

  #select(
    clusterUid: string,
    namespaces: readonly string[],
  ): Knex.QueryBuilder<Row, Row[]> {
    return this.#db<Row>(TABLE)
      .where({ cluster_uid: clusterUid })
      .whereIn('namespace', namespaces);
  }
}
