import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateActions } from '../../core/domain/actions/actionRecords';
import { listAttemptAuthors } from '../../core/domain/gate/authors';
import { isOverdue } from '../../core/domain/gate/deadlines';
import { buildDossier, type Dossier } from '../../core/domain/gate/dossier';
import type { AttemptRecord } from '../../core/storage/history/records';
import { toArchivedRun } from '../../core/storage/runFiles/storedRun';
import { buildContinueNotification } from './buildContinueNotification';
import type { BatchRecord } from '../batches';
import {
  listContinueRecipients,
  listEligibleApprovers,
  canApproverDecide,
} from './recipients';
import type { SentNotification } from './NotificationStore';
import {
  buildApproverNotification,
  buildAssigneeNotification,
  buildOutdatedNotifications,
  buildNoApproverNotification,
  getReminderTime,
} from './gateNotifications';
import type { NotifierContext } from './NotifierContext';
import { MAX_EVENT_AGE_MS, RETRY_INTERVAL_MS, subtractMs } from './timing';
import { sendNotification } from './sendNotification';
import {
  getVerifiedGates,
  workloadExists,
  openRunFiles,
  readPreviousAttempts,
} from './readAttempt';

export async function notifyApprovers(
  context: NotifierContext,
  run: AttemptRecord,
  gate: WorkloadGate,
  { batch, last }: { batch?: BatchRecord; last?: SentNotification },
  signal: AbortSignal,
): Promise<number[]> {
  const { clock } = context.options;
  const now = clock.now();
  // At a deadline, the workload's reconciler acts first, and its update triggers another reconcile here.
  if (isOverdue(gate, now)) return [];
  const buildDraft = buildApproverNotification(run, gate, {
    content: last?.content,
    now,
  });
  if (buildDraft) {
    const people = await listEligibleApprovers(
      gate,
      context.options.members,
      now,
      [
        ...listAttemptAuthors(context.store.workloads.get(run)),
        ...(run.authors ?? []),
      ],
    );
    if (people.length === 0) {
      const unmet = buildNoApproverNotification(run, gate, now);
      const { requester } = run;
      if (requester && last?.content !== unmet.content)
        await sendNotification(
          context,
          run,
          unmet,
          [requester],
          [requester],
          signal,
        );
      return [now.getTime() + RETRY_INTERVAL_MS];
    }
    if (batch) return [];
    const dossier = await loadDossier(context, run, gate, signal);
    await sendNotification(
      context,
      run,
      buildDraft(dossier, await readPreviousAttempts(context, run)),
      people,
      people,
      signal,
    );
  }
  const reminder = getReminderTime(gate);
  return reminder && reminder > now ? [reminder.getTime()] : [];
}

/**
 * Notifies assignees, and approvers who must approve again. Reads the live workload, because neither affects the run,
 * so the archive may not have it yet.
 */
export async function notifyIndividuals(
  context: NotifierContext,
  run: AttemptRecord,
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<void> {
  const { clock } = context.options;
  const now = clock.now();
  const { status } = context.store.workloads.get(run) ?? {};
  if (
    !status ||
    !workloadExists(context, run) ||
    status.attempt !== run.attempt
  )
    return;
  const current = { ...run, status };
  for (const gate of getVerifiedGates(context, current)) {
    const drafts = [
      buildAssigneeNotification(current, gate, now),
      ...buildOutdatedNotifications(current, gate, now),
    ];
    for (const draft of drafts)
      if (
        draft &&
        Date.parse(draft.at) > subtractMs(now, MAX_EVENT_AGE_MS).getTime() &&
        canApproverDecide(gate, draft.person, now) &&
        sent.every(({ content }) => content !== draft.content)
      )
        await sendNotification(
          context,
          current,
          draft,
          [draft.person],
          [],
          signal,
        );
  }
}

export async function notifyPausedActions(
  context: NotifierContext,
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  gateActions: readonly GateActions[],
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<void> {
  for (const gate of gates) {
    const { items = [] } =
      gateActions.find(actions => actions.nodeId === gate.nodeId) ?? {};
    const draft = buildContinueNotification(run, gate, items);
    const last = sent.find(({ scope }) => scope === draft?.scope);
    if (!draft || last?.content === draft.content) continue;
    const people = await listContinueRecipients(gate, context.options.members);
    const all = [...people, ...(run.requester ? [run.requester] : [])];
    if (all.length > 0)
      await sendNotification(context, run, draft, all, [], signal);
  }
}

/** Falls back to a dossier without the proposal, because the notification is still useful. */
async function loadDossier(
  context: NotifierContext,
  run: AttemptRecord,
  gate: WorkloadGate,
  signal: AbortSignal,
): Promise<Dossier> {
  const stored = toArchivedRun(run, gate.workflowUid);
  const files = openRunFiles(context, run, stored, signal);
  return files.loadDossier(gate).catch(() => buildDossier(gate, undefined));
}
