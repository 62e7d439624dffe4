import { NotAllowedError } from '@backstage/errors';
import type { RequestResult } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type CallContext,
  assertPerson,
} from '../../core/api/callers/CallerResolver';
import {
  getCurrentApprovers,
  getCurrentDeadline,
} from '../../core/domain/gate/deadlines';
import type { NotificationServices } from './services';
import { readVisibleBatch, type BatchReader } from '../batches';
import {
  BATCH_NAME_PREFIX,
  buildBatchApprovalPayload,
} from './batchNotifications';
import { buildNotificationScope, formatTimeLeft } from './gateNotifications';
import type { NotificationStore } from './NotificationStore';
import { listEligibleApprovers } from './recipients';
import { formatReminded, isCoolingDown } from './Reminders';

/** Sends one reminder to everybody who can decide at a gate of the batch, with their closest deadline. */
export async function remindBatchApprovers(
  context: CallContext<NotificationServices> & {
    batches: BatchReader;
    log: NotificationStore;
  },
  id: string,
): Promise<RequestResult> {
  const { batches: reader, log, members, notifications, clock } = context;
  const { batch, caller, targets } = await readVisibleBatch(
    { ...context, reader },
    id,
  );
  const by = assertPerson(
    caller,
    'Only users can send reminders',
  ).userEntityRef;
  const permitted = targets.filter(({ may }) => may.remind);
  if (permitted.length === 0)
    throw new NotAllowedError(
      'Only the requester, or somebody who may repeat these runs, can remind the approvers',
    );
  const runs = permitted.flatMap(({ run }) =>
    run?.openGates.length ? run : [],
  );
  const clusterUid = runs[0]?.clusterUid;
  if (!clusterUid)
    return { changed: false, message: 'Nothing is waiting for approval' };

  const now = clock.now();
  const subject = {
    namespace: batch.launch.namespace,
    name: `${BATCH_NAME_PREFIX}${id}`,
  };
  const earlier = await log.listForWorkload(clusterUid, subject);
  const due = runs
    .flatMap(({ openGates }) =>
      openGates.flatMap(({ trusted }) => trusted ?? []),
    )
    .sort(
      (a, b) => Number(getCurrentDeadline(a)) - Number(getCurrentDeadline(b)),
    )
    // The button at a single gate has the same scope.
    .map(gate => ({
      gate,
      scope: buildNotificationScope(
        'reminder',
        id,
        ...getCurrentApprovers(gate),
      ),
    }))
    .filter(({ scope }) => !isCoolingDown(earlier, scope, now));
  if (due.length === 0)
    return {
      changed: false,
      message: 'The approvers were already reminded in the last hour',
    };

  const prefix = `Reminder from ${(await members.loadDisplayNames([by]))(by)}`;
  const authors = [...new Set(runs.flatMap(run => run.authors ?? []))];
  const reminded = new Set<string>();
  for (const { gate, scope } of due) {
    const people = await listEligibleApprovers(gate, members, now, authors);
    const entityRef = people.filter(person => !reminded.has(person));
    if (entityRef.length > 0)
      await notifications.send({
        to: entityRef,
        ...buildBatchApprovalPayload(batch, {
          prefix,
          timeLeft: formatTimeLeft(gate, now),
          isReminder: true,
        }),
      });
    entityRef.forEach(person => reminded.add(person));
    const sent = {
      scope,
      workloadUid: '',
      attempt: 0,
      content: now.toISOString(),
      people: [],
    };
    if (people.length > 0) await log.put(clusterUid, subject, sent, now);
  }
  return formatReminded(reminded.size);
}
