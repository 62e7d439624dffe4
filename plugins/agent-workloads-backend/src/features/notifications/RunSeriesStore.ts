import type { Knex } from 'knex';
import type { AttemptKey } from '../../core';

/** The runs of one template or CronWorkflow, by the last of them. */
export interface RunSeries extends AttemptKey {
  namespace: string;
  series: string;
  finishedAt: string;
  isFailing: boolean;
}

interface Row {
  cluster_uid: string;
  namespace: string;
  series: string;
  workload_uid: string;
  attempt: number;
  finished_at: string;
  is_failing: boolean;
  notified_failing: boolean;
  notified_at: string;
}

const TABLE = 'run_series';
export const SERIES_PAGE_SIZE = 20;

/** Says which series fail, and what their owner has last heard. */
export class RunSeriesStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** A run doesn't replace one that finished later. Within the same second, a failure wins. */
  async put(run: RunSeries): Promise<void> {
    await this.#db<Row>(TABLE)
      .insert({
        ...toKey(run),
        workload_uid: run.workloadUid,
        attempt: run.attempt,
        finished_at: run.finishedAt,
        is_failing: run.isFailing,
        notified_failing: false,
        notified_at: '',
      })
      .onConflict(['cluster_uid', 'namespace', 'series'])
      .merge(['workload_uid', 'attempt', 'finished_at', 'is_failing'])
      .where(
        `${TABLE}.finished_at`,
        run.isFailing ? '<=' : '<',
        run.finishedAt,
      );
  }

  /** Some of the series that have changed since their last notification, if that was before this time. */
  async listChanged(
    clusterUid: string,
    namespaces: readonly string[],
    notifiedBefore: Date,
  ): Promise<RunSeries[]> {
    const rows = await this.#db<Row>(TABLE)
      .where({ cluster_uid: clusterUid })
      .whereIn('namespace', namespaces)
      .whereRaw('is_failing <> notified_failing')
      .where('notified_at', '<=', notifiedBefore.toISOString())
      .limit(SERIES_PAGE_SIZE);
    return rows.map(row => ({
      clusterUid,
      namespace: row.namespace,
      series: row.series,
      workloadUid: row.workload_uid,
      attempt: row.attempt,
      finishedAt: row.finished_at,
      isFailing: Boolean(row.is_failing),
    }));
  }

  async markNotified(run: RunSeries, at: Date): Promise<void> {
    await this.#db<Row>(TABLE).where(toKey(run)).update({
      notified_failing: run.isFailing,
      notified_at: at.toISOString(),
    });
  }

  async prune(finishedBefore: Date): Promise<void> {
    await this.#db<Row>(TABLE)
      .where('finished_at', '<', finishedBefore.toISOString())
      .delete();
  }
}

function toKey({
  clusterUid,
  namespace,
  series,
}: RunSeries): Pick<Row, 'cluster_uid' | 'namespace' | 'series'> {
  return { cluster_uid: clusterUid, namespace, series };
}
