import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GroupMembership } from '../../core/api/permissions/roles/GroupMembership';
import { getCurrentDeadline } from '../../core/domain/gate/deadlines';
import type { Clock } from '../../core/runtime/Clock';
import type { Payload } from '../../core/wiring/NotificationSender';
import type { BatchReader, BatchRecord, TargetStatus } from '../batches';
import {
  BATCH_NAME_PREFIX,
  buildBatchApprovalPayload,
  buildBatchResult,
} from './batchNotifications';
import {
  buildNotificationScope,
  formatTimeLeft,
  getReminderTime,
} from './gateNotifications';
import type { NotificationStore, SentNotification } from './NotificationStore';
import { listEligibleApprovers } from './recipients';

interface Options {
  batches: BatchReader;
  members: Pick<GroupMembership, 'expandToUsers' | 'loadDisplayNames'>;
  log: Pick<NotificationStore, 'listForWorkload' | 'put'>;
  clock: Clock;
  clusterUid: string;
  /** Runs that ended before this get no notification. */
  endedSince: Date;
  send(entityRef: string[], payload: Payload): Promise<void>;
}

/** A gate that waits for people, or the reminder of one. */
interface Due {
  scope: string;
  gate: WorkloadGate;
  people: string[];
  isReminder: boolean;
}

/** Someone who decides as quickly as the gates open would otherwise get a notification for each. */
const COOLDOWN_MS = 60 * 60_000;
/** An empty group may gain members. */
const RETRY_INTERVAL_MS = 5 * 60_000;

/** One reconcile of a batch's notifications, which replace those about its single gates and results. */
export class BatchNotifier {
  readonly #options: Options;
  readonly #batch: BatchRecord;
  readonly #now: Date;
  readonly #sent = new Map<string, SentNotification>();
  readonly #requeueTimes: number[] = [];

  constructor(batch: BatchRecord, options: Options) {
    this.#batch = batch;
    this.#options = options;
    this.#now = options.clock.now();
  }

  /** Returns the times at which to reconcile again. */
  async reconcile(): Promise<number[]> {
    const { batches, log, clusterUid } = this.#options;
    if (batches.findCacheProblem(this.#batch))
      return [this.#now.getTime() + RETRY_INTERVAL_MS];
    for (const entry of await log.listForWorkload(clusterUid, this.#getRef()))
      this.#sent.set(entry.scope, entry);
    const targets = await batches.readTargets(this.#batch);
    const due = await this.#listDue(targets);
    for (const isReminder of [false, true])
      await this.#notifyApprovers(
        due.filter(one => one.isReminder === isReminder),
        isReminder,
      );
    for (const { scope, people } of [...this.#sent.values()])
      if (people.length > 0 && due.every(one => one.scope !== scope))
        await this.#record(scope, 'over');
    await this.#notifyCreator(targets);
    return this.#requeueTimes;
  }

  async #listDue(targets: readonly TargetStatus[]): Promise<Due[]> {
    const { members } = this.#options;
    const due: Due[] = [];
    const gates = targets.flatMap(
      ({ run }) =>
        run?.openGates.map(({ trusted }) => ({
          gate: trusted,
          authors: run.authors,
        })) ?? [],
    );
    for (const { gate, authors } of gates) {
      // Until the policy has answered, nobody knows if the gate needs people.
      if (!gate?.policy || gate.resolution) continue;
      const people = await listEligibleApprovers(
        gate,
        members,
        this.#now,
        authors,
      );
      if (people.length === 0)
        this.#requeueTimes.push(this.#now.getTime() + RETRY_INTERVAL_MS);
      const key = [gate.workflowUid, gate.nodeId, gate.escalation?.at ?? ''];
      const add = (kind: string, isReminder: boolean) => {
        const scope = buildNotificationScope(kind, ...key);
        due.push({ scope, gate, people, isReminder });
      };
      add('batch-gate', false);
      const reminder = getReminderTime(gate);
      if (reminder && reminder <= this.#now) add('batch-reminder', true);
      else if (reminder) this.#requeueTimes.push(reminder.getTime());
    }
    return due.sort(
      (a, b) =>
        Number(getCurrentDeadline(a.gate)) - Number(getCurrentDeadline(b.gate)),
    );
  }

  /** A notification covers all gates that open while one of those that it covered still waits for that person. */
  async #notifyApprovers(due: Due[], isReminder: boolean): Promise<void> {
    const getCovered = ({ scope }: Due) => this.#sent.get(scope)?.people ?? [];
    const covered = new Set(
      due.flatMap(one => one.people.filter(by => getCovered(one).includes(by))),
    );
    for (const one of due) {
      const people = one.people.filter(
        person => !covered.has(person) && this.#isReady(person, one),
      );
      if (people.length > 0) await this.#send(people, one.gate, isReminder);
      people.forEach(person => covered.add(person));
      const known = one.people.filter(person => covered.has(person));
      if (known.some(person => !getCovered(one).includes(person)))
        await this.#record(one.scope, 'waiting', known);
      for (const person of people)
        await this.#record(
          this.#getPersonScope(person, isReminder),
          this.#now.toISOString(),
        );
    }
  }

  /** Waits for the person's cooldown, but not beyond half of the gate's time. */
  #isReady(person: string, { gate, isReminder }: Due): boolean {
    const last = this.#sent.get(this.#getPersonScope(person, isReminder));
    if (!last) return true;
    const cooledAt = Date.parse(last.content) + COOLDOWN_MS;
    const halfTime =
      (Date.parse(gate.openedAt) + Number(getCurrentDeadline(gate))) / 2;
    const readyAt = isReminder ? cooledAt : Math.min(cooledAt, halfTime);
    if (readyAt <= this.#now.getTime()) return true;
    this.#requeueTimes.push(readyAt);
    return false;
  }

  async #send(people: string[], gate: WorkloadGate, isReminder: boolean) {
    const { members, send } = this.#options;
    const { createdBy } = this.#batch;
    const getName = await members.loadDisplayNames([createdBy]);
    const prefix = isReminder ? 'Reminder' : `${getName(createdBy)} asks`;
    const timeLeft = formatTimeLeft(gate, this.#now);
    const options = { prefix, isReminder, timeLeft };
    await send(people, buildBatchApprovalPayload(this.#batch, options));
  }

  async #notifyCreator(targets: readonly TargetStatus[]): Promise<void> {
    const { endedSince, send } = this.#options;
    const result = buildBatchResult(this.#batch, targets);
    const scope = buildNotificationScope('batch-result', this.#batch.id);
    // Records of notifications are pruned, so an old batch would be announced again.
    const isRecent = targets.some(
      ({ run }) =>
        run && new Date(run.status.finishedAt ?? run.createdAt) > endedSince,
    );
    const isSent = this.#sent.get(scope)?.content === result?.content;
    if (!result || !isRecent || isSent) return;
    await send([this.#batch.createdBy], result.payload);
    await this.#record(scope, result.content);
  }

  async #record(scope: string, content: string, people: string[] = []) {
    const { log, clusterUid } = this.#options;
    const entry = { scope, content, people, workloadUid: '', attempt: 0 };
    await log.put(clusterUid, this.#getRef(), entry, this.#now);
    this.#sent.set(scope, entry);
  }

  #getRef() {
    const { id, launch } = this.#batch;
    return { namespace: launch.namespace, name: `${BATCH_NAME_PREFIX}${id}` };
  }

  #getPersonScope(person: string, isReminder: boolean): string {
    const parts = [this.#batch.id, person, `${isReminder}`];
    return buildNotificationScope('batch-person', ...parts);
  }
}
