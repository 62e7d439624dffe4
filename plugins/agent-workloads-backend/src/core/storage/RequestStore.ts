import type { Knex } from 'knex';
import { type BatchedSelect, batchSelects } from './batchSelects';
import { computeDigest } from '../domain/digest';
import {
  isRunByBackend,
  type RequestContent,
} from '../domain/contract/requestContent';
import type { RequestKey } from '../domain/run/requestKey';
import { toStorable } from './history/storable';

export type WebhookEvent =
  'approval.decided' | 'approval.stopped' | 'approval.done';

/** The delivery state of a request's webhook. */
export interface WebhookDelivery {
  /** Undefined if no event is left to send. */
  event?: WebhookEvent;
  tries: number;
  /** The time of the first delivery attempt for this event. */
  since?: string;
  /** When the dispatcher next checks this delivery. */
  due?: string;
  problem?: string;
}

/** A request without its content. Its id is also the name of its workload. */
export interface StoredRequest {
  id: string;
  cluster: string;
  namespace: string;
  /** Undefined until the backend knows that the workload exists. */
  workloadUid?: string;
  callDigest: string;
  createdAt: string;
  /** A user's entity ref, or `service SUBJECT`. Earlier versions did not record it. */
  caller?: string;
  metadata?: Record<string, unknown>;
  warnings?: string[];
  /** Who revoked the approval, or deleted the workload through the API. */
  deletedBy?: string;
  /** Unknown for deletions by earlier versions, and for those that a restored database had lost. */
  deletedAt?: string;
  /** True if all its actions were seen to be done before its run had ended. */
  isCarriedOut?: boolean;
  /** True if it leaves nothing for its client to do. */
  isRunByBackend?: boolean;
  webhook?: string;
  delivery: WebhookDelivery;
}

/** A request that counts towards its caller's limit. */
export type OpenRequest = Pick<
  StoredRequest,
  'id' | 'cluster' | 'namespace' | 'workloadUid' | 'createdAt'
>;

interface Row {
  id: string;
  cluster: string;
  namespace: string;
  workload_uid: string | null;
  call_digest: string;
  content: string;
  created_at: string;
  caller: string | null;
  is_open: boolean;
  metadata: string | null;
  warnings: string | null;
  deleted_by: string | null;
  deleted_at: string | null;
  /** SQLite returns a number. */
  is_carried_out: boolean | number;
  is_received: boolean;
  is_run_by_backend: boolean;
  webhook: string | null;
  webhook_event: WebhookEvent | null;
  webhook_tries: number;
  webhook_since: string | null;
  webhook_due: string | null;
  webhook_problem: string | null;
}

const COLUMNS_WITHOUT_CONTENT = [
  ...(['id', 'cluster', 'namespace', 'workload_uid', 'call_digest'] as const),
  ...(['created_at', 'webhook', 'webhook_event', 'webhook_tries'] as const),
  ...(['webhook_since', 'webhook_due', 'webhook_problem'] as const),
  ...(['caller', 'metadata', 'warnings', 'deleted_by', 'deleted_at'] as const),
  'is_carried_out' as const,
  'is_run_by_backend' as const,
];
const MAX_DUE_WEBHOOKS = 200;

/** Stores approval requests in the plugin's database. */
export class RequestStore {
  readonly #db: Knex;
  readonly #selectContent: BatchedSelect<Pick<Row, 'workload_uid' | 'content'>>;

  constructor(db: Knex) {
    this.#db = db;
    this.#selectContent = batchSelects(db);
  }

  /** Keeps an existing request with this id. False if the caller already has `maxOpen` other open requests. */
  async add(
    request: Omit<StoredRequest, 'workloadUid' | 'delivery' | 'deletedBy'>,
    content: RequestContent,
    maxOpen?: number,
  ): Promise<boolean> {
    const { id, cluster, namespace, webhook, createdAt, caller } = request;
    return this.#db.transaction(async transaction => {
      if (maxOpen !== undefined && caller !== undefined) {
        // Locks the caller's row, so that parallel calls count one after the other.
        await transaction('request_callers')
          .insert({ caller })
          .onConflict('caller')
          .merge();
        const open = await this.#rows(transaction)
          .where({ caller, is_open: true })
          .pluck('id');
        if (open.length >= maxOpen && !open.includes(id)) return false;
      }
      await this.#rows(transaction)
        .insert({
          id,
          cluster,
          namespace,
          created_at: createdAt,
          call_digest: request.callDigest,
          content: JSON.stringify(content),
          caller: caller ?? null,
          is_open: true,
          is_run_by_backend: isRunByBackend(content),
          metadata: JSON.stringify(request.metadata) ?? null,
          warnings: JSON.stringify(request.warnings) ?? null,
          ...(webhook && {
            webhook,
            webhook_event: 'approval.decided',
            webhook_due: createdAt,
          }),
        })
        .onConflict('id')
        .merge(['is_open']);
      return true;
    });
  }

  /** Frees the key of a request that never got a workload. */
  async discard({
    id,
    createdAt,
  }: Pick<StoredRequest, 'id' | 'createdAt'>): Promise<void> {
    await this.#rows()
      .where({ id, created_at: createdAt, workload_uid: null })
      .delete();
  }

  /** Oldest first. Some may have been decided since. */
  async listOpen(caller: string, limit: number): Promise<OpenRequest[]> {
    const rows = await this.#rows()
      .where({ caller, is_open: true })
      .orderBy('created_at')
      .limit(limit)
      .select('id', 'cluster', 'namespace', 'workload_uid', 'created_at');
    return rows.map(({ id, cluster, namespace, ...row }) => ({
      id,
      cluster,
      namespace,
      createdAt: row.created_at,
      workloadUid: row.workload_uid ?? undefined,
    }));
  }

  /** The request no longer counts towards its caller's limit. */
  async close(id: string): Promise<void> {
    await this.#rows().where({ id }).update({ is_open: false });
  }

  async recordCaller(id: string, caller: string): Promise<void> {
    await this.#rows().where({ id, caller: null }).update({ caller });
  }

  /** Keeps the first one: whoever deletes the workload of a revoked approval has not revoked it. */
  async recordDeletion(
    id: string,
    workloadUid: string,
    by: string,
    at?: string,
  ): Promise<void> {
    await this.#rows()
      .where({ id, workload_uid: workloadUid, deleted_at: null })
      // A reader may have copied it from the cluster, which doesn't have the time.
      .where(row => row.whereNull('deleted_by').orWhere({ deleted_by: by }))
      .update({ deleted_by: by, deleted_at: at ?? null, is_open: false });
  }

  async recordReceipt(id: string, workloadUid: string): Promise<void> {
    await this.#rows()
      .where({ id, workload_uid: workloadUid, is_received: false })
      .update({ is_received: true });
  }

  async recordCarriedOut(id: string): Promise<void> {
    await this.#rows().where({ id }).update({ is_carried_out: true });
  }

  async get(id: string): Promise<StoredRequest | undefined> {
    const row = await this.#rows()
      .where({ id: toStorable(id) })
      .first(COLUMNS_WITHOUT_CONTENT);
    return (
      row && {
        id,
        cluster: row.cluster,
        namespace: row.namespace,
        workloadUid: row.workload_uid ?? undefined,
        callDigest: row.call_digest,
        createdAt: row.created_at,
        caller: row.caller ?? undefined,
        metadata: row.metadata ? JSON.parse(row.metadata) : undefined,
        warnings: row.warnings ? JSON.parse(row.warnings) : undefined,
        deletedBy: row.deleted_by ?? undefined,
        deletedAt: row.deleted_at ?? undefined,
        isCarriedOut: Boolean(row.is_carried_out),
        isRunByBackend: Boolean(row.is_run_by_backend),
        webhook: row.webhook ?? undefined,
        delivery: {
          event: row.webhook_event ?? undefined,
          tries: row.webhook_tries,
          since: row.webhook_since ?? undefined,
          due: row.webhook_due ?? undefined,
          problem: row.webhook_problem ?? undefined,
        },
      }
    );
  }

  /** A later workload with the same name and parameters has no access to a bound request. */
  async bindToWorkload(id: string, workloadUid: string): Promise<void> {
    await this.#rows()
      .where({ id, workload_uid: null })
      .update({ workload_uid: workloadUid });
  }

  /** Undefined if this workload has no such request. Rejects if the content does not match the digest. */
  async getContent({
    id,
    workloadUid,
    digest,
  }: Exclude<RequestKey, { text: string }>): Promise<
    RequestContent | undefined
  > {
    const [row] = await this.#selectContent(
      this.#rows().where({ id }).select('workload_uid', 'content'),
    );
    if (!row || (row.workload_uid ?? workloadUid) !== workloadUid)
      return undefined;
    const content: RequestContent = JSON.parse(row.content);
    if (computeDigest(content) !== digest)
      throw new Error(
        `the database has other content for ${id} than its workload names`,
      );
    // The backend may have crashed right after it created the workload.
    if (row.workload_uid === null) await this.bindToWorkload(id, workloadUid);
    return content;
  }

  /** Returns request ids. */
  listDueWebhooks(now: Date): Promise<string[]> {
    return this.#rows()
      .where('webhook_due', '<=', now.toISOString())
      .orderBy('webhook_due')
      .limit(MAX_DUE_WEBHOOKS)
      .pluck('id');
  }

  /** Returns the ids of the requests that still have a webhook to send, now or later. */
  listPendingWebhooks(): Promise<string[]> {
    return this.#rows().whereNotNull('webhook_due').pluck('id');
  }

  /** False if another replica has changed the delivery since `expected` was read. */
  async updateDelivery(
    id: string,
    expected: WebhookDelivery,
    next: WebhookDelivery,
  ): Promise<boolean> {
    const changed = await this.#rows()
      .where({
        id,
        webhook_event: expected.event,
        webhook_tries: expected.tries,
      })
      .update({
        webhook_event: next.event ?? null,
        webhook_tries: next.tries,
        webhook_since: next.since ?? null,
        webhook_due: next.due ?? null,
        webhook_problem: next.problem ? toStorable(next.problem) : null,
      });
    return changed > 0;
  }

  /** Deletes the requests of workloads that are no longer in the archive. */
  async prune(before: Date): Promise<void> {
    await this.#rows()
      .where('created_at', '<', before.toISOString())
      .whereNotExists(
        this.#db('attempts').whereRaw(
          'attempts.workload_uid = requests.workload_uid',
        ),
      )
      .delete();
  }

  #rows(db = this.#db) {
    return db<Row>('requests');
  }
}
