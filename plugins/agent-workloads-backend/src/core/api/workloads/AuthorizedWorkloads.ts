import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadReadPermission,
  type AttemptView,
  type ListWorkloadsQuery,
  type WorkloadDetail,
  type WorkloadFilters,
  type WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clock } from '../../runtime/Clock';
import { computeStanding } from '../../domain/workload/standing';
import type {
  AttemptRecord,
  History,
  ArchivedRunScope,
} from '../../storage/history/History';
import type { WorkloadRef } from '../permissions/resource';
import type { NamespacePermissions } from '../permissions';
import {
  createWorkloadNotFoundError,
  type AllowedWorkloads,
  type WorkloadPermissions,
} from '../permissions/WorkloadPermissions';
import type { ApproverValidator } from './ApproverValidator';
import { buildArchiveQuery } from './buildArchiveQuery';
import type { ActiveViewers } from './ActiveViewers';
import {
  listAttemptSummaries,
  type AttemptReader,
  type AttemptSnapshot,
} from './AttemptReader';
import {
  VIEW_PERMISSIONS,
  type Caller,
  type CallerResolver,
  type CallOptions,
} from './CallerResolver';
import { collectFilterValues } from './collectFilterValues';
import type { LaunchedWorkload } from './Launcher';
import { oneDayBefore, queryLiveWorkloads } from './queryLiveWorkloads';
import type { LiveWorkload, LiveWorkloads } from './LiveWorkloads';
import { CONTROL_PERMISSIONS, buildRunControls } from './buildRunControls';
import { toArchivedResource, type WorkloadSnapshot } from './WorkloadSnapshot';
import {
  toWorkloadDetail,
  toWorkloadSummary,
  type ViewContext,
} from './workloadViews';
import type { UsageCollector } from '../../reconciler/usage/UsageCollector';

interface Options {
  liveWorkloads: LiveWorkloads;
  history: History;
  attempts: AttemptReader;
  callers: Pick<CallerResolver, 'resolve'>;
  permissions: Pick<WorkloadPermissions, 'authorize'>;
  namespacePermissions: Pick<NamespacePermissions, 'getVisible'>;
  approverValidator: ApproverValidator;
  audience: Pick<ActiveViewers, 'add'>;
  clock: Clock;
  usage: UsageCollector;
}

type WorkloadLookup =
  | { kind: 'live'; live: LiveWorkload }
  | { kind: 'archived'; record: AttemptRecord };

/** The most combinations of cluster, namespace, owner and pipeline that are read for filters. */
const MAX_FILTER_SCOPES = 5_000;

/** Reads workloads for a caller. Returns only what the caller may read; this includes counts. */
export class AuthorizedWorkloads {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async list(
    query: ListWorkloadsQuery,
    { credentials }: CallOptions,
  ): Promise<WorkloadPage> {
    const { audience, callers, history, liveWorkloads } = this.#options;
    const context = this.#buildViewContext(
      await callers.resolve(credentials, VIEW_PERMISSIONS),
    );
    audience.add(context.caller);
    const toItems = (items: WorkloadSnapshot[]) =>
      items.map(snapshot => toWorkloadSummary(snapshot, context));
    if (!query.archived) {
      const page = queryLiveWorkloads(liveWorkloads.list, query, context);
      return { ...page, items: toItems(page.items) };
    }
    const { counts } = queryLiveWorkloads(liveWorkloads.list, {}, context);
    const find = (asked: ListWorkloadsQuery) =>
      history.list(buildArchiveQuery(asked, context.caller));
    const finishedSince = oneDayBefore(context.now);
    const [page, failures] = await Promise.all([
      find(query),
      // The archive also includes deleted runs.
      find({ shown: ['Failed'], finishedSince, limit: 1 }),
    ]);
    return {
      ...page,
      items: toItems(
        page.items.map(record => liveWorkloads.getArchivedSnapshot(record)),
      ),
      counts: { ...counts, failures24h: failures.total },
    };
  }

  /** The values by which the caller can filter lists. */
  async getFilters(
    { archived }: Pick<ListWorkloadsQuery, 'archived'>,
    { credentials }: CallOptions,
  ): Promise<WorkloadFilters> {
    const { callers, history, liveWorkloads } = this.#options;
    const context = this.#buildViewContext(
      await callers.resolve(credentials, VIEW_PERMISSIONS),
    );
    const { filter } = buildArchiveQuery({}, context.caller);
    const scopes = archived
      ? await history.listRunScopes({ filter, limit: MAX_FILTER_SCOPES })
      : listLiveScopes(liveWorkloads.list.read(context.now), context.caller);
    return collectFilterValues(scopes, context.getTitle);
  }

  /** Returns the current attempt unless `attempt` is set. */
  async get(
    { attempt: requestedAttempt, ...ref }: WorkloadRef & { attempt?: number },
    { credentials }: CallOptions,
  ): Promise<WorkloadDetail> {
    const { audience, callers, history, liveWorkloads } = this.#options;
    const asked = { ...VIEW_PERMISSIONS, ...CONTROL_PERMISSIONS };
    const caller = await callers.resolve(credentials, asked);
    audience.add(caller);
    const found = await this.#find(ref, caller, credentials);
    const newest =
      found.kind === 'live'
        ? found.live
        : liveWorkloads.getArchivedSnapshot(found.record);
    if (requestedAttempt !== undefined && requestedAttempt !== newest.attempt)
      return this.#getEarlierAttempt(newest, requestedAttempt, caller);
    const { attempt, status, uid, clusterUid } = newest;
    const archived = await history.listAttempts({
      clusterUid,
      workloadUid: uid,
    });
    const attempts = listAttemptSummaries(archived, {
      attempt,
      ...computeStanding(status),
      startedAt: status.startedAt,
      finishedAt: status.finishedAt,
    });
    const usage = await this.#options.usage.get(uid, attempt);
    const currentRecord = archived.find(record => record.attempt === attempt);
    return this.#withApproverProblems({
      ...toWorkloadDetail(newest, attempts, this.#buildViewContext(caller)),
      ...(usage && { usage }),
      ...(found.kind === 'live' && {
        controls: buildRunControls(found.live, caller, currentRecord?.spec),
      }),
    });
  }

  async #getEarlierAttempt(
    { clusterUid, uid, resource }: WorkloadSnapshot,
    attempt: number,
    caller: Caller,
  ): Promise<WorkloadDetail> {
    const { history, liveWorkloads } = this.#options;
    const record = await history.get({ clusterUid, workloadUid: uid, attempt });
    if (!record) throw attemptNotFoundError(resource.name, attempt);
    const usage = await this.#options.usage.get(uid, attempt);
    return {
      ...toWorkloadDetail(
        liveWorkloads.getArchivedSnapshot(record),
        [],
        this.#buildViewContext(caller),
      ),
      ...(usage && { usage }),
    };
  }

  /** Adds problems with approvers to the gates that wait for people. */
  async #withApproverProblems(detail: WorkloadDetail): Promise<WorkloadDetail> {
    const waiting = detail.gateHistory.filter(
      ({ state, terms }) => state === 'Waiting' && terms.mode !== 'Policy',
    );
    const checks = await this.#options.approverValidator.check(
      waiting.map(({ terms }) => terms),
    );
    return {
      ...detail,
      gateHistory: detail.gateHistory.map(gate => {
        const approverProblems = checks[waiting.indexOf(gate)]?.problems ?? [];
        return approverProblems.length > 0
          ? { ...gate, approverProblems }
          : gate;
      }),
    };
  }

  /** Describes a workload right after its launch, when the caches may not have it yet. */
  async describe(
    { store, workload, person }: LaunchedWorkload,
    { credentials }: CallOptions,
  ): Promise<WorkloadDetail> {
    const { callers, liveWorkloads } = this.#options;
    const caller = await callers.resolve(credentials, VIEW_PERMISSIONS, {
      person,
    });
    const snapshot = liveWorkloads.getSnapshot(store, workload);
    const { attempt, status } = snapshot;
    const attempts = [{ attempt, ...computeStanding(status) }];
    return toWorkloadDetail(snapshot, attempts, this.#buildViewContext(caller));
  }

  async getAttempt(
    ref: WorkloadRef & { attempt: number },
    { credentials }: CallOptions,
  ): Promise<AttemptView> {
    return (await this.loadAttempt(ref, { credentials })).view;
  }

  /** Returns an attempt with the location of its files, if the caller may read the workload. Pass `readable` if known. */
  async loadAttempt(
    ref: WorkloadRef & { attempt: number },
    { credentials, readable }: CallOptions & { readable?: AllowedWorkloads },
  ): Promise<AttemptSnapshot> {
    const { attempts, permissions } = this.#options;
    const caller = readable
      ? { readable }
      : await permissions.authorize(credentials, {
          readable: agentWorkloadReadPermission,
        });
    const found = await this.#find(ref, caller, credentials);
    const snapshot =
      found.kind === 'live'
        ? await attempts.getLive(found.live, ref.attempt)
        : await attempts.getArchived(found.record, ref.attempt);
    if (!snapshot) throw attemptNotFoundError(ref.name, ref.attempt);
    return snapshot;
  }

  async #find(
    ref: WorkloadRef,
    { readable }: { readable: AllowedWorkloads },
    credentials: BackstageCredentials,
  ): Promise<WorkloadLookup> {
    const live = await this.#options.liveWorkloads.read(ref);
    if (live) {
      if (!readable.includes(live.resource)) {
        throw createWorkloadNotFoundError(ref);
      }
      return { kind: 'live', live };
    }
    const record = await this.#options.history.findByName(ref);
    if (!record) {
      await this.#assertMissing(ref, credentials);
    }
    if (!record || !readable.includes(toArchivedResource(record))) {
      throw createWorkloadNotFoundError(ref);
    }
    return { kind: 'archived', record };
  }

  /** Only callers who may see the namespace learn that the backend can't read it. */
  async #assertMissing(
    ref: WorkloadRef,
    credentials: BackstageCredentials,
  ): Promise<void> {
    const { namespacePermissions, liveWorkloads } = this.#options;
    const visible = await namespacePermissions.getVisible(credentials);
    if (visible.includes(ref)) {
      liveWorkloads.assertMissing(ref);
    }
  }

  #buildViewContext(caller: Caller): ViewContext {
    const { clock, liveWorkloads } = this.#options;
    return {
      caller,
      now: clock.now(),
      getTitle: scope => liveWorkloads.getPipelineTitle(scope),
    };
  }
}

/** The scopes of the live workloads that the caller may read. */
function listLiveScopes(
  { groups }: ReturnType<LiveWorkloads['list']['read']>,
  { readable }: Caller,
): ArchivedRunScope[] {
  return [...groups].flatMap(({ rows }) => {
    const [first] = rows;
    if (!first || !readable.includes(first.source.resource)) return [];
    const pipelines = Array.from(
      rows,
      ({ source }) => source.spec.orchestration.workflowTemplateRef.name,
    );
    const { resource } = first.source;
    return [...new Set(pipelines)].map(pipeline => ({ ...resource, pipeline }));
  });
}

function attemptNotFoundError(name: string, attempt: number): NotFoundError {
  return new NotFoundError(`The workload ${name} has no attempt ${attempt}`);
}
