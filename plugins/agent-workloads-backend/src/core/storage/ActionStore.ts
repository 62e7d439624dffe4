import type { PortalResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import type { Clock } from '../runtime/Clock';
import { computeDigest } from '../domain/digest';
import type { RefusedAction } from '../domain/gate/planSharedActions';
import type { ActionDescriptorsResult } from '../domain/actions/actionDescriptors';
import type {
  GateActions,
  IndexedAction,
  ActionRecord,
} from '../domain/actions/actionRecords';
import {
  OUTCOME_LOST_MESSAGE,
  TASK_RESTORED_MESSAGE,
} from '../domain/gate/restore/lostActions';
import { isBeforeRestore } from '../domain/gate/restore/marker';
import { truncate } from '../domain/text';
import { toStorable } from './history/storable';
import type { RestoreGuard } from './restore/RestoreGuard';
import { selectRecentGates } from './selectActiveGates';
import type { WakeUpStore } from './WakeUpStore';

/** Identifies a gate in all clusters. */
export interface GateId {
  workflowUid: string;
  nodeId: string;
}

/** A gate and its workload. */
export interface GateLocation extends GateId {
  cluster: string;
  namespace: string;
  name: string;
  workloadUid: string;
}

/** The result of an action that a replica has claimed. */
export type ActionResult = Omit<PortalResult, 'by'>;

interface GateRow {
  gate: string;
  cluster: string;
  namespace: string;
  name: string;
  workload_uid: string;
  workflow_uid: string;
  node_id: string;
  uses: string;
  created_at: string;
  held_until: string | null;
  restored_at: string | null;
}

interface ActionRow {
  gate: string;
  place: number;
  action: string;
  state: ActionRecord['state'];
  by: string;
  /** SQLite returns a number. */
  is_early: boolean | number;
  claim: string | null;
  task: string | null;
  message: string | null;
  output: string | null;
  unknown_since: string | null;
}

/** How long a replica counts as alive after a heartbeat. Longer than the clock skew between replicas. */
export const HEARTBEAT_TTL_MS = 15_000;
const MAX_PENDING_GATES = 500;

export function toGateKey({ workflowUid, nodeId }: GateId): string {
  return computeDigest([workflowUid, nodeId]);
}

/**
 * Stores the actions that the backend runs. Each update is conditional on the expected state, so only one replica
 * starts an action, and the start is recorded first. Changes wake the gate's workload.
 */
export class ActionStore {
  readonly #db: Knex;
  readonly #clock: Clock;
  readonly #restores: RestoreGuard;
  readonly #wakeUps: WakeUpStore;

  constructor(
    db: Knex,
    clock: Clock,
    restores: RestoreGuard,
    wakeUps: WakeUpStore,
  ) {
    this.#wakeUps = wakeUps;
    this.#restores = restores;
    this.#db = db;
    this.#clock = clock;
  }

  /**
   * The first descriptors win, because people may have seen them. `restoredAt` is for an open gate that lost its row.
   */
  async registerGate(
    location: GateLocation,
    descriptorResult: ActionDescriptorsResult,
    restoredAt?: string,
  ): Promise<void> {
    await this.#gates()
      .insert({
        gate: toGateKey(location),
        cluster: location.cluster,
        namespace: location.namespace,
        name: location.name,
        workload_uid: location.workloadUid,
        workflow_uid: location.workflowUid,
        node_id: location.nodeId,
        uses: JSON.stringify(descriptorResult),
        created_at: this.#timestamp(),
        restored_at: restoredAt ?? null,
      })
      .onConflict('gate')
      .ignore();
  }

  /**
   * Queues the actions of a gate. Idempotent. `waitReason` says why they need Continue first. Actions that were
   * approved before a restore may have run already.
   */
  async enqueue(
    id: GateId,
    {
      actions,
      by,
      isEarly = false,
      waitReason,
      refused = [],
      approvedAt,
    }: {
      actions: readonly IndexedAction[];
      refused?: readonly RefusedAction[];
      by: string;
      isEarly?: boolean;
      waitReason?: string;
      approvedAt?: string;
    },
  ): Promise<void> {
    const gate = toGateKey(id);
    await this.checkRestore(gate);
    await this.heartbeat(gate);
    const row = await this.#gates().where({ gate }).first('restored_at');
    const isLost =
      approvedAt !== undefined &&
      isBeforeRestore(approvedAt, row?.restored_at ?? undefined);
    const toRow = (
      { action, index }: IndexedAction,
      state: ActionRow['state'],
      message?: string,
    ) => ({
      gate,
      place: index,
      by,
      state,
      is_early: isEarly,
      action: JSON.stringify(action),
      message: toStoredMessage(message),
      unknown_since: this.#unknownSince(state),
    });
    const state = waitReason === undefined ? 'queued' : 'waiting';
    const onConflict = this.#actions()
      .insert([
        ...actions.map(action =>
          isLost
            ? toRow(action, 'perhapsDone', OUTCOME_LOST_MESSAGE)
            : toRow(action, state, waitReason),
        ),
        ...refused.map(action => toRow(action, 'notDone', action.message)),
      ])
      .onConflict(['gate', 'place']);
    if (isEarly) await onConflict.ignore();
    // People can approve an early action that was cancelled, e.g. with their changes.
    else
      await onConflict
        .merge()
        .where('portal_actions.is_early', true)
        .where('portal_actions.state', 'notDone');
    // The status doesn't show early actions, and a reconcile after a restore may queue them each time.
    if (!isEarly) await this.#wakeUps.addForGate(gate);
  }

  /** Resolves when the records of the gate can be trusted. Rejects if the restore marker is not readable. */
  async checkRestore(gate: string): Promise<void> {
    await this.#restores.detectRestore(await this.#getClusterName(gate));
  }

  /** True if the action's task was running in a backup that has been restored. */
  async isTaskRestored(
    gate: string,
    { index }: ActionRecord,
  ): Promise<boolean> {
    await this.checkRestore(gate);
    const row = await this.#actions()
      .where({ gate, place: index })
      .first('message');
    return row?.message?.startsWith(TASK_RESTORED_MESSAGE) ?? false;
  }

  /** With `checkRestore`, a restored database can't claim that an action never started. That costs a call to the cluster. */
  async listByRun(
    workflowUid: string,
    { checkRestore = false } = {},
  ): Promise<GateActions[]> {
    const read = () => this.#readByRun(workflowUid);
    if (!checkRestore) return read();
    return this.#restores.readChecked(read, async () => {
      const active: Pick<GateRow, 'cluster'> | undefined =
        await selectRecentGates(this.#db, this.#clock.now())
          .where({ workflow_uid: workflowUid })
          .first('cluster');
      return active?.cluster;
    });
  }

  async #readByRun(workflowUid: string): Promise<GateActions[]> {
    const rows = await this.#gates()
      .where({ workflow_uid: workflowUid })
      .select('gate', 'node_id', 'uses', 'restored_at')
      .orderBy('created_at');
    return Promise.all(
      rows.map(async row => ({
        nodeId: row.node_id,
        descriptorResult: JSON.parse(row.uses),
        items: await this.#listActionRecords(row.gate),
        ...(row.restored_at && { restoredAt: row.restored_at }),
      })),
    );
  }

  async getByGate(
    gate: string,
  ): Promise<
    (GateLocation & { isLeased: boolean; items: ActionRecord[] }) | undefined
  > {
    // Read in this order, because a replica sends a heartbeat before it claims an action.
    const items = await this.#listActionRecords(gate);
    const row = await this.#gates()
      .where({ gate })
      .first(
        'cluster',
        'namespace',
        'name',
        'workload_uid',
        'workflow_uid',
        'node_id',
        'held_until',
      );
    return (
      row && {
        cluster: row.cluster,
        namespace: row.namespace,
        name: row.name,
        workloadUid: row.workload_uid,
        workflowUid: row.workflow_uid,
        nodeId: row.node_id,
        isLeased: (row.held_until ?? '') > this.#timestamp(),
        items,
      }
    );
  }

  /** Lists the gates with queued or running actions, and looks for wake-ups. It is one statement, because every replica runs it every second. */
  async poll(): Promise<{ gates: string[]; hasWakeUps: boolean }> {
    const db = this.#db;
    const pending = this.#actions()
      .whereIn('state', ['queued', 'running'])
      .distinct('gate')
      .limit(MAX_PENDING_GATES);
    const rows: Array<{ gate: string | null }> = await db
      .select('gate')
      .from(pending.as('pending'))
      .unionAll(
        db.select(db.raw('null')).whereExists(this.#wakeUps.queryPending()),
      );
    const gates = rows.flatMap(({ gate }) => gate ?? []);
    return { gates, hasWakeUps: gates.length < rows.length };
  }

  /** Lists the actions that have started and not ended, with their workloads. */
  async listRunning(): Promise<
    Array<
      Record<'cluster' | 'namespace' | 'name' | 'title', string> & {
        task?: string;
      }
    >
  > {
    const rows: Array<GateRow & ActionRow> = await this.#actions()
      .join('portal_gates', 'portal_gates.gate', 'portal_actions.gate')
      .where({ state: 'running' })
      .select('cluster', 'namespace', 'name', 'action', 'task');
    return rows.map(({ cluster, namespace, name, action, task }) => ({
      cluster,
      namespace,
      name,
      task: task ?? undefined,
      title: JSON.parse(action).title,
    }));
  }

  /** Records that this replica is running a gate's actions, or has the approver's credentials for it. */
  async heartbeat(gate: string): Promise<void> {
    await this.#gates()
      .where({ gate })
      .update({ held_until: this.#timestamp(HEARTBEAT_TTL_MS) });
  }

  /** True if the caller may start the action now. */
  async claim(
    gate: string,
    { index, by }: ActionRecord,
    claim: string,
  ): Promise<boolean> {
    await this.heartbeat(gate);
    const start = async (db: Knex) =>
      (await this.#actions(db)
        .where({ gate, place: index, by, state: 'queued' })
        .update({ state: 'running', claim, message: null })) > 0;
    try {
      const isClaimed = await this.#restores.record(
        await this.#getClusterName(gate),
        start,
      );
      if (isClaimed) await this.#wakeUps.addForGate(gate);
      return isClaimed;
    } catch (error) {
      // The action did not start, so it can be tried again.
      await this.#actions()
        .where({ gate, place: index, claim, state: 'running' })
        .update({ state: 'queued', claim: null });
      throw error;
    }
  }

  /**
   * Records the result of an invocation. With `pauseReason`, the remaining actions wait, except for early ones. A
   * replica that was only slow can still correct an unknown outcome, but a result that it has recorded is never
   * overwritten.
   */
  async recordResult(
    gate: string,
    { index, claim, task }: Pick<ActionRecord, 'index' | 'claim' | 'task'>,
    result: ActionResult,
    pauseReason?: string,
  ): Promise<void> {
    await this.#db.transaction(async transaction => {
      const changed = await this.#actions(transaction)
        .where({ gate, place: index, claim, task: task ?? null })
        .whereIn('state', ['running', 'perhapsDone'])
        .update({
          state: result.state,
          task: result.task ?? task ?? null,
          message: toStoredMessage(result.message),
          output: JSON.stringify(result.output) ?? null,
          unknown_since: this.#unknownSince(result.state),
        });
      if (changed > 0 && pauseReason !== undefined)
        await this.#actions(transaction)
          .where({ gate, state: 'queued', is_early: false })
          .update({ state: 'waiting', message: toStoredMessage(pauseReason) });
    });
    await this.#wakeUps.addForGate(gate);
  }

  /** Makes the actions that are queued under the same actor wait for an approver. Other early actions continue. */
  async pause(
    gate: string,
    { index, by }: ActionRecord,
    reason: string,
  ): Promise<void> {
    await this.#actions()
      .where({ gate, by, state: 'queued' })
      .where(rows => rows.where({ place: index }).orWhere({ is_early: false }))
      .update({ state: 'waiting', message: toStoredMessage(reason) });
    await this.#wakeUps.addForGate(gate);
  }

  /** False if nothing waited, e.g. because another approver was first. */
  async continue(gate: string, by: string): Promise<boolean> {
    await this.checkRestore(gate);
    await this.heartbeat(gate);
    const changed = await this.#actions()
      .where({ gate, state: 'waiting' })
      .update({ state: 'queued', by, message: null });
    if (changed > 0) await this.#wakeUps.addForGate(gate);
    return changed > 0;
  }

  /** Cancels the actions of a gate that have not started. With `index`, cancels only that action. */
  async cancelPending(gate: string, index?: number): Promise<void> {
    await this.checkRestore(gate);
    const changed = await this.#actions()
      .where({ gate, ...(index !== undefined && { place: index }) })
      .whereIn('state', ['queued', 'waiting'])
      .update({ state: 'notDone', message: null });
    if (changed > 0) await this.#wakeUps.addForGate(gate);
  }

  /** Deletes the records of workloads that were pruned from the archive. */
  async prune(before: Date): Promise<void> {
    const expiredGates = () =>
      this.#gates()
        .where('created_at', '<', before.toISOString())
        .whereNotExists(
          this.#db('attempts').whereRaw(
            'attempts.workload_uid = portal_gates.workload_uid',
          ),
        );
    await this.#actions()
      .whereIn('gate', expiredGates().select('gate'))
      .delete();
    await expiredGates().delete();
  }

  async #listActionRecords(gate: string): Promise<ActionRecord[]> {
    const rows = await this.#actions()
      .where({ gate })
      .orderBy('is_early', 'desc')
      .orderBy('place');
    return rows.map(
      ({ place, state, by, action, claim, task, message, output, ...row }) => ({
        index: place,
        state,
        by,
        action: JSON.parse(action),
        ...(Boolean(row.is_early) && { isEarly: true }),
        ...(claim !== null && { claim }),
        ...(task !== null && { task }),
        ...(message !== null && { message }),
        ...(output !== null && { output: JSON.parse(output) }),
      }),
    );
  }

  async #getClusterName(gate: string): Promise<string> {
    return (
      (await this.#gates().where({ gate }).first('cluster'))?.cluster ?? ''
    );
  }

  #unknownSince(state: ActionRow['state']): string | null {
    return state === 'perhapsDone' ? this.#timestamp() : null;
  }

  #gates() {
    return this.#db<GateRow>('portal_gates');
  }

  #actions(db = this.#db) {
    return db<ActionRow>('portal_actions');
  }

  #timestamp(offsetMs = 0): string {
    return new Date(this.#clock.now().getTime() + offsetMs).toISOString();
  }
}

function toStoredMessage(text: string | undefined): string | null {
  return text === undefined ? null : toStorable(truncate(text, 1024));
}
