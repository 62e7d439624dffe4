import DataLoader from 'dataloader';
import type { Knex } from 'knex';
import type { ObjectRef } from '../../core/kube/storedObjects';
import type { AttemptKey } from '../../core/storage/history/records';
import { toStorableRow } from '../../core/storage/history/storable';

/** The last notification with one scope. */
export interface SentNotification {
  /** Backstage has one notification for each scope and person. */
  scope: string;
  workloadUid: string;
  attempt: number;
  /** See `NotificationDraft.content`. */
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

const PRUNE_PAGE_SIZE = 500;

type WorkloadKey = [clusterUid: string, namespace: string, name: string];

/** Records sent notifications in the plugin's database, so that a restart neither repeats nor drops any. */
export class NotificationStore {
  readonly #db: Knex;
  /** Batches concurrent reads into one query, because there are thousands after startup. */
  readonly #reads = new DataLoader(
    (keys: readonly WorkloadKey[]) => this.#loadBatch(keys),
    { cache: false, maxBatchSize: 100, batchScheduleFn: setImmediate },
  );

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Covers all workloads that have had this name. */
  listForWorkload(
    clusterUid: string,
    { namespace, name }: ObjectRef,
  ): Promise<SentNotification[]> {
    return this.#reads.load([clusterUid, namespace, name]);
  }

  async #loadBatch(
    keys: readonly WorkloadKey[],
  ): Promise<SentNotification[][]> {
    const rows = await this.#db<Row>('notices').whereIn(
      ['cluster_uid', 'namespace', 'name'],
      keys,
    );
    return keys.map(key =>
      rows
        .filter(row =>
          [row.cluster_uid, row.namespace, row.name].every(
            (part, index) => part === key[index],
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

  async has(scope: string): Promise<boolean> {
    return Boolean(await this.#db<Row>('notices').where({ scope }).first());
  }

  async put(
    clusterUid: string,
    { namespace, name }: ObjectRef,
    notification: SentNotification,
    at: Date,
  ): Promise<void> {
    await this.#db<Row>('notices')
      .insert(
        toStorableRow({
          scope: notification.scope,
          cluster_uid: clusterUid,
          namespace,
          name,
          workload_uid: notification.workloadUid,
          attempt: notification.attempt,
          said: notification.content,
          people: JSON.stringify(notification.people),
          open: notification.people.length > 0,
          at: at.toISOString(),
        }),
      )
      .onConflict('scope')
      .merge();
  }

  /** Workloads with gates that are still open according to this store. Some may have been deleted. */
  async listOpenWorkloads(clusterUid: string): Promise<ObjectRef[]> {
    return this.#db<Row>('notices')
      .where({ cluster_uid: clusterUid, open: true })
      .distinct('namespace', 'name');
  }

  /** Marks the notifications of an attempt as no longer open, so that they can be pruned. */
  async close(
    { clusterUid, workloadUid, attempt }: AttemptKey,
    { namespace, name }: ObjectRef,
  ): Promise<void> {
    await this.#db<Row>('notices')
      .where({ cluster_uid: clusterUid, namespace, name })
      .where({ workload_uid: workloadUid, attempt, open: true })
      .update({ open: false, people: '[]' });
  }

  /** Keeps all records of a workload that has an open one, because the notifier will look at it again. */
  async prune(
    clusterUid: string,
    before: Date,
    isNeeded: (ref: ObjectRef, content: string) => boolean,
  ): Promise<void> {
    const old = this.#db<Row>('notices')
      .where({ cluster_uid: clusterUid, open: false })
      .where('at', '<', before.toISOString());
    const openSiblings = this.#db('notices as other')
      .where({ 'other.cluster_uid': clusterUid, 'other.open': true })
      .whereRaw('other.namespace = notices.namespace')
      .whereRaw('other.name = notices.name');
    let after: string | undefined = '';
    while (after !== undefined) {
      const rows: Row[] = await old
        .clone()
        .whereNotExists(openSiblings)
        .where('scope', '>', after)
        .orderBy('scope')
        .limit(PRUNE_PAGE_SIZE);
      const scopes = rows
        .filter(row => !isNeeded(row, row.said))
        .map(({ scope }) => scope);
      if (scopes.length > 0)
        await old.clone().whereIn('scope', scopes).delete();
      after = rows[PRUNE_PAGE_SIZE - 1]?.scope;
    }
  }
}
