import { computeStanding, type AttemptRecord } from '../../core';
import {
  buildNotificationScope,
  buildWorkloadLink,
  TOPICS,
  type NotificationDraft,
} from './gateNotifications';
import type { NotifierContext } from './NotifierContext';
import type { RunSeries } from './RunSeriesStore';
import { sendNotification } from './sendNotification';
import { subtractMs } from './timing';
import { toPublicText } from './toPublicText';

const MIN_INTERVAL_MS = 60 * 60_000;

/** Notes how a run has ended. Returns true if its namespace's owner may have to hear of it. */
export async function trackRunSeries(
  { store, options }: NotifierContext,
  run: AttemptRecord,
): Promise<boolean> {
  const {
    clusterUid,
    workloadUid,
    attempt,
    namespace,
    finishedAt,
    trigger,
    pipeline,
  } = run;
  if (
    !run.ended ||
    !finishedAt ||
    !store.connections.get(namespace)?.showAllRuns
  )
    return false;
  const { state, standing } = computeStanding({
    ...run.status,
    phase: run.phase,
  });
  const isFailing =
    run.status.conditions?.some(({ reason }) => reason === 'RunFailed') ===
      true && !standing;
  // A run that was stopped, rejected or deleted says nothing about its series.
  if (!isFailing && state !== 'Completed') return false;
  // A requester hears of their own failure, but their success is a recovery too.
  if (isFailing && run.requester) return false;
  const series = trigger?.cronWorkflow
    ? `CronWorkflow/${trigger.cronWorkflow}`
    : `${pipeline.kind}/${pipeline.name}`;
  await options.series.put({
    clusterUid,
    workloadUid,
    attempt,
    namespace,
    series,
    finishedAt,
    isFailing,
  });
  return true;
}

/** Tells owners which series have started to fail or have recovered, at most once an hour for each. */
export async function notifyOwners(
  context: NotifierContext,
  signal: AbortSignal,
): Promise<void> {
  const { store, options } = context;
  const { series, history, clock } = options;
  for (const last of await series.listChanged(
    store.clusterUid,
    subtractMs(clock.now(), MIN_INTERVAL_MS),
  )) {
    const { owner, showAllRuns } = store.connections.get(last.namespace) ?? {};
    const run = await history.get(last);
    if (run && owner && showAllRuns)
      await sendNotification(
        context,
        run,
        draftChange(last, run),
        [owner.toLowerCase()],
        [],
        signal,
      );
    await series.markNotified(last, clock.now());
  }
}

function draftChange(
  { series, isFailing }: RunSeries,
  run: AttemptRecord,
): NotificationDraft {
  const name = run.trigger?.cronWorkflow ?? run.pipeline.name;
  const reason = toPublicText(
    run,
    run.status.message ?? 'The run failed',
  ).replace(/\.$/, '');
  return {
    scope: buildNotificationScope(
      'series',
      run.clusterUid,
      run.namespace,
      series,
    ),
    content: isFailing ? 'failing' : 'recovered',
    payload: () => ({
      link: buildWorkloadLink(run),
      topic: TOPICS.runResult,
      severity: isFailing ? 'high' : 'normal',
      title: `${isFailing ? 'Failing' : 'Recovered'}: ${name} in ${
        run.namespace
      }`,
      description: isFailing
        ? `${reason}. Further failures aren't reported until a run has succeeded.`
        : 'Its last run succeeded.',
    }),
  };
}
