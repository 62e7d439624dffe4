import DataLoader from 'dataloader';
import type { Knex } from 'knex';
import { toStorableRow } from '../../core/storage/history/storable';
import type { ObjectRef } from '../../core/kube/ClusterStore';

/** The last notification with one scope. */
export interface SentNotification {
  /** Backstage has one notification for each scope and person. */
  scope: string;
  workloadUid: string;
  attempt: number;
  /** See `Notice`. */
  content: string;
  /** Who was asked to decide, until the gate ends. */
  people: string[];
}

interface Row {
  scope: string;
  cluster_uid: string;
  namespace: string;
  name: string;
  workload_uid: string;
  attempt: number;
  said: string;
  people: string;
  open: boolean;
  at: string;
}

type WorkloadKey = [clusterUid: string, namespace: string, name: string];

/** Remembers what people were told, in the plugin's database. So a restart repeats and forgets nothing. */
export class NotificationStore {
  readonly #db: Knex;
  /** After a start, there are thousands of questions. Those of one moment share a query. */
  readonly #reads = new DataLoader(
    (places: readonly WorkloadKey[]) => this.#loadBatch(places),
    { cache: false, maxBatchSize: 100, batchScheduleFn: setImmediate },
  );

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Everything about the workloads with this name. */
  listForWorkload(
    clusterUid: string,
    { namespace, name }: ObjectRef,
  ): Promise<SentNotification[]> {
    return this.#reads.load([clusterUid, namespace, name]);
  }

  async #loadBatch(
    places: readonly WorkloadKey[],
  ): Promise<SentNotification[][]> {
    const rows = await this.#db<Row>('notices').whereIn(
      ['cluster_uid', 'namespace', 'name'],
      places,
    );
    return places.map(place =>
      rows
        .filter(row =>
          [row.cluster_uid, row.namespace, row.name].every(
            (part, at) => part === place[at],
          ),
        )
        .map(row => ({
          scope: row.scope,
          workloadUid: row.workload_uid,
          attempt: row.attempt,
          content: row.said,
          people: JSON.parse(row.people),
        })),
    );
  }

  async put(
    clusterUid: string,
    { namespace, name }: ObjectRef,
    notice: SentNotification,
    at: Date,
  ): Promise<void> {
    await this.#db<Row>('notices')
      .insert(
        toStorableRow({
          scope: notice.scope,
          cluster_uid: clusterUid,
          namespace,
          name,
          workload_uid: notice.workloadUid,
          attempt: notice.attempt,
          said: notice.content,
          people: JSON.stringify(notice.people),
          open: notice.people.length > 0,
          at: at.toISOString(),
        }),
      )
      .onConflict('scope')
      .merge();
  }

  /** Workloads with gates that have not ended, as far as the log knows. Some may be deleted. */
  async listOpenWorkloads(clusterUid: string): Promise<ObjectRef[]> {
    return this.#db<Row>('notices')
      .where({ cluster_uid: clusterUid, open: true })
      .distinct('namespace', 'name');
  }

  async prune(clusterUid: string, before: Date): Promise<void> {
    await this.#db<Row>('notices')
      .where({ cluster_uid: clusterUid, open: false })
      .where('at', '<', before.toISOString())
      .delete();
  }
}
