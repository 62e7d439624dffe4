import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import type { StepReport } from '../../core/domain/contract/result';
import type { AttemptRecord } from '../../core/storage/history/records';
import { toArchivedRun } from '../../core/storage/runFiles/storedRun';
import type { SentNotification } from './NotificationStore';
import { buildNotificationScope } from './gateNotifications';
import {
  listNotifiableResults,
  buildStepNotification,
  findStepsAfterApproval,
} from './buildStepNotification';
import type { NotifierContext } from './NotifierContext';
import { MAX_EVENT_AGE_MS, RETRY_INTERVAL_MS, subtractMs } from './timing';
import { sendNotification, recordSent } from './sendNotification';
import { openRunFiles } from './readAttempt';

/** Sends the notifications in the result files of an ended run, and reads those files only once. Returns when to retry. */
export async function sendStepNotifications(
  context: NotifierContext,
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  sent: readonly SentNotification[],
  signal: AbortSignal,
): Promise<number[]> {
  const { clock, logger } = context.options;
  const { workflow, finishedAt = '' } = run;
  const recipient = (run.owner ?? run.requester)?.toLowerCase();
  if (!workflow || !recipient) return [];
  const scope = buildNotificationScope('results', workflow.uid);
  const state = sent.find(entry => entry.scope === scope)?.content;
  if (state === 'read') return [];
  // An entry with people stays open, so the run is not forgotten if its workload is deleted or runs again.
  const pending = { scope, content: 'pending', people: [recipient] };
  if (!run.ended) {
    if (!state && findStepsAfterApproval(run, gates).size > 0)
      await recordSent(context, run, pending);
    return [];
  }
  const now = clock.now();
  const isRecent =
    Date.parse(finishedAt) > subtractMs(now, MAX_EVENT_AGE_MS).getTime();
  const artifacts = isRecent ? listNotifiableResults(run, gates) : [];
  if (!state && artifacts.length === 0) return [];
  if (!state) await recordSent(context, run, pending);
  const stored = { ...toArchivedRun(run, workflow.uid), artifacts };
  let reports: StepReport[];
  try {
    reports = await openRunFiles(context, run, stored, signal).readResults();
  } catch (error) {
    logger.warn(
      `Failed to read the results of the workload ${
        run.name
      } for notifications, will retry: ${stringifyError(error)}`,
      { cluster: run.cluster, namespace: run.namespace },
    );
    return [now.getTime() + RETRY_INTERVAL_MS];
  }
  for (const draft of reports.flatMap(
    report => buildStepNotification(run, report) ?? [],
  ))
    if (sent.every(entry => entry.scope !== draft.scope))
      await sendNotification(context, run, draft, [recipient], [], signal);
  await recordSent(context, run, { scope, content: 'read', people: [] });
  return [];
}
