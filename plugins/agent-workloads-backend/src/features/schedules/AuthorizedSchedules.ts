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
import type { Clock } from '../../core/runtime/Clock';
import type { Sealer } from '../../core/domain/seals/Sealer';
import { clusterNamed, type Clusters } from '../../core/kube/Clusters';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type {
  Allowed,
  AllowedNamespaces,
  NamespacePermissions,
} from '../../core/api/permissions';
import {
  toResourceRef,
  type WorkloadRef,
} from '../../core/api/permissions/resource';
import type { Callers, CallOptions } from '../../core/api/workloads/Callers';
import type { LiveWorkloads } from '../../core/api/workloads/LiveWorkloads';
import { pageOf } from '../../core/api/workloads/pageOf';
import { refusalsFor } from './refusals';
import { runsBySchedule } from './runsBySchedule';
import { scheduleGaps } from './scheduleGaps';
import {
  scheduleDetail,
  scheduleSummary,
  type ScheduleContext,
} from './scheduleView';
import {
  launchedSpec,
  noSuchSchedule,
  seeSchedule,
  type SeenSchedule,
} from './SeenSchedule';

interface Options {
  clusters: Clusters;
  namespacePermissions: Pick<NamespacePermissions, 'ask'>;
  callers: Pick<Callers, 'resolve'>;
  live: LiveWorkloads;
  sealer: Sealer;
  clock: Clock;
}

interface Context extends ScheduleContext {
  readable: Allowed;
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
    const context = await this.#resolve(credentials);
    const { readable, visible } = context;
    const rows = this.#all()
      .filter(seen => matches(seen, query))
      .filter(({ resource }) => readable.includes(resource))
      .map(seen => ({
        seen,
        key: seen.resource.name,
        id: toResourceRef(seen.resource),
      }));
    const page = pageOf(rows, { ...query, sort: 'name' });
    const incomplete = scheduleGaps(this.#options.clusters, query, visible);
    return {
      ...page,
      items: page.items.map(({ seen }) => scheduleSummary(seen, context)),
      ...(incomplete.length > 0 && { incomplete }),
    };
  }

  async get(
    ref: WorkloadRef,
    { credentials }: CallOptions,
  ): Promise<ScheduleView> {
    const { clusters, sealer } = this.#options;
    const store = clusterNamed(clusters, ref.cluster);
    const context = await this.#resolve(credentials);
    const { cache } = store.schedules;
    // A new one may not be in the cache yet.
    const schedule =
      cache.get(ref) ??
      (store.watches(ref.namespace)
        ? await store.schedules.read(ref)
        : undefined);
    const seen = schedule && seeSchedule(sealer, store, schedule);
    if (!seen || !context.readable.includes(seen.resource))
      throw noSuchSchedule(ref);
    return scheduleDetail(seen, context);
  }

  /** Describes a schedule right after a write, when the caches may not have it yet. */
  async describe(
    written: { store: ClusterStore; schedule: AgentWorkloadSchedule },
    { credentials }: CallOptions,
  ): Promise<ScheduleView> {
    const { sealer } = this.#options;
    const seen = seeSchedule(sealer, written.store, written.schedule);
    return scheduleDetail(seen, await this.#resolve(credentials));
  }

  #all(): SeenSchedule[] {
    const { clusters, sealer } = this.#options;
    return [...clusters.values()].flatMap(store =>
      store.schedules.cache
        .list()
        .map(schedule => seeSchedule(sealer, store, schedule)),
    );
  }

  /** Finds out what the caller may see and do. */
  async #resolve(credentials: BackstageCredentials): Promise<Context> {
    const { callers, namespacePermissions, live, clock } = this.#options;
    const [{ person, readable }, { visible, ...rights }] = await Promise.all([
      callers.resolve(credentials, { readable: agentWorkloadReadPermission }),
      namespacePermissions.ask(credentials, {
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
      titleOf: place => live.titleOf(place),
      runsOf: runsBySchedule(live.list.read(now).newestFirst, readable),
      refusalsOf: seen => refusalsFor(seen, { isPerson, ...rights }),
    };
  }
}

function matches(
  { resource, schedule }: SeenSchedule,
  { cluster, namespace, q = '' }: ListSchedulesQuery,
): boolean {
  const needle = toSearchText(q);
  return (
    (cluster === undefined || cluster === resource.cluster) &&
    (namespace === undefined || namespace === resource.namespace) &&
    [resource.name, launchedSpec(schedule).objective].some(text =>
      toSearchText(text).includes(needle),
    )
  );
}
