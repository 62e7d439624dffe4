import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateRef } from '../../core/api/gates/PendingDecision';
import {
  assertPerson,
  type CallOptions,
  VIEW_PERMISSIONS,
} from '../../core/api/callers/CallerResolver';
import { describeGateStep } from '../../core/api/views/describeGateStep';
import { getCurrentApprovers } from '../../core/domain/gate/deadlines';
import type { NotificationServices } from './services';
import type { BatchReader } from '../batches';
import {
  BATCH_NAME_PREFIX,
  buildBatchApprovalPayload,
} from './batchNotifications';
import { listEligibleApprovers } from './recipients';
import type { NotificationStore, SentNotification } from './NotificationStore';
import {
  buildGateLink,
  buildNotificationScope,
  formatNotificationTitle,
  formatTimeLeft,
  getGateNotificationScope,
} from './gateNotifications';

type Options = Pick<
  NotificationServices,
  'callers' | 'clock' | 'liveWorkloads' | 'members' | 'notifications'
> & { log: NotificationStore; batches: BatchReader };

/** People who are reminded more often stop reading. */
const REMINDER_COOLDOWN_MS = 60 * 60_000;

/** Lets the requester of a run remind those who can decide at its gate. */
export class Reminders {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async send(
    ref: GateRef,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const { liveWorkloads, callers, members, notifications, log, clock } =
      this.#options;
    const caller = await callers.resolve(credentials, VIEW_PERMISSIONS);
    const by = assertPerson(
      caller,
      'Only users can send reminders',
    ).userEntityRef;
    const workload = await liveWorkloads.readUncached(ref, caller);
    const {
      resource,
      clusterUid,
      uid: workloadUid,
      attempt,
      spec,
      status,
    } = workload;
    if (resource.requester?.toLowerCase() !== by.toLowerCase())
      throw new NotAllowedError('Only the requester can remind the approvers');
    const gate = workload.openGates.find(
      open => open.gate.nodeId === ref.nodeId,
    )?.trusted;
    if (!gate) throw new ConflictError('This gate is no longer waiting');

    const now = clock.now();
    const { batch } =
      (await this.#options.batches.findMembership(workload.stored)) ?? {};
    // In a batch, one reminder covers all gates with the same approvers.
    const scope = buildNotificationScope(
      'reminder',
      ...(batch
        ? [batch.id, ...getCurrentApprovers(gate)]
        : [gate.workflowUid, gate.nodeId]),
    );
    const subject = batch
      ? { ...resource, name: `${BATCH_NAME_PREFIX}${batch.id}` }
      : resource;
    const earlier = await log.listForWorkload(clusterUid, subject);
    if (isCoolingDown(earlier, scope, now))
      return {
        changed: false,
        message: 'You already sent a reminder in the last hour',
      };
    const entityRef = await listEligibleApprovers(
      gate,
      members,
      now,
      workload.authors,
    );
    if (entityRef.length === 0) return formatReminded(0);
    const getName = await members.loadDisplayNames([by]);
    const prefix = `Reminder from ${getName(by)}`;
    const timeLeft = formatTimeLeft(gate, now);
    const original = earlier.find(
      sent => sent.scope === getGateNotificationScope(gate),
    );
    await notifications.send({
      to: entityRef,
      ...(batch
        ? buildBatchApprovalPayload(batch, {
            prefix,
            timeLeft,
            isReminder: true,
          })
        : {
            // Replaces the original notification. If that one is still to come, it would replace the reminder instead.
            scope: original?.people.length ? original.scope : scope,
            topic: 'gate-reminder',
            severity: 'high',
            icon: 'help',
            link: buildGateLink({ ...resource, workloadUid, attempt }, gate),
            title: formatNotificationTitle(
              prefix,
              { spec, status },
              { ...gate, ...describeGateStep(workload, gate) },
            ),
            description: timeLeft,
          }),
    });
    const sent = {
      scope,
      workloadUid,
      attempt,
      content: now.toISOString(),
      people: [],
    };
    await log.put(clusterUid, subject, sent, now);
    return formatReminded(entityRef.length);
  }
}

export function isCoolingDown(
  earlier: readonly SentNotification[],
  scope: string,
  now: Date,
): boolean {
  return earlier.some(
    sent =>
      sent.scope === scope &&
      now.getTime() < Date.parse(sent.content) + REMINDER_COOLDOWN_MS,
  );
}

export function formatReminded(count: number): RequestResult {
  const people = count === 1 ? 'person' : 'people';
  return count === 0
    ? { changed: false, message: 'No approver is available to remind' }
    : { changed: true, message: `Reminder sent to ${count} ${people}` };
}
