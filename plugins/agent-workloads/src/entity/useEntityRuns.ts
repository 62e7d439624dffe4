import type { Entity } from '@backstage/catalog-model';
import type {
  AgentWorkloadsApi,
  ListWorkloadsQuery,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLiveQuery } from '../shared/hooks/useServerQuery';
import { latestRuns } from '../list/latestRuns';
import { refOf } from './entityPlace';
import { needsInventory, scopeOf } from './entityScope';

/** Content of the entity card and tab. */
export type EntityRuns = {
  runs: WorkloadSummary[];
  /** Number of all runs found. A run in two queries counts twice. */
  total: number;
};

/** The latest runs of an entity, live. Waiting ones come first. Uses the history if the clusters have no runs. */
export function useEntityRuns(entity: Entity, limit: number) {
  return useLiveQuery(['runs of', refOf(entity), limit], (api, options) =>
    findRuns(api, entity, { limit, ...options }),
  );
}

async function findRuns(
  api: AgentWorkloadsApi,
  entity: Entity,
  { limit, signal }: { limit: number; signal: AbortSignal },
): Promise<EntityRuns> {
  const [pipelines, environments] = needsInventory(entity)
    ? await Promise.all([
        api.listPipelines({ signal }).then(({ items }) => items),
        api.listEnvironments({ signal }).then(({ items }) => items),
      ])
    : [[], []];
  const scope = scopeOf(entity, { pipelines, environments });
  const ask = (change: ListWorkloadsQuery) =>
    Promise.all(
      scope.map(query =>
        api.listWorkloads({ ...query, ...change, limit }, { signal }),
      ),
    );
  // Waiting runs may be older than the newest ones, so ask for both.
  const [waiting, newest] = await Promise.all([
    ask({ state: ['Suspended'] }),
    ask({}),
  ]);
  const current = newest.some(({ items }) => items.length > 0);
  const pages = current ? newest : await ask({ archived: true });
  return {
    runs: latestRuns(
      [...waiting, ...pages].flatMap(({ items }) => items),
      limit,
    ),
    total: pages.reduce((sum, { total }) => sum + total, 0),
  };
}
