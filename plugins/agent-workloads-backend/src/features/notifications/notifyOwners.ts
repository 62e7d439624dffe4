import {
  computeDigest,
  computeStanding,
  isExternalRun,
  type AttemptRecord,
  type Connection,
} from '../../core';
import {
  buildNotificationScope,
  buildWorkloadLink,
  TOPICS,
  type NotificationDraft,
} from './gateNotifications';
import type { NotifierContext } from './NotifierContext';
import { SERIES_PAGE_SIZE, type RunSeries } from './RunSeriesStore';
import { sendNotification } from './sendNotification';
import { subtractMs } from './timing';
import { toPublicText } from './toPublicText';

const MIN_INTERVAL_MS = 60 * 60_000;
const DIGEST_LENGTH = 12;

/** Notes how a run has ended. Returns true if its namespace's owner may have to hear of it. */
export async function trackRunSeries(
  { store, options }: NotifierContext,
  run: AttemptRecord,
): Promise<boolean> {
  const { clusterUid, workloadUid, attempt, namespace, finishedAt } = run;
  const connection = store.connections.get(namespace);
  if (!run.ended || !finishedAt || !connection?.showAllRuns) return false;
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
  await options.series.put({
    clusterUid,
    workloadUid,
    attempt,
    namespace,
    series: getSeries(run, connection),
    finishedAt,
    isFailing,
  });
  return true;
}

function getSeries(run: AttemptRecord, connection: Connection): string {
  const { trigger, pipeline } = run;
  const series = trigger?.cronWorkflow
    ? `CronWorkflow/${trigger.cronWorkflow}`
    : `${pipeline.kind}/${pipeline.name}`;
  if (!connection.pattern) return series;
  // A new owner, or the team that reuses a deleted namespace's name, hasn't heard that this series fails.
  const digest = computeDigest([
    connection.namespaceUid ?? '',
    getOwnerAtStart(run, connection),
  ]);
  return `${series}/${digest.slice(-DIGEST_LENGTH)}`;
}

/** A workload from kubectl or GitOps can name any owner, so it counts as today's. */
function getOwnerAtStart(run: AttemptRecord, { owner }: Connection): string {
  const isFromBackend = isExternalRun(run) || run.requester !== undefined;
  return ((isFromBackend && run.spec.owner) || owner).toLowerCase();
}

/** False for a run of a deleted namespace with the same name, and for the end of a failure that only the previous owner has heard of. */
function concernsOwner(
  last: RunSeries,
  run: AttemptRecord,
  connection: Connection,
): boolean {
  if (!connection.pattern) return true;
  return (
    getSeries(run, connection) === last.series &&
    (last.isFailing ||
      getOwnerAtStart(run, connection) === connection.owner.toLowerCase())
  );
}

/** Tells owners which series have started to fail or have recovered, at most once an hour for each. Returns true if more may be due. */
export async function notifyOwners(
  context: NotifierContext,
  signal: AbortSignal,
): Promise<boolean> {
  const { store, options } = context;
  const { series, history, clock } = options;
  // The news of other namespaces is kept: after a restart, those of a pattern are connected only a moment later.
  const namespaces = [...store.connections.values()]
    .filter(({ showAllRuns }) => showAllRuns)
    .map(({ namespace }) => namespace);
  const changed = await series.listChanged(
    store.clusterUid,
    namespaces,
    subtractMs(clock.now(), MIN_INTERVAL_MS),
  );
  for (const last of changed) {
    const run = await history.get(last);
    const connection = store.connections.get(last.namespace);
    if (!connection) continue;
    if (run && concernsOwner(last, run, connection))
      await sendNotification(
        context,
        run,
        draftChange(last, run),
        [connection.owner.toLowerCase()],
        [],
        signal,
      );
    await series.markNotified(last, clock.now());
  }
  return changed.length === SERIES_PAGE_SIZE;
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
