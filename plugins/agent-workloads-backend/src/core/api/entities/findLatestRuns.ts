import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptRecord } from '../../storage/history/History';
import type { EntityServices } from './services';
import { buildArchiveQuery } from '../views/buildArchiveQuery';
import type { CronRuns } from '../views/countCronRuns';
import { limitToOwnRuns } from '../views/limitToOwnRuns';
import { queryLiveWorkloads } from '../views/queryLiveWorkloads';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { countDecidableGates, type ViewContext } from '../views/workloadViews';
import type { EntityScope, Place } from './entityScope';
import { listArchivedInPlaces } from './listArchivedInPlaces';

export interface FoundRun {
  snapshot: WorkloadSnapshot;
  /** Set if it stands for the runs of a CronWorkflow. */
  cronRuns?: CronRuns;
  /** Set if it comes from the archive. */
  record?: AttemptRecord;
}

/** Waiting runs may be older than the newest ones, so each kind has its own query. */
const LIVE_QUERIES: readonly ListWorkloadsQuery[] = [
  { waitingForMe: true },
  { state: ['Suspended'] },
  { groupCronWorkflows: true },
];

/** The first `limit` runs in the scope: those that wait for the caller, then for others, then the newest. */
export async function findLatestRuns(
  { clusters, history, liveWorkloads }: EntityServices,
  { limit, ...named }: EntityScope & { limit: number },
  view: ViewContext,
): Promise<FoundRun[]> {
  const queries = named.queries.map(each => limitToOwnRuns(clusters, each));
  const places = named.places.map(each => limitToOwnRuns(clusters, each));
  const sort = '-began' as const;
  const inPlaces =
    places.length > 0 ? [{ only: createPlaceFilter(places) }] : [];
  const live = [...queries, ...inPlaces]
    .flatMap(scope =>
      LIVE_QUERIES.map(each => ({ ...scope, ...each, sort, limit })),
    )
    .flatMap(query => {
      const page = queryLiveWorkloads(liveWorkloads.list, query, view);
      return page.items.map(snapshot => ({
        snapshot,
        cronRuns: page.cronRuns?.get(snapshot.uid),
      }));
    });
  const pages = await Promise.all(
    queries
      // A run in the cluster loses its label with its Workflow, and a component's changes are often deleted.
      .filter(scope => live.length === 0 || scope.target || scope.kubernetesId)
      .map(scope =>
        history.list(
          buildArchiveQuery(
            { ...scope, sort, limit, maxTotal: 0 },
            view.caller,
          ),
        ),
      ),
  );
  const ofPlaces =
    live.length === 0
      ? await listArchivedInPlaces(history, { places, limit }, view.caller)
      : [];
  const archived = [...pages.flatMap(({ items }) => items), ...ofPlaces]
    .map(record => ({
      record,
      snapshot: liveWorkloads.getArchivedSnapshot(record),
    }))
    .filter(({ snapshot }) => !live.some(row => standsFor(row, snapshot)));
  const byUid = new Map<string, FoundRun>(
    [...archived, ...live].map(run => [run.snapshot.uid, run]),
  );
  const getRank = ({ snapshot }: FoundRun) =>
    Number(snapshot.openGates.length > 0) +
    Number(countDecidableGates(snapshot, view) > 0);
  return [...byUid.values()]
    .sort(
      (a, b) =>
        getRank(b) - getRank(a) ||
        b.snapshot.beganAt.localeCompare(a.snapshot.beganAt),
    )
    .slice(0, limit);
}

function createPlaceFilter(
  places: readonly Place[],
): (snapshot: WorkloadSnapshot) => boolean {
  const toKey = ({ cluster, namespace }: Place, pipeline = '') =>
    `${cluster}/${namespace}/${pipeline}`;
  const byKey = new Map(
    places.map(place => [toKey(place, place.pipeline), place]),
  );
  return ({ resource, spec, beganAt }) => {
    const place =
      byKey.get(toKey(resource)) ??
      byKey.get(toKey(resource, spec.orchestration.workflowTemplateRef.name));
    return place !== undefined && beganAt >= (place.beganSince ?? '');
  };
}

/** True if the row counts the ended runs of this run's CronWorkflow, which would otherwise bury it again. */
function standsFor(
  { snapshot, cronRuns }: FoundRun,
  { resource, trigger }: WorkloadSnapshot,
): boolean {
  return (
    cronRuns !== undefined &&
    (cronRuns.total > 1 || snapshot.status.finishedAt !== undefined) &&
    snapshot.resource.cluster === resource.cluster &&
    snapshot.resource.namespace === resource.namespace &&
    snapshot.trigger?.cronWorkflow === trigger?.cronWorkflow
  );
}
