import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnections } from '../../core/kube/namespaces/listNamespaces';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { Payload } from '../../core/wiring/NotificationSender';
import { buildNotificationScope, buildWorkloadLink } from './gateNotifications';
import type { NotifierContext } from './NotifierContext';
import { findScheduleOwner } from './recipients';
import { SERIES_PAGE_SIZE, type RunSeries } from './RunSeriesStore';
import { deliverNotification } from './sendNotification';
import {
  getCronSeriesKey,
  getOwnerAtStart,
  getRunSeriesKey,
  getSeriesName,
} from './seriesKeys';
import { subtractMs } from './timing';
import { toPublicText } from './toPublicText';

const MIN_INTERVAL_MS = 60 * 60_000;

/** Tells owners which series have started to fail or have recovered, at most once an hour for each. Returns true if more may be due. */
export async function notifyOwners(
  context: NotifierContext,
  signal: AbortSignal,
): Promise<boolean> {
  const { store, options } = context;
  const { series, history, clock } = options;
  // The news of other namespaces is kept: after a restart, those of a pattern are connected only a moment later.
  const namespaces = listTrackedNamespaces(store);
  if (namespaces.length === 0) return false;
  const { clusterUid } = store;
  const changed = await series.listChanged(
    clusterUid,
    namespaces,
    subtractMs(clock.now(), MIN_INTERVAL_MS),
  );
  for (const last of changed) {
    const run = last.run && (await history.get({ clusterUid, ...last.run }));
    if (!store.resolve(last.namespace, []).isListed) continue;
    const owner = run || !last.run ? findOwner(store, last, run) : undefined;
    if (owner)
      await deliverNotification(
        context,
        buildPayload(store, last, run),
        [owner],
        signal,
      );
    await series.markNotified(last, clock.now());
  }
  return changed.length === SERIES_PAGE_SIZE;
}

function listTrackedNamespaces(store: ClusterStore): string[] {
  const showingAll = listConnections(store).filter(
    ({ showAllRuns }) => showAllRuns,
  );
  const withSchedule = store.schedules.cache
    .list()
    .map(({ metadata }) => metadata);
  return [
    ...new Set(
      [...showingAll, ...withSchedule].map(({ namespace }) => namespace),
    ),
  ];
}

/** Nobody for a deleted namespace with the same name, or for the end of a failure that only the previous owner has heard of. */
function findOwner(
  store: ClusterStore,
  { namespace, series, isFailing }: RunSeries,
  run: AttemptRecord | undefined,
): string | undefined {
  const connection = getConnection(store, namespace);
  if (!connection)
    return run?.schedule ? findScheduleOwner(store, run) : undefined;
  const owner = connection.owner.toLowerCase();
  if (!connection.pattern) return owner;
  const isConcerned = run
    ? getRunSeriesKey(run, connection) === series &&
      (isFailing || getOwnerAtStart(run, connection) === owner)
    : getCronSeriesKey(getSeriesName(series), connection) === series;
  return isConcerned ? owner : undefined;
}

function buildPayload(
  store: ClusterStore,
  { clusterUid, namespace, series, isFailing, problem }: RunSeries,
  run: AttemptRecord | undefined,
): Payload {
  const name = getSeriesName(series);
  const reason =
    problem ??
    (run?.status.message
      ? toPublicText(run, run.status.message)
      : 'The run failed');
  const path = [store.name, namespace, name].map(encodeURIComponent).join('/');
  return {
    scope: buildNotificationScope('series', clusterUid, namespace, series),
    link: run
      ? buildWorkloadLink(run)
      : `/agent-workloads/cron-workflows/${path}`,
    topic: 'run-result',
    severity: isFailing ? 'high' : 'normal',
    title: `${isFailing ? 'Failing' : 'Recovered'}: ${name} in ${namespace}`,
    description: isFailing
      ? `${reason.replace(
          /\.$/,
          '',
        )}. Further failures aren't reported until a run has succeeded.`
      : 'Its last run succeeded.',
  };
}
