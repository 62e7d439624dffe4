import type { Knex } from 'knex';
import { digestOf } from '../domain/digest';
import type { RequestContent } from '../domain/request/requestContent';
import type { RequestKey } from '../domain/request/requestKey';
import { toStorable } from '../history/storable';

/** What a webhook can tell. */
export type WebhookEvent = 'approval.decided' | 'approval.done';

/** How far the portal is with the webhook of a request. */
export interface Delivery {
  /** Undefined if nothing is left to say. */
  event?: WebhookEvent;
  tries: number;
  /** The first try of this event. */
  since?: string;
  /** When to look again. */
  due?: string;
  problem?: string;
}

/** A request without its content. Its id is also the name of its workload. */
export interface StoredRequest {
  id: string;
  cluster: string;
  namespace: string;
  /** Undefined until the portal knows that the workload exists. */
  workloadUid?: string;
  callDigest: string;
  createdAt: string;
  webhook?: string;
  delivery: Delivery;
}

interface Row {
  id: string;
  cluster: string;
  namespace: string;
  workload_uid: string | null;
  call_digest: string;
  content: string;
  created_at: string;
  webhook: string | null;
  webhook_event: WebhookEvent | null;
  webhook_tries: number;
  webhook_since: string | null;
  webhook_due: string | null;
  webhook_problem: string | null;
}

const WITHOUT_CONTENT = [
  ...(['id', 'cluster', 'namespace', 'workload_uid', 'call_digest'] as const),
  ...(['created_at', 'webhook', 'webhook_event', 'webhook_tries'] as const),
  ...(['webhook_since', 'webhook_due', 'webhook_problem'] as const),
];
const MAX_DUE = 200;

/** What programs have asked, in the plugin's database. */
export class RequestTable {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Does nothing if a request has this id. */
  async add(
    request: Omit<StoredRequest, 'workloadUid' | 'delivery'>,
    content: RequestContent,
  ): Promise<void> {
    const { id, cluster, namespace, webhook, createdAt } = request;
    await this.#rows()
      .insert({
        ...{ id, cluster, namespace, created_at: createdAt },
        call_digest: request.callDigest,
        content: JSON.stringify(content),
        ...(webhook && {
          webhook,
          webhook_event: 'approval.decided',
          webhook_due: createdAt,
        }),
      })
      .onConflict('id')
      .ignore();
  }

  async get(id: string): Promise<StoredRequest | undefined> {
    const row = await this.#rows()
      .where({ id: toStorable(id) })
      .first(WITHOUT_CONTENT);
    return (
      row && {
        ...{ id, cluster: row.cluster, namespace: row.namespace },
        workloadUid: row.workload_uid ?? undefined,
        callDigest: row.call_digest,
        createdAt: row.created_at,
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

  /** Gives a request to its workload. A later one with the same name and parameters gets nothing of it. */
  async bind(id: string, workloadUid: string): Promise<void> {
    await this.#rows()
      .where({ id, workload_uid: null })
      .update({ workload_uid: workloadUid });
  }

  /** Undefined if this workload has no such request. Rejects if somebody changed it. */
  async contentOf({
    id,
    workloadUid,
    digest,
  }: Exclude<RequestKey, { text: string }>): Promise<
    RequestContent | undefined
  > {
    const row = await this.#rows()
      .where({ id })
      .first('workload_uid', 'content');
    if (!row || (row.workload_uid ?? workloadUid) !== workloadUid)
      return undefined;
    const content: RequestContent = JSON.parse(row.content);
    if (digestOf(content) !== digest)
      throw new Error(
        `the database of the portal has other content for ${id} than its workload names`,
      );
    // The portal may have died right after it made the workload.
    if (row.workload_uid === null) await this.bind(id, workloadUid);
    return content;
  }

  /** The ids of requests whose webhooks need a look. */
  due(now: Date): Promise<string[]> {
    return this.#rows()
      .where('webhook_due', '<=', now.toISOString())
      .orderBy('webhook_due')
      .limit(MAX_DUE)
      .pluck('id');
  }

  /** False if another replica has changed the delivery since `seen`. */
  async deliver(id: string, seen: Delivery, next: Delivery): Promise<boolean> {
    const changed = await this.#rows()
      .where({ id, webhook_event: seen.event, webhook_tries: seen.tries })
      .update({
        webhook_event: next.event ?? null,
        webhook_tries: next.tries,
        webhook_since: next.since ?? null,
        webhook_due: next.due ?? null,
        webhook_problem: next.problem ? toStorable(next.problem) : null,
      });
    return changed > 0;
  }

  /** Deletes the requests of workloads that the archive has forgotten. */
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

  #rows() {
    return this.#db<Row>('requests');
  }
}
