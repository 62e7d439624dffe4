import { randomUUID } from 'node:crypto';
import {
  ConflictError,
  InputError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import {
  agentWorkloadEmergencyStopPermission as PERMISSION,
  agentWorkloadEnvironmentReadPermission,
  type EmergencyStop,
  type EmergencyStopList,
  type EmergencyStopRequest,
  type HeldApprovalPage,
  type RevocationRequest,
  type RevocationResult,
  type WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  CONTENT_PERMISSIONS,
  type ContentAccess,
} from '../../core/api/masking/disclosure';
import type { AuthorizeOptions } from '../../core/api/permissions/authorizeBatch';
import type { NamespaceDecision } from '../../core/api/permissions/NamespacePermissions';
import {
  assertInteractive,
  assertPerson,
  VIEW_PERMISSIONS,
  type Caller,
  type CallOptions,
} from '../../core/api/callers/CallerResolver';
import { paginateRows } from '../../core/api/read/paginateRows';
import { queryLiveWorkloads } from '../../core/api/views/queryLiveWorkloads';
import { toWorkloadSummary } from '../../core/api/views/workloadViews';
import { describeReadOnly } from '../../core/domain/pipeline/connected/readOnly';
import type { StoredStop } from '../../core/domain/workload/storedStops';
import { getClusterOrThrow, isReachable } from '../../core/kube/Clusters';
import { isOnlyRead } from '../../core/kube/namespaces/listNamespaces';
import { getClusterTemplates } from '../../core/kube/templates';
import type { EmergencyStopServices } from './services';
import { chooseStop } from './chooseStop';
import {
  findRemainingWork,
  listCoveredWorkloads,
  listRunningActions,
  type RemainingWork,
  type RemainingWorkOptions,
} from './findRemainingWork';
import {
  countHeldApprovals,
  listHeldApprovals,
  revokeHeldApprovals,
  type HeldApprovalQuery,
} from './heldApprovals';
import { authorizeStop, getReleaseCheck, mayStopAnything } from './stopAccess';
import { terminateRunning } from './terminateRunning';

type Options = RemainingWorkOptions & EmergencyStopServices;
type StopCaller = Caller &
  ContentAccess &
  Record<'stoppable' | 'visible', NamespaceDecision>;

const SHOW_RELEASED_MS = 7 * 86_400_000;
/** Every open page asks what remains, so they share the answer. */
const REMAINING_WORK_TTL_MS = 2_000;
const ACTION_WAIT = { tries: 20, ms: 100 };

/** Starts, releases and lists emergency stops for a caller. */
export class AuthorizedStops {
  readonly #options: Options;
  readonly #work = new Map<
    string,
    { at: number; found: Promise<RemainingWork> }
  >();

  constructor(options: Options) {
    this.#options = options;
  }

  async list(call: CallOptions): Promise<EmergencyStopList> {
    const { registry, clock } = this.#options;
    const caller = await this.#resolve(call);
    const since = clock.now().getTime() - SHOW_RELEASED_MS;
    const stops = (await registry.refresh())
      .filter(({ releasedAt }) => !releasedAt || Date.parse(releasedAt) > since)
      .filter(stop => this.#isVisible(stop, caller))
      .reverse();
    const canStop =
      caller.person !== undefined &&
      !registry.leases.every(({ store }) => isOnlyRead(store)) &&
      mayStopAnything(caller.stoppable, this.#options.clusters);
    return {
      items: await Promise.all(stops.map(stop => this.#toView(stop, caller))),
      // The pages already report a cluster that is down.
      problems: registry.leases.flatMap(
        ({ store, copy, error }) =>
          copy?.problem ?? (isReachable(store) ? error : undefined) ?? [],
      ),
      canStop,
      canStopAll: canStop && caller.stoppable.isUnconditional === true,
    };
  }

  async create(
    { scope, reason }: EmergencyStopRequest,
    call: CallOptions,
  ): Promise<EmergencyStop> {
    const { registry, clock } = this.#options;
    const caller = await this.#resolve(call, { fresh: true });
    const person = assertPerson(
      caller,
      'Only users can start an emergency stop',
    );
    if (!reason.trim()) throw new InputError('Give a reason for the stop');
    const owner = authorizeStop(caller.stoppable, scope);
    this.#assertExists(scope);
    const stop = chooseStop(await registry.refresh(), {
      id: randomUUID(),
      scope,
      reason: reason.trim(),
      by: person.userEntityRef,
      ...(owner && { owner }),
      at: clock.now().toISOString(),
    });
    await registry.save(stop);
    void terminateRunning(listCoveredWorkloads(this.#options, stop));
    // A replica marks an action as running before it reads the stops. So any action that can still start is among
    // these, and the answer lists those that take longer.
    for (let tries = 0; tries < ACTION_WAIT.tries; tries += 1) {
      const running = await listRunningActions(this.#options, stop).catch(
        () => [],
      );
      if (running.every(({ taskId }) => taskId)) break;
      await new Promise<void>(wake => clock.schedule(wake, ACTION_WAIT.ms));
    }
    this.#work.delete(stop.id);
    // Somebody may have released it meanwhile.
    const stored = registry.list().find(({ id }) => id === stop.id);
    return this.#toView(stored ?? stop, caller);
  }

  async release(id: string, call: CallOptions): Promise<EmergencyStop> {
    const { registry, clock } = this.#options;
    const caller = await this.#resolve(call, { fresh: true });
    const peopleOnly = 'Only users can release an emergency stop';
    const person = assertPerson(caller, peopleOnly);
    if (person.actor) throw new NotAllowedError(peopleOnly);
    assertInteractive(person, 'release an emergency stop');
    const stop = await this.#find(id, caller);
    getReleaseCheck(caller.stoppable, stop).assertAllowed();
    const releasedAt = clock.now().toISOString();
    const released = { releasedBy: person.userEntityRef, releasedAt, ...stop };
    await registry.save(released);
    this.#work.delete(id);
    return this.#toView(released, caller);
  }

  /** Leaves out the workloads that have been run again or deleted since. */
  async listWorkloads(
    id: string,
    page: { cursor?: string; limit?: number },
    call: CallOptions,
  ): Promise<WorkloadPage> {
    const { liveWorkloads, clock } = this.#options;
    const caller = await this.#resolve(call);
    const stop = await this.#find(id, caller);
    const rows = listCoveredWorkloads(this.#options, stop)
      .filter(
        ({ stopRequest }) =>
          stopRequest?.by === stop.by && stopRequest.at === stop.at,
      )
      .filter(({ resource }) => caller.readable.includes(resource))
      .map(live => ({ key: live.beganAt, id: live.uid, live }));
    const found = paginateRows(rows, { ...page, sort: '-began' });
    const getTitle = liveWorkloads.getPipelineTitle.bind(liveWorkloads);
    const context = { caller, now: clock.now(), getTitle };
    const items = found.items.map(row => toWorkloadSummary(row.live, context));
    const { counts } = queryLiveWorkloads(liveWorkloads.list, {}, context);
    return { ...found, items, counts };
  }

  async listApprovals(
    id: string,
    query: HeldApprovalQuery,
    call: CallOptions,
  ): Promise<HeldApprovalPage> {
    const caller = await this.#resolve(call);
    const stop = await this.#find(id, caller);
    if (stop.releasedAt)
      return { items: [], counts: { notReceived: 0, received: 0 } };
    const filter = caller.readable.getFilter(stop.scope);
    // Whoever can release the stop must know how much that frees, even without permission to read it.
    const counted = getReleaseCheck(caller.stoppable, stop).findRefusal()
      ? filter
      : undefined;
    return {
      ...(await listHeldApprovals(this.#options, stop, filter, query)),
      counts: await countHeldApprovals(this.#options.db, stop, counted),
    };
  }

  async revoke(
    id: string,
    request: RevocationRequest,
    call: CallOptions,
  ): Promise<RevocationResult> {
    const caller = await this.#resolve(call, { fresh: true });
    const person = assertPerson(caller, 'Only users can revoke approvals');
    const stop = await this.#find(id, caller);
    getReleaseCheck(
      caller.stoppable,
      stop,
      'revoke the approvals that this stop holds',
    ).assertAllowed();
    if (!request.ids?.length && !request.allNotReceived)
      throw new InputError('Say what to revoke: set ids, or allNotReceived');
    if (stop.releasedAt)
      throw new ConflictError(
        `Nothing was revoked, because ${stop.releasedBy} has released the stop. Stop again to hold its approvals`,
      );
    return revokeHeldApprovals(
      this.#options,
      stop,
      request,
      person.userEntityRef,
    );
  }

  async #resolve(
    { credentials }: CallOptions,
    options?: AuthorizeOptions,
  ): Promise<StopCaller> {
    const { callers, namespacePermissions } = this.#options;
    const [caller, namespaces] = await Promise.all([
      callers.resolve(
        credentials,
        {
          ...VIEW_PERMISSIONS,
          ...CONTENT_PERMISSIONS,
        },
        options,
      ),
      namespacePermissions.authorize(
        credentials,
        {
          stoppable: PERMISSION,
          visible: agentWorkloadEnvironmentReadPermission,
        },
        options,
      ),
    ]);
    return { ...caller, ...namespaces };
  }

  async #find(id: string, caller: StopCaller): Promise<StoredStop> {
    const stops = await this.#options.registry.refresh();
    const stop = stops.find(other => other.id === id);
    if (stop && this.#isVisible(stop, caller)) return stop;
    throw new NotFoundError(
      `There is no emergency stop ${id}, or you don't have permission to view it`,
    );
  }

  /** A typing error must not look like a stop. If the backend can't tell, it accepts the stop. */
  #assertExists({
    cluster,
    namespace = '',
    pipeline,
  }: StoredStop['scope']): void {
    if (!cluster) return;
    const store = getClusterOrThrow(this.#options.clusters, cluster);
    const found = store.resolve(namespace, [
      'workloads',
      'templates',
      'environments',
    ]);
    const readOnly =
      found.kind === 'connected' && describeReadOnly(found.connection, 'stop');
    if (readOnly) throw new InputError(readOnly);
    if (!isReachable(store) || found.problem) return;
    if (found.kind === 'unmanaged' && found.pattern)
      throw new InputError(
        `The namespace ${namespace} of cluster "${cluster}" isn't connected, so Backstage can't stop its runs. Check its name and its label, or use argo terminate`,
      );
    const workloads = store.workloads.list(namespace);
    const names = [
      ...[
        ...store.templates.list(namespace),
        ...(pipeline
          ? (getClusterTemplates(store, namespace)?.list() ?? [])
          : []),
      ].map(({ metadata }) => metadata.name),
      ...workloads.map(
        ({ spec }) => spec.orchestration.workflowTemplateRef.name,
      ),
    ];
    const exists = pipeline
      ? names.includes(pipeline)
      : found.kind === 'connected' ||
        names.length + store.environments.list(namespace).length > 0;
    if (!exists)
      throw new InputError(
        `Cluster "${cluster}" has no ${
          pipeline ? `pipeline ${pipeline} in the ` : ''
        }namespace ${namespace}. Check the name`,
      );
  }

  #isVisible(stop: StoredStop, caller: StopCaller): boolean {
    const { cluster, namespace } = stop.scope;
    if (!cluster || !namespace) return true;
    return (
      [caller.visible, caller.stoppable].some(allowed =>
        allowed.includes({ cluster, namespace }),
      ) ||
      listCoveredWorkloads(this.#options, stop).some(({ resource }) =>
        caller.readable.includes(resource),
      )
    );
  }

  async #toView(stop: StoredStop, caller: StopCaller): Promise<EmergencyStop> {
    const { clusterUid: _uid, formerCluster: _former, ...shown } = stop;
    if (stop.releasedAt)
      return { ...shown, state: 'Released', notStopped: [], canRelease: false };
    const now = this.#options.clock.now().getTime();
    let work = this.#work.get(stop.id);
    if (!work || now - work.at >= REMAINING_WORK_TTL_MS)
      work = { at: now, found: findRemainingWork(this.#options, stop) };
    this.#work.set(stop.id, work);
    const { isDraining, pods, notStopped, callers } = await work.found;
    const { person, readable, stoppable } = caller;
    const releaseRefusal = getReleaseCheck(stoppable, stop).findRefusal();
    return {
      ...shown,
      ...(callers.length > 0 && { callers }),
      state: isDraining ? 'Draining' : 'Stopped',
      remainingPods: pods?.filter(pod => readable.includes(pod)).length,
      notStopped: notStopped.flatMap(({ resource, ...item }) =>
        !resource || readable.includes(resource) ? [item] : [],
      ),
      canRelease: Boolean(
        person && !person.actor && !person.missingClaim && !releaseRefusal,
      ),
      ...(releaseRefusal && { releaseRefusal }),
    };
  }
}
