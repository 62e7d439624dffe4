import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  agentWorkloadCreatePermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadReadPermission,
  agentWorkloadSchedulePermission,
  toSearchText,
  type AgentWorkloadSchedule,
  type ListSchedulesQuery,
  type SchedulePage,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getClusterOrThrow,
  paginateRows,
  toResourceRef,
  type AllowedNamespaces,
  type AllowedWorkloads,
  type CallOptions,
  type ClusterStore,
  type CoreServices,
  type WorkloadRef,
} from '../../core';
import { getScheduleDenials } from './getScheduleDenials';
import { indexRunsBySchedule } from './indexRunsBySchedule';
import { findScheduleGaps } from './findScheduleGaps';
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

type Options = Pick<
  CoreServices,
  | 'callers'
  | 'clock'
  | 'clusters'
  | 'liveWorkloads'
  | 'namespacePermissions'
  | 'sealer'
>;

interface Context extends ScheduleContext {
  readable: AllowedWorkloads;
  visible: AllowedNamespaces;
}

/** Reads schedules for a caller. Returns only what the caller may read; this includes counts. */
export class AuthorizedSchedules {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async list(
    query: ListSchedulesQuery,
    { credentials }: CallOptions,
  ): Promise<SchedulePage> {
    const context = await this.#resolveContext(credentials);
    const { readable, visible } = context;
    const rows = this.#listAll()
      .filter(entry => matches(entry, query))
      .filter(({ resource }) => readable.includes(resource))
      .map(seen => ({
        seen,
        key: seen.resource.name,
        id: toResourceRef(seen.resource),
      }));
    const page = paginateRows(rows, { ...query, sort: 'name' });
    const incomplete = findScheduleGaps(this.#options.clusters, query, visible);
    return {
      ...page,
      items: page.items.map(({ seen }) => toScheduleSummary(seen, context)),
      ...(incomplete.length > 0 && { incomplete }),
    };
  }

  async get(
    ref: WorkloadRef,
    { credentials }: CallOptions,
  ): Promise<ScheduleView> {
    const { clusters, sealer } = this.#options;
    const store = getClusterOrThrow(clusters, ref.cluster);
    const context = await this.#resolveContext(credentials);
    const { cache } = store.schedules;
    // A new one may not be in the cache yet.
    const schedule =
      cache.get(ref) ??
      (store.watches(ref.namespace)
        ? await store.schedules.read(ref)
        : undefined);
    const entry = schedule && toLiveSchedule(sealer, store, schedule);
    if (!entry || !context.readable.includes(entry.resource))
      throw scheduleNotFoundError(ref);
    return toScheduleDetail(entry, context);
  }

  /** Describes a schedule right after a write, when the caches may not have it yet. */
  async describe(
    written: { store: ClusterStore; schedule: AgentWorkloadSchedule },
    { credentials }: CallOptions,
  ): Promise<ScheduleView> {
    const { sealer } = this.#options;
    const entry = toLiveSchedule(sealer, written.store, written.schedule);
    return toScheduleDetail(entry, await this.#resolveContext(credentials));
  }

  #listAll(): LiveSchedule[] {
    const { clusters, sealer } = this.#options;
    return [...clusters.values()].flatMap(store =>
      store.schedules.cache
        .list()
        .map(schedule => toLiveSchedule(sealer, store, schedule)),
    );
  }

  /** Finds out what the caller may see and do. */
  async #resolveContext(credentials: BackstageCredentials): Promise<Context> {
    const { callers, namespacePermissions, liveWorkloads, clock } =
      this.#options;
    const [{ person, readable }, { visible, ...permissions }] =
      await Promise.all([
        callers.resolve(credentials, { readable: agentWorkloadReadPermission }),
        namespacePermissions.authorize(credentials, {
          visible: agentWorkloadEnvironmentReadPermission,
          schedulable: agentWorkloadSchedulePermission,
          launchable: agentWorkloadCreatePermission,
        }),
      ]);
    const isPerson = person !== undefined;
    const now = clock.now();
    return {
      readable,
      visible,
      now,
      getTitle: ref => liveWorkloads.getPipelineTitle(ref),
      getRuns: indexRunsBySchedule(
        liveWorkloads.list.read(now).newestFirst,
        readable,
      ),
      getRefusals: entry =>
        getScheduleDenials(entry, { isPerson, ...permissions }),
    };
  }
}

function matches(
  { resource, schedule }: LiveSchedule,
  { cluster, namespace, q = '' }: ListSchedulesQuery,
): boolean {
  const needle = toSearchText(q);
  return (
    (cluster === undefined || cluster === resource.cluster) &&
    (namespace === undefined || namespace === resource.namespace) &&
    [resource.name, summarizeWorkloadTemplate(schedule).objective].some(text =>
      toSearchText(text).includes(needle),
    )
  );
}
