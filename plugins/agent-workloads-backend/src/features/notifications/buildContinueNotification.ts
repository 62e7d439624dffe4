import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findCurrentAction,
  type ActionRecord,
} from '../../core/domain/actions/actionRecords';
import { computeDigest } from '../../core/domain/digest';
import type { AttemptRecord } from '../../core/storage/history/records';
import {
  buildGateLink,
  buildNotificationScope,
  formatNotificationTitle,
  type NotificationDraft,
} from './gateNotifications';

/**
 * Reports that approved actions wait for an approver. The reason can contain agent output, so only the gate's page
 * shows it.
 */
export function buildContinueNotification(
  run: AttemptRecord,
  gate: WorkloadGate,
  items: readonly ActionRecord[],
): NotificationDraft | undefined {
  const item = findCurrentAction(items);
  if (item?.state !== 'waiting') return undefined;
  const count = items.filter(({ state }) => state === 'waiting').length;
  return {
    scope: buildNotificationScope('continue', gate.workflowUid, gate.nodeId),
    content: computeDigest([item.index, item.by, item.claim ?? '']).slice(-16),
    payload: () => ({
      link: buildGateLink(run, gate),
      topic: 'gate-waiting',
      severity: 'high',
      title: formatNotificationTitle('Approved, but paused', run, gate),
      description: `${
        count === 1 ? '1 action is' : `${count} actions are`
      } waiting for an approver to select Continue. Open the gate to see why.`,
    }),
  };
}
