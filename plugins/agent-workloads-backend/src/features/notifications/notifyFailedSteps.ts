import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { POLICY_ACTOR } from '../../core/domain/actions/actionRecords';
import { formatNames } from '../../core/domain/formatNames';
import { listFailuresAfterDecision } from '../../core/domain/run/listFailuresAfterDecision';
import { redactName } from '../../core/domain/run/masking/redactText';
import { getArchivedKind } from '../../core/domain/run/runKind';
import type { AttemptRecord } from '../../core/storage/history/records';
import {
  buildNotificationScope,
  buildWorkloadLink,
  formatNotificationTitle,
  type NotificationDraft,
} from './gateNotifications';
import type { SentNotification } from './NotificationStore';
import type { NotifierContext } from './NotifierContext';
import { sendNotification } from './sendNotification';

/** Tells somebody that a step of a team's workflow failed after a decision, such as a rollback. */
export async function notifyFailedSteps(
  context: NotifierContext,
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<void> {
  if (!getArchivedKind(run).usesConnection) return;
  const failed = listFailuresAfterDecision(run.nodes, gates);
  if (failed.length === 0) return;
  const names = formatNames(
    failed.map(({ displayName }) => redactName(displayName, { values: false })),
  );
  const draft: NotificationDraft = {
    scope: buildNotificationScope('failed', run.workloadUid, `${run.attempt}`),
    content: String(failed.length),
    payload: () => ({
      link: buildWorkloadLink(run),
      topic: 'run-result',
      severity: 'high',
      title: formatNotificationTitle('A step failed', run),
      // A step's own message can have a secret.
      description: `After the decision, ${names} failed. Open the run for details.`,
    }),
  };
  // The first failure is sent at once, and all others together at the end.
  const last = sent.find(({ scope }) => scope === draft.scope);
  if (last && (!run.ended || last.content === draft.content)) return;
  const recipients = listRecipients(run, gates, failed);
  if (recipients.length > 0)
    await sendNotification(context, run, draft, recipients, [], signal);
}

function listRecipients(
  { requester }: AttemptRecord,
  gates: readonly WorkloadGate[],
  failed: AttemptRecord['nodes'],
): string[] {
  // The run's result names the step too. But a rejected run sends none, and one at a gate can wait for days.
  if (requester)
    return gates.some(
      ({ state }) => state === 'Rejected' || state === 'Waiting',
    )
      ? [requester]
      : [];
  const deciders = gates
    .filter(gate => listFailuresAfterDecision(failed, [gate]).length > 0)
    .flatMap(({ resolution }) => resolution?.by ?? []);
  return [...new Set(deciders)].filter(by => by !== POLICY_ACTOR);
}
