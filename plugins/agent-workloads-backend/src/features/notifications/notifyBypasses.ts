import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveVotes } from '../../core/domain/gate/evaluateGate';
import { isBypassOfAttempt } from '../../core/domain/gate/isBypassOfAttempt';
import type { AttemptRecord } from '../../core/storage/history/records';
import {
  buildGateLink,
  buildNotificationScope,
  formatNotificationTitle,
  type NotificationDraft,
} from './gateNotifications';
import type { SentNotification } from './NotificationStore';
import type { NotifierContext } from './NotifierContext';
import { sendNotification } from './sendNotification';
import { listAllApprovers } from './recipients';
import { MAX_EVENT_AGE_MS, subtractMs } from './timing';
import { toPublicReason } from './toPublicText';

/** Tells a gate's approvers that a run went around it. Whoever rejected it would otherwise believe that nothing ran. */
export async function notifyBypasses(
  context: NotifierContext,
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<void> {
  const { clock, members } = context.options;
  const send = async (
    draft: NotificationDraft,
    list: () => Promise<string[]>,
  ) => {
    if (sent.some(({ scope }) => scope === draft.scope)) return;
    const recipients = await list();
    if (recipients.length > 0)
      await sendNotification(context, run, draft, recipients, [], signal);
  };
  const recent = subtractMs(clock.now(), MAX_EVENT_AGE_MS);
  for (const gate of gates.filter(each => isBypassOfAttempt(each, run))) {
    const { veto } = getEffectiveVotes(gate);
    if (veto)
      await send(draftOvertaken(run, gate, veto.id), async () => [veto.by]);
    if (new Date(gate.resolvedAt ?? 0) > recent)
      await send(draftBypassed(run, gate), async () =>
        (await listAllApprovers(gate, members)).filter(ref => ref !== veto?.by),
      );
  }
}

function draftBypassed(
  run: AttemptRecord,
  gate: WorkloadGate,
): NotificationDraft {
  const reason = (gate.reason ?? gate.state).replace(/\.$/, '');
  return {
    scope: buildNotificationScope(
      'bypassed',
      run.workloadUid,
      `${run.attempt}`,
      gate.nodeId,
    ),
    content: 'bypassed',
    payload: () => ({
      link: buildGateLink(run, gate),
      topic: 'gate-result',
      severity: 'high',
      title: formatNotificationTitle('Gate bypassed', run, gate),
      description: `${toPublicReason(run, reason)}. Check which steps have run.`,
    }),
  };
}

function draftOvertaken(
  run: AttemptRecord,
  gate: WorkloadGate,
  decisionId: string,
): NotificationDraft {
  return {
    scope: buildNotificationScope('overtaken', run.workloadUid, decisionId),
    content: decisionId,
    payload: () => ({
      link: buildGateLink(run, gate),
      topic: 'gate-result',
      severity: 'high',
      title: formatNotificationTitle('Rejection had no effect', run, gate),
      description:
        'The gate ended in Argo before your rejection took effect. Check which steps have run.',
    }),
  };
}
