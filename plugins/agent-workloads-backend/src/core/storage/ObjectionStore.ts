import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { type BatchedSelect, batchSelects } from './batchSelects';
import { computeDigest } from '../domain/digest';
import {
  OBJECTION_DAYS,
  type StoredObjection,
} from '../domain/gate/objections';
import { toKubeTimestamp } from '../domain/time';

/** A gate, and the pipeline whose objections count there. */
export interface ObjectionScope extends Pick<
  WorkloadGate,
  'workflowUid' | 'nodeId' | 'openedAt'
> {
  clusterUid: string;
  namespace: string;
  pipeline: string;
}

interface Row {
  pipeline: string;
  action: string;
  workflow_uid: string;
  node_id: string;
  at: string;
  cleared_at: string | null;
  record: string;
}

/** The part of a key that doesn't depend on the kind. An agent could escape an objection by claiming another kind. */
const CONTENT_LENGTH = computeDigest('').length;
const withoutKind = (key: string): string => key.slice(0, CONTENT_LENGTH);

const DAY_MS = 24 * 60 * 60_000;
/** Longer than objections last, because a gate applies them as of its opening time and can wait for days. */
const RETENTION_DAYS = 2 * OBJECTION_DAYS;

/** People's objections to actions, in the plugin's database. */
export class ObjectionStore {
  readonly #db: Knex;
  readonly #select: BatchedSelect<Pick<Row, 'action' | 'at' | 'record'>>;

  constructor(db: Knex) {
    this.#db = db;
    this.#select = batchSelects(db);
  }

  /** Idempotent: recording an objection again does not undo its clearing. */
  async add(
    scope: ObjectionScope,
    objections: ReadonlyMap<string, StoredObjection>,
  ): Promise<void> {
    if (objections.size === 0) return;
    const rows = [...objections].map(([action, objection]) => ({
      pipeline: pipelineKey(scope),
      action,
      workflow_uid: scope.workflowUid,
      node_id: scope.nodeId,
      at: objection.at,
      cleared_at: null,
      record: JSON.stringify(objection),
    }));
    // SQLite takes at most 500 rows in one statement.
    for (let start = 0; start < rows.length; start += 250)
      await this.#rows()
        .insert(rows.slice(start, start + 250))
        .onConflict(['pipeline', 'action', 'workflow_uid', 'node_id'])
        .merge()
        .whereRaw('objections.at < excluded.at');
    await this.#rows()
      .where('at', '<', daysBefore(scope.openedAt, RETENTION_DAYS))
      .delete();
  }

  /**
   * Finds the objections from other gates to each of these actions, oldest first. An objection that applied when the gate
   * opened keeps applying there, so that a waiting gate is never auto-approved because people approved the same action
   * elsewhere.
   */
  async find(
    scope: ObjectionScope,
    keys: readonly string[],
    until?: string,
  ): Promise<Map<string, StoredObjection[]>> {
    const { workflowUid, nodeId, openedAt } = scope;
    const query = this.#selectByActions(scope, keys)
      .where('at', '>', daysBefore(openedAt, OBJECTION_DAYS))
      .whereNot(own =>
        own.where({ workflow_uid: workflowUid, node_id: nodeId }),
      )
      .where(open =>
        open.whereNull('cleared_at').orWhere('cleared_at', '>', openedAt),
      );
    if (until !== undefined) query.where('at', '<=', until);
    const rows = await this.#select(query.select('action', 'at', 'record'));
    rows.sort((a, b) => a.at.localeCompare(b.at));
    const byContent = Map.groupBy(rows, row => withoutKind(row.action));
    return new Map(
      keys.flatMap(key => {
        const found = byContent.get(withoutKind(key));
        return found ? [[key, found.map(row => JSON.parse(row.record))]] : [];
      }),
    );
  }

  /** Clears the objections that are older than an approval by people. A gate never overrules another gate of its run. */
  async clear(
    scope: ObjectionScope,
    keys: readonly string[],
    approvedAt: string,
  ): Promise<void> {
    await this.#selectByActions(scope, keys)
      // Approving a charge says nothing about a rejected refund with the same parameters.
      .whereIn('action', [...keys, ...keys.map(withoutKind)])
      .whereNull('cleared_at')
      .where('at', '<=', approvedAt)
      .where(rows =>
        rows
          .whereNot({ workflow_uid: scope.workflowUid })
          .orWhere({ node_id: scope.nodeId }),
      )
      .update({ cleared_at: toKubeTimestamp(new Date(approvedAt)) });
  }

  #selectByActions(scope: ObjectionScope, keys: readonly string[]) {
    const content = this.#db.raw(`substr(action, 1, ${CONTENT_LENGTH})`);
    return this.#rows()
      .where({ pipeline: pipelineKey(scope) })
      .where(content, 'in', keys.map(withoutKind));
  }

  #rows() {
    return this.#db<Row>('objections');
  }
}

function pipelineKey({
  clusterUid,
  namespace,
  pipeline,
}: ObjectionScope): string {
  return computeDigest([clusterUid, namespace, pipeline]);
}

function daysBefore(time: string, days: number): string {
  return new Date(Date.parse(time) - days * DAY_MS).toISOString();
}
