import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveVotes, type AttemptRecord } from '../../core';
import {
  buildGateLink,
  buildNotificationScope,
  formatNotificationTitle,
  TOPICS,
  type NotificationDraft,
} from './gateNotifications';
import type { SentNotification } from './NotificationStore';
import type { NotifierContext } from './NotifierContext';
import { sendNotification } from './sendNotification';

/** Tells whoever rejected a gate that it was bypassed all the same. They would otherwise believe that nothing ran. */
export async function notifyOvertakenRejections(
  context: NotifierContext,
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<void> {
  for (const gate of gates) {
    const veto = gate.state === 'Bypassed' && getEffectiveVotes(gate).veto;
    if (!veto) continue;
    const draft: NotificationDraft = {
      scope: buildNotificationScope('overtaken', run.workloadUid, veto.id),
      content: veto.id,
      payload: () => ({
        link: buildGateLink(run, gate),
        topic: TOPICS.gateResult,
        severity: 'high',
        title: formatNotificationTitle('Rejection had no effect', run, gate),
        description:
          'The gate ended in Argo before your rejection took effect. Check which steps have run.',
      }),
    };
    if (sent.every(({ scope }) => scope !== draft.scope))
      await sendNotification(context, run, draft, [veto.by], [], signal);
  }
}
