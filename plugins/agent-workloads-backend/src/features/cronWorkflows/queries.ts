import {
  agentWorkloadReadPermission,
  toSearchText,
  type CronWorkflowPage,
  type CronWorkflowView,
  type ListCronWorkflowsQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import { CONTENT_PERMISSIONS } from '../../core/api/masking/disclosure';
import {
  toResourceRef,
  type WorkloadRef,
} from '../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { paginateRows } from '../../core/api/workloads/paginateRows';
import { isCronEnabled } from '../../core/domain/argo/cronWorkflow';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import type { CallContext } from '../../core/wiring/createCoreServices';
import { indexLiveResults, loadLastRuns, type LiveResults } from './cronRuns';
import {
  getValueAccess,
  showArgoError,
  showCronParameters,
} from './cronValues';
import { findCronGaps, type CronViewer } from './findCronGaps';
import { toLiveCron, type LiveCron } from './LiveCron';
import { toCronView } from './toCronView';

const NEXT_RUNS_COUNT = 5;
/** The list's order. */
const RANKS = { problem: 0, failed: 1, other: 2 };

interface Viewer extends CronViewer {
  values: AllowedWorkloads;
  results: LiveResults;
}

export async function listCronWorkflows(
  context: CallContext,
  query: ListCronWorkflowsQuery,
): Promise<CronWorkflowPage> {
  const viewer = await resolveViewer(context);
  const now = context.clock.now();
  const rows = [...context.clusters.values()]
    .filter(({ name }) => (query.cluster ?? name) === name)
    .flatMap(store =>
      store.cronWorkflows
        .list(query.namespace)
        .flatMap(cron => toLiveCron(store, cron, now) ?? []),
    )
    .filter(
      live => matches(live, query) && viewer.readable.includes(live.resource),
    )
    .map(live => {
      const rank = getRank(live, viewer.results);
      const key = `${rank}${live.resource.name}`;
      return { live, rank, key, id: toResourceRef(live.resource) };
    });
  const page = paginateRows(rows, { ...query, sort: 'name' });
  const crons = page.items.map(({ live }) => live);
  const describe = await prepareViews(context, viewer, crons, 1);
  const incomplete = findCronGaps(context.clusters, query, viewer);
  return {
    ...page,
    items: await Promise.all(crons.map(describe)),
    problemCount: rows.filter(({ rank }) => rank === RANKS.problem).length,
    ...(incomplete.length > 0 && { incomplete }),
  };
}

export async function getCronWorkflow(
  context: CallContext,
  ref: WorkloadRef,
): Promise<CronWorkflowView> {
  const store = getClusterOrThrow(context.clusters, ref.cluster);
  const viewer = await resolveViewer(context);
  const cron = store.cronWorkflows.get(ref);
  const live = cron && toLiveCron(store, cron, context.clock.now());
  if (!live || !viewer.readable.includes(live.resource)) {
    const [gap] = findCronGaps(context.clusters, ref, viewer);
    throw gap
      ? new ServiceUnavailableError(
          `Can't read the CronWorkflows of the namespace ${ref.namespace}: ${gap.message}`,
        )
      : new NotFoundError(`CronWorkflow ${toResourceRef(ref)} was not found`);
  }
  const [describe, access] = await Promise.all([
    prepareViews(context, viewer, [live], NEXT_RUNS_COUNT),
    getValueAccess(context, viewer.values, live),
  ]);
  return { ...(await describe(live)), ...showCronParameters(live, access) };
}

async function resolveViewer(context: CallContext): Promise<Viewer> {
  const { credentials, permissions, namespacePermissions } = context;
  const [{ readable, values }, visible] = await Promise.all([
    permissions.authorize(credentials, {
      readable: agentWorkloadReadPermission,
      values: CONTENT_PERMISSIONS.values,
    }),
    namespacePermissions.getVisible(credentials),
  ]);
  const results = indexLiveResults(context, readable);
  return { readable, values, visible, results };
}

function matches(
  { resource, pipeline }: LiveCron,
  query: ListCronWorkflowsQuery,
): boolean {
  const { q } = query;
  return (
    (query.pipeline ?? pipeline.name) === pipeline.name &&
    (!q ||
      [resource.name, resource.namespace, pipeline.name].some(text =>
        toSearchText(text).includes(toSearchText(q)),
      ))
  );
}

/** Leaves out the archive, which would have to be asked about every CronWorkflow. */
function getRank(
  { cron, problem, resource }: LiveCron,
  results: LiveResults,
): number {
  if (!isCronEnabled(cron)) return RANKS.other;
  if (problem) return RANKS.problem;
  const [last] = results.get(toResourceRef(resource)) ?? [];
  return last?.state === 'Failed' ? RANKS.failed : RANKS.other;
}

/** Loads what the views of these CronWorkflows need, and returns the function that builds one. */
async function prepareViews(
  context: CallContext,
  { readable, values, results }: Viewer,
  crons: readonly LiveCron[],
  nextRunCount: number,
): Promise<(live: LiveCron) => Promise<CronWorkflowView>> {
  const getLastRuns = await loadLastRuns(
    context.history,
    crons.map(({ resource }) => resource),
    results,
    readable,
  );
  const showProblem = async (live: LiveCron) => {
    const { problem } = live;
    if (!problem?.isFromArgo) return problem?.message;
    const access = await getValueAccess(context, values, live);
    return showArgoError(live, problem.message, access);
  };
  return async live =>
    toCronView(live, {
      now: context.clock.now(),
      nextRunCount,
      pipelineTitle: context.liveWorkloads.getPipelineTitle({
        ...live.resource,
        pipeline: live.pipeline.name,
      }),
      lastRuns: getLastRuns(live.resource),
      problem: await showProblem(live),
    });
}
