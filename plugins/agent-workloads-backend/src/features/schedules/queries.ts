import {
  agentWorkloadCreatePermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadReadPermission,
  agentWorkloadSchedulePermission,
  LABELS,
  toSearchText,
  type Gap,
  type ListSchedulesQuery,
  type SchedulePage,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findGaps } from '../../core/api/inventory/cacheGaps';
import { summarizeGaps } from '../../core/api/inventory/patternGaps';
import { CONTENT_PERMISSIONS } from '../../core/api/masking/disclosure';
import type { AllowedNamespaces } from '../../core/api/permissions/NamespacePermissions';
import {
  toResourceRef,
  type WorkloadRef,
} from '../../core/api/permissions/resource';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { paginateRows } from '../../core/api/read/paginateRows';
import { getScheduledTime } from '../../core/domain/workload/launch/scheduledNames';
import { getClusterOrThrow, type Clusters } from '../../core/kube/Clusters';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { ScheduleServices } from './services';
import {
  toScheduleDetail,
  toScheduleSummary,
  type ScheduleContext,
} from './scheduleView';
import {
  summarizeWorkloadTemplate,
  scheduleNotFoundError,
  toLiveSchedule,
  type LiveSchedule,
} from './LiveSchedule';
import {
  type StoredSchedule,
  getScheduleDenials,
  mayEditSchedule,
} from './access';
import { findLastArchivedRuns } from './findLastArchivedRuns';

interface ScheduleViewer extends Omit<ScheduleContext, 'lastArchivedRuns'> {
  readable: AllowedWorkloads;
}

// Reads schedules for a caller. Returns only what the caller may read; this includes counts.

export async function listSchedules(
  context: CallContext<ScheduleServices>,
  query: ListSchedulesQuery,
): Promise<SchedulePage> {
  const viewer = await resolveViewer(context);
  const { readable, visible } = viewer;
  const rows = listAll(context)
    .filter(entry => matches(entry, query))
    .filter(({ resource }) => readable.includes(resource))
    .map(seen => ({
      seen,
      key: seen.resource.name,
      id: toResourceRef(seen.resource),
    }));
  const page = paginateRows(rows, { ...query, sort: 'name' });
  const schedules = page.items.map(({ seen }) => seen);
  const view = await withArchivedRuns(context, viewer, schedules);
  const incomplete = findScheduleGaps(context.clusters, query, visible);
  return {
    ...page,
    items: schedules.map(entry => toScheduleSummary(entry, view)),
    ...(incomplete.length > 0 && { incomplete }),
  };
}

export async function getSchedule(
  context: CallContext<ScheduleServices>,
  ref: WorkloadRef,
): Promise<ScheduleView> {
  const viewer = await resolveViewer(context);
  const entry = await readSchedule(context, ref, viewer.readable);
  return toScheduleDetail(
    entry,
    await withArchivedRuns(context, viewer, [entry]),
  );
}

/** Throws unless the schedule exists, and the caller may read it. */
export async function readSchedule(
  {
    clusters,
    sealer,
  }: CallContext<Pick<ScheduleServices, 'clusters' | 'sealer'>>,
  ref: WorkloadRef,
  readable: AllowedWorkloads,
): Promise<LiveSchedule> {
  const store = getClusterOrThrow(clusters, ref.cluster);
  const cached = store.schedules.cache.get(ref);
  if (!cached)
    requireNamespace(store, ref.namespace, 'read', {
      kinds: [],
      isHidden: () => !readable.includes(ref),
      notFound: () => scheduleNotFoundError(ref),
    });
  // A new one may not be in the cache yet.
  const schedule = cached ?? (await store.schedules.read(ref));
  const entry = schedule && toLiveSchedule(sealer, store, schedule);
  if (!entry || !readable.includes(entry.resource))
    throw scheduleNotFoundError(ref);
  return entry;
}

/** Describes a schedule right after a write, when the caches may not have it yet. */
export async function describeSchedule(
  context: CallContext<ScheduleServices>,
  { store, schedule, warnings = [] }: StoredSchedule,
): Promise<ScheduleView> {
  const { sealer } = context;
  const entry = toLiveSchedule(sealer, store, schedule);
  const viewer = await resolveViewer(context);
  return {
    ...toScheduleDetail(
      entry,
      await withArchivedRuns(context, viewer, [entry]),
    ),
    ...(warnings.length > 0 && { warnings }),
  };
}

async function withArchivedRuns(
  { history }: CallContext<ScheduleServices>,
  viewer: ScheduleViewer,
  schedules: readonly LiveSchedule[],
): Promise<ScheduleContext> {
  const lastArchivedRuns = await findLastArchivedRuns(
    history,
    schedules,
    viewer.readable,
  );
  return { ...viewer, lastArchivedRuns };
}

function listAll({
  clusters,
  sealer,
}: CallContext<ScheduleServices>): LiveSchedule[] {
  return [...clusters.values()].flatMap(store =>
    store.schedules.cache
      .list()
      .map(schedule => toLiveSchedule(sealer, store, schedule)),
  );
}

/** Finds out what the caller may see and do. */
async function resolveViewer(
  context: CallContext<ScheduleServices>,
): Promise<ScheduleViewer> {
  const { credentials, callers, namespacePermissions } = context;
  const { liveWorkloads, clock } = context;
  const [{ person, readable, values }, { visible, ...permissions }] =
    await Promise.all([
      callers.resolve(credentials, {
        readable: agentWorkloadReadPermission,
        values: CONTENT_PERMISSIONS.values,
      }),
      namespacePermissions.authorize(credentials, {
        visible: agentWorkloadEnvironmentReadPermission,
        schedulable: agentWorkloadSchedulePermission,
        launchable: agentWorkloadCreatePermission,
      }),
    ]);
  context.audience.add({ person, readable });
  const now = clock.now();
  return {
    readable,
    values,
    visible,
    now,
    settings: context.settings,
    getTitle: ref => liveWorkloads.getPipelineTitle(ref),
    getRuns: indexRunsBySchedule(
      liveWorkloads.list.read(now).newestFirst,
      readable,
    ),
    mayEdit: entry => mayEditSchedule(entry, permissions),
    getRefusals: entry => getScheduleDenials(entry, { person, ...permissions }),
  };
}

function matches(
  { resource, schedule }: LiveSchedule,
  { cluster, namespace, pipeline, q = '' }: ListSchedulesQuery,
): boolean {
  const template = summarizeWorkloadTemplate(schedule);
  const needle = toSearchText(q);
  return (
    (cluster === undefined || cluster === resource.cluster) &&
    (namespace === undefined || namespace === resource.namespace) &&
    (pipeline === undefined || pipeline === template.pipeline) &&
    [resource.name, template.objective].some(text =>
      toSearchText(text).includes(needle),
    )
  );
}

/** The clusters and namespaces whose schedules, or their runs, may be missing from a list. */
export function findScheduleGaps(
  clusters: Clusters,
  filter: { cluster?: string },
  visible: AllowedNamespaces,
): Gap[] {
  return [...clusters.values()]
    .filter(
      ({ name }) => filter.cluster === undefined || name === filter.cluster,
    )
    .flatMap(store => {
      const cluster = store.name;
      const gaps = findGaps(
        store,
        ['schedules', 'workloads', 'workflows'],
        visible,
      );
      // An old installation is the same problem in all namespaces.
      const messages = new Set(gaps.map(gap => gap.message));
      const [only] = messages;
      return gaps.length > 1 && messages.size === 1 && only !== undefined
        ? [{ cluster, message: only }]
        : summarizeGaps(clusters, gaps);
    });
}

/** Finds the workloads of a schedule that the caller may read, newest first. */
function indexRunsBySchedule(
  workloads: ReadonlyArray<{ source: LiveWorkload }>,
  readable: AllowedWorkloads,
): (schedule: LiveSchedule) => readonly LiveWorkload[] {
  const bySchedule = new Map<string, LiveWorkload[]>();
  for (const { source: live } of workloads) {
    const name = live.stored.metadata.labels?.[LABELS.schedule];
    if (name === undefined || getScheduledTime(name, live.stored) === undefined)
      continue;
    if (!readable.includes(live.resource)) continue;
    const key = toResourceRef({ ...live.resource, name });
    const runs = bySchedule.get(key);
    if (runs) runs.push(live);
    else bySchedule.set(key, [live]);
  }
  return ({ resource, schedule: { metadata } }) =>
    (bySchedule.get(toResourceRef(resource)) ?? [])
      // Earlier ones are those of a deleted schedule with this name.
      .filter(({ createdAt }) => createdAt >= metadata.creationTimestamp)
      .sort(
        (a, b) =>
          b.beganAt.localeCompare(a.beganAt) ||
          (getScheduledTime(resource.name, b.stored) ?? 0) -
            (getScheduledTime(resource.name, a.stored) ?? 0),
      );
}
