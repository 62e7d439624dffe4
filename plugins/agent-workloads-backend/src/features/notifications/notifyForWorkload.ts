import {
  LABELS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isImportedRun } from '../../core/domain/workload/externalRun';
import { getProposalError } from '../../core/domain/workload/gates/invalidProposal';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { ObjectRef } from '../../core/kube/storedObjects';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { BatchRecord } from '../batches';
import type { SentNotification } from './NotificationStore';
import { getGateNotificationScope } from './gateNotifications';
import { buildResultNotification } from './buildResultNotification';
import { findPreviousScheduledRun } from './findPreviousScheduledRun';
import type { NotifierContext } from './NotifierContext';
import { RETRY_INTERVAL_MS } from './timing';
import { isLongFinished, listAttemptsToNotify } from './listAttemptsToNotify';
import { sendNotification, recordSent } from './sendNotification';
import { getVerifiedGates, workloadExists } from './readAttempt';
import {
  notifyApprovers,
  notifyIndividuals,
  notifyPausedActions,
} from './notifyForGates';
import { notifyBlockedStep } from './notifyBlockedStep';
import { getRequesterOrOwner } from './recipients';
import { notifyFailedSteps } from './notifyFailedSteps';
import { notifyBypasses } from './notifyBypasses';
import { sendStepNotifications } from './sendStepNotifications';
import { trackBlockedRun } from './trackBlockedRun';
import { trackRunEnd } from './trackRunEnd';

/** Sends the notifications that are due for a workload. Returns the times at which to reconcile again. */
export async function notifyForWorkload(
  context: NotifierContext,
  ref: ObjectRef,
  signal: AbortSignal,
): Promise<number[]> {
  const { batches, log, history, clock } = context.options;
  const { clusterUid, workloads } = context.store;
  const workload = workloads.get(ref);
  if (workload) await trackOldEnd(context, workload);
  if (workload && isImportedRun(workload)) return [];
  const member = workload && (await batches.findMembership(workload));
  const sent = await log.listForWorkload(clusterUid, ref);
  const times: number[] = [];
  for (const attempt of listAttemptsToNotify(workload, sent, clock.now())) {
    const key = { clusterUid, ...attempt };
    const run = await history.get(key);
    // The lost database knew what was sent about a rebuilt attempt.
    if (run && !run.isRebuilt) {
      const batch = workloadExists(context, run) ? member?.batch : undefined;
      times.push(
        ...(await notifyForAttempt(context, run, batch, sent, signal)),
      );
    }
    // Without this, a gate that is no longer in the archive, or no longer verifies, would stay open forever.
    const isOver = workload
      ? isLongFinished(workload, clock.now())
      : context.store.resolve(ref.namespace, ['workloads']).isListed;
    if (isOver && (run?.ended ?? true) && times.length === 0)
      await log.close(key, ref);
  }
  return times;
}

/** An imported run causes no notifications, and neither does an end from before a long outage. Their job still has that result. */
async function trackOldEnd(
  context: NotifierContext,
  workload: AgentWorkload,
): Promise<void> {
  const { store, options } = context;
  const { namespace, uid: workloadUid, labels } = workload.metadata;
  const isTracked =
    getConnection(store, namespace)?.showAllRuns || labels?.[LABELS.schedule];
  const isImported = isImportedRun(workload);
  const isOld = isImported || isLongFinished(workload, options.clock.now());
  if (!isTracked || !isOld) return;
  const run = await options.history.get({
    clusterUid: store.clusterUid,
    workloadUid,
    attempt: workload.status?.attempt ?? 1,
  });
  if (run) await trackRunEnd(context, run, { isImported });
}

/** Returns the times at which to reconcile again. */
async function notifyForAttempt(
  context: NotifierContext,
  run: AttemptRecord,
  batch: BatchRecord | undefined,
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<number[]> {
  const times = await trackBlockedRun(context, run, sent);
  const gates = getVerifiedGates(context, run);
  for (const gate of gates) {
    const last = sent.find(
      ({ scope }) => scope === getGateNotificationScope(gate, run),
    );
    // The archive only learns a little later that a workload was force-deleted.
    if (gate.state === 'Waiting' && !workloadExists(context, run)) {
      // In a disconnected namespace, it never does. Connecting it again reports its workloads as changed.
      if (context.store.resolve(run.namespace, []).kind !== 'unmanaged')
        times.push(context.options.clock.now().getTime() + RETRY_INTERVAL_MS);
    } else if (gate.state === 'Waiting')
      times.push(
        ...(await notifyApprovers(context, run, gate, { batch, last }, signal)),
      );
    // No follow-up is needed: the UI marks the approval notification as read.
    else if (last && last.people.length > 0)
      await recordSent(context, run, { ...last, content: 'over', people: [] });
  }
  await notifyIndividuals(context, run, sent, signal);
  await notifyFailedSteps(context, run, gates, sent, signal);
  await notifyBypasses(context, run, gates, sent, signal);
  const { history, execution } = context.options;
  const approved = gates.filter(({ state }) => state === 'Approved');
  // Early actions have run, however the gate ended.
  const ended =
    gates.find(
      ({ state, proposalDigest }) => state !== 'Waiting' && proposalDigest,
    ) ?? approved[0];
  const gateActions =
    (ended && (await execution.actionStore.listByRun(ended.workflowUid))) ?? [];
  if (!run.ended)
    await notifyPausedActions(
      context,
      run,
      approved,
      gateActions,
      sent,
      signal,
    );
  const result = buildResultNotification(
    { ...run, gateActions },
    gates,
    await findPreviousScheduledRun(run, history, context.store),
  );
  const last = sent.find(({ scope }) => scope === result?.scope);
  const recipient = getProposalError(run.status)
    ? getRequesterOrOwner(context.store, run)
    : run.requester;
  await trackRunEnd(context, run, {
    reportedTo: result && recipient?.toLowerCase(),
  });
  // The creator of a batch gets one notification for all its results.
  if (recipient && recipient !== batch?.createdBy)
    if (result && last?.content !== result.content)
      await sendNotification(context, run, result, [recipient], [], signal);
  times.push(
    ...(await sendStepNotifications(context, run, gates, sent, signal)),
  );
  await notifyBlockedStep(context, run, batch, sent, signal);
  return times;
}
