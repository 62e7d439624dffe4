import {
  hasRunEnded,
  type PipelineActivityList,
  SHOWN_STATES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isOwnRun } from '../../domain/job/ownRuns';
import { computeStanding } from '../../domain/workload/standing';
import { findOwnRuns } from '../../kube/findJobOrigin';
import type { RunResult } from '../../storage/history/History';
import type { InventoryServices } from './services';
import { findWorkloadGaps } from './cacheGaps';
import { filterConnectedGaps } from './patternGaps';
import { buildArchiveQuery } from '../views/buildArchiveQuery';
import {
  type CallContext,
  type Caller,
  VIEW_PERMISSIONS,
} from '../callers/CallerResolver';
import type { WorkloadSnapshot } from '../read/WorkloadSnapshot';

type Activity = PipelineActivityList['items'][number];

export const LAST_RUNS = 5;

/** The unfinished runs and last results that the caller may read. Each key is `cluster/namespace/name`. */
export async function listPipelineActivity(
  context: CallContext<InventoryServices>,
  keys: readonly string[],
): Promise<PipelineActivityList> {
  const { audience, callers, credentials, history } = context;
  const [caller, visible] = await Promise.all([
    callers.resolve(credentials, VIEW_PERMISSIONS),
    context.namespacePermissions.getVisible(credentials),
  ]);
  audience.add(caller);
  const scopes = [...new Set(keys)].map(key => {
    const [cluster = '', namespace = '', pipeline = ''] = key.split('/');
    const place = { cluster, namespace, pipeline };
    return { ...place, own: findOwnRuns(context.clusters.get(cluster), place) };
  });
  const live = groupLiveRuns(context, caller, keys);
  const archived = await history.listLastResults(
    scopes.flatMap(
      ({ own, ...place }) =>
        buildArchiveQuery({ ...place, ...own }, caller).filter ?? [],
    ),
    LAST_RUNS,
  );
  const items = scopes.map(scope => {
    const key = toKey(scope);
    const runs = (live.get(key) ?? []).filter(run => isOwnRun(scope.own, run));
    return {
      cluster: scope.cluster,
      namespace: scope.namespace,
      name: scope.pipeline,
      active: countActiveRuns(runs),
      lastRuns: mergeLastRuns(
        runs,
        archived.filter(run => toKey(run) === key),
      ),
    };
  });
  return {
    items: items.filter(
      ({ active, lastRuns }) => active.length + lastRuns.length > 0,
    ),
    restricted:
      caller.readable.getPolicyFilter() !== undefined ||
      scopes.some(scope => !caller.readable.includes({ ...scope, name: '' })),
    incomplete: filterConnectedGaps(
      context.clusters,
      findWorkloadGaps(context.clusters, visible),
      ({ cluster, namespace, pattern }) =>
        !pattern ||
        scopes.some(
          scope => scope.cluster === cluster && scope.namespace === namespace,
        ),
    ),
  };
}

function toKey(
  scope: Pick<RunResult, 'cluster' | 'namespace' | 'pipeline'>,
): string {
  return `${scope.cluster}/${scope.namespace}/${scope.pipeline}`;
}

/** The readable workloads of each pipeline, newest first. Checks permissions once per group of the index. */
function groupLiveRuns(
  { clock, liveWorkloads }: CallContext<InventoryServices>,
  { readable }: Caller,
  keys: readonly string[],
): Map<string, WorkloadSnapshot[]> {
  const { groups, newestFirst } = liveWorkloads.list.read(clock.now());
  const readableGroups = new Set(
    [...groups].filter(
      ({ rows: [first] }) => first && readable.includes(first.source.resource),
    ),
  );
  const runs = new Map<string, WorkloadSnapshot[]>(keys.map(key => [key, []]));
  for (const { group, source } of newestFirst) {
    if (!readableGroups.has(group)) continue;
    const { cluster, namespace } = source.resource;
    const pipeline = source.spec.orchestration.workflowTemplateRef.name;
    runs.get(toKey({ cluster, namespace, pipeline }))?.push(source);
  }
  return runs;
}

function countActiveRuns(
  runs: readonly WorkloadSnapshot[],
): Activity['active'] {
  const states = runs
    .filter(({ status }) => !hasRunEnded(computeStanding(status)))
    .map(({ state, standing }) => standing ?? state);
  return SHOWN_STATES.map(state => ({
    state,
    count: states.filter(each => each === state).length,
  })).filter(({ count }) => count > 0);
}

/** The cluster wins, because the archive may lag behind a run that has just ended or started again. */
export function mergeLastRuns(
  live: readonly WorkloadSnapshot[],
  archived: readonly RunResult[],
): Activity['lastRuns'] {
  const all = live.filter(({ status }) => hasRunEnded(computeStanding(status)));
  // Runs of the same second are ordered as the archive orders them, so that the cleanup changes nothing.
  const since = all[LAST_RUNS - 1]?.beganAt ?? '';
  const ended = all
    .filter(({ beganAt }) => beganAt >= since)
    .map(run => ({ ...run, name: run.resource.name, target: run.target?.() }));
  const deleted = archived.filter(
    run => !live.some(({ uid }) => uid === run.uid),
  );
  return [...ended, ...deleted]
    .sort(
      (a, b) =>
        b.beganAt.localeCompare(a.beganAt) || b.uid.localeCompare(a.uid),
    )
    .slice(0, LAST_RUNS)
    .map(({ name, uid, state, standing, target, createdAt, beganAt }) => ({
      name,
      uid,
      state,
      standing,
      target,
      createdAt,
      beganAt,
    }));
}
