import type { Knex } from 'knex';
import type { AttemptKey } from '../../core/storage/history/records';
import { toStorableRow } from '../../core/storage/history/storable';

/** The runs of one template, CronWorkflow or schedule, by the last thing that happened to them. */
export interface RunSeries {
  clusterUid: string;
  namespace: string;
  series: string;
  /** Absent if a CronWorkflow starts no runs. */
  run?: Omit<AttemptKey, 'clusterUid'>;
  at: string;
  isFailing: boolean;
  /** Why it is failing, if the run's own message doesn't say. It has no values. */
  problem?: string;
}

interface Row {
  cluster_uid: string;
  namespace: string;
  series: string;
  workload_uid: string;
  attempt: number;
  finished_at: string;
  is_failing: boolean;
  problem: string | null;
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

  /** An event doesn't replace a later one. Within the same second, a failure wins. */
  async put(event: RunSeries): Promise<void> {
    await this.#db<Row>(TABLE)
      .insert(
        toStorableRow({
          ...toKey(event),
          workload_uid: event.run?.workloadUid ?? '',
          attempt: event.run?.attempt ?? 0,
          finished_at: event.at,
          is_failing: event.isFailing,
          problem: event.problem ?? null,
          notified_failing: false,
          notified_at: '',
        }),
      )
      .onConflict(['cluster_uid', 'namespace', 'series'])
      .merge([
        'workload_uid',
        'attempt',
        'finished_at',
        'is_failing',
        'problem',
      ])
      .where(`${TABLE}.finished_at`, event.isFailing ? '<=' : '<', event.at);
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
      ...(row.workload_uid && {
        run: { workloadUid: row.workload_uid, attempt: row.attempt },
      }),
      at: row.finished_at,
      isFailing: Boolean(row.is_failing),
      problem: row.problem ?? undefined,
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
