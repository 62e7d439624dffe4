import type { Entity } from '@backstage/catalog-model';
import type {
  AgentWorkloadsApi,
  ListWorkloadsQuery,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLiveQuery } from '../shared/hooks/useServerQuery';
import { isFolded } from '../list/CronRuns';
import { selectLatestRuns } from '../list/selectLatestRuns';
import { toEntityRef } from './entityAnnotations';
import { needsInventory, getScopeQueries } from './entityScope';

/** Content of the entity card and tab. */
export type EntityRuns = {
  runs: WorkloadSummary[];
  /** Number of all runs found. A run in two queries counts twice. */
  total: number;
};

/** The latest runs of an entity, live. Waiting ones come first. Uses the history for a component's changes and labeled runs, and if the clusters have no runs. */
export function useEntityRuns(entity: Entity, limit: number) {
  return useLiveQuery(['runs of', toEntityRef(entity), limit], (api, options) =>
    findRuns(api, entity, { limit, ...options }),
  );
}

/** The pull requests of an entity. No signal announces their changes. */
export function usePullRequests(ref: string) {
  return useLiveQuery(
    ['pull requests', ref],
    (api, options) => api.listPullRequests(ref, options),
    { isAffectedBy: () => false },
  );
}

/** True if the row counts the ended runs of this run's CronWorkflow, which would otherwise bury it again. */
function standsFor(row: WorkloadSummary, run: WorkloadSummary): boolean {
  return (
    row.cronRuns !== undefined &&
    (isFolded(row) || row.finishedAt !== undefined) &&
    row.cluster === run.cluster &&
    row.namespace === run.namespace &&
    row.external?.cronWorkflow === run.external?.cronWorkflow
  );
}

async function findRuns(
  api: AgentWorkloadsApi,
  entity: Entity,
  { limit, signal }: { limit: number; signal: AbortSignal },
): Promise<EntityRuns> {
  const [pipelines, environments] = needsInventory(entity)
    ? await Promise.all([
        // The pipelines of connected namespaces have no system or dependents.
        api
          .listPipelines({ signal, query: { connected: false } })
          .then(({ items }) => items),
        api.listEnvironments({ signal }).then(({ items }) => items),
      ])
    : [[], []];
  const scope = getScopeQueries(entity, { pipelines, environments });
  const listRuns = (change: ListWorkloadsQuery, queries = scope) =>
    Promise.all(
      queries.map(query =>
        api.listWorkloads(
          { ...query, ...change, limit, withParameters: true },
          { signal },
        ),
      ),
    );
  // Waiting runs may be older than the newest ones, so ask for both.
  const [waiting, newest] = await Promise.all([
    listRuns({ state: ['Suspended'] }),
    listRuns({ groupCronWorkflows: true }),
  ]);
  const hasLiveRuns = newest.some(({ items }) => items.length > 0);
  const archived = await listRuns(
    { archived: true },
    hasLiveRuns
      ? scope.filter(query => query.target ?? query.kubernetesId)
      : scope,
  );
  const live = [...waiting, ...newest].flatMap(({ items }) => items);
  // The history also has the finished attempts of live workloads.
  const past = archived
    .flatMap(({ items }) => items)
    .filter(run => !live.some(({ uid }) => uid === run.uid))
    .filter(run => !live.some(row => standsFor(row, run)));
  return {
    runs: selectLatestRuns([...live, ...past], limit),
    total: [...newest, ...archived].reduce((sum, { total }) => sum + total, 0),
  };
}
