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
import { standingOf } from '../../domain/workload/standing';
import type {
  AttemptRecord,
  History,
  RunPlace,
} from '../../storage/history/History';
import type { WorkloadRef } from '../permissions/resource';
import type { NamespacePermissions } from '../permissions';
import {
  noSuchWorkload,
  type Allowed,
  type WorkloadPermissions,
} from '../permissions/WorkloadPermissions';
import type { AbsentApprovers } from './AbsentApprovers';
import { archiveQuery } from './archiveQuery';
import type { Audience } from './Audience';
import { attemptSummaries, type Attempts, type SeenAttempt } from './Attempts';
import { VIEW, type Caller, type Callers, type CallOptions } from './Callers';
import { filterValues } from './filterValues';
import type { Launched } from './Launcher';
import { dayBefore, livePage } from './livePage';
import type { LiveWorkload, LiveWorkloads } from './LiveWorkloads';
import { CONTROL, runControls } from './runControls';
import { archivedResourceOf, type SeenWorkload } from './SeenWorkload';
import { detailOf, summaryOf, type ViewContext } from './workloadViews';

interface Options {
  live: LiveWorkloads;
  history: History;
  attempts: Attempts;
  callers: Pick<Callers, 'resolve'>;
  permissions: Pick<WorkloadPermissions, 'ask'>;
  namespacePermissions: Pick<NamespacePermissions, 'visible'>;
  absentApprovers: AbsentApprovers;
  audience: Pick<Audience, 'add'>;
  clock: Clock;
}

type Found =
  | { kind: 'live'; live: LiveWorkload }
  | { kind: 'archived'; record: AttemptRecord };

/** The most combinations of cluster, namespace, owner and pipeline that are read for filters. */
const MAX_PLACES = 5_000;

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
    const { audience, callers, history, live } = this.#options;
    const context = this.#context(await callers.resolve(credentials, VIEW));
    audience.add(context.caller);
    const toItems = (items: SeenWorkload[]) =>
      items.map(seen => summaryOf(seen, context));
    if (!query.archived) {
      const page = livePage(live.list, query, context);
      return { ...page, items: toItems(page.items) };
    }
    const { counts } = livePage(live.list, {}, context);
    const find = (asked: ListWorkloadsQuery) =>
      history.list(archiveQuery(asked, context.caller));
    const finishedSince = dayBefore(context.now);
    const [page, failures] = await Promise.all([
      find(query),
      // The archive also knows the runs that somebody has deleted.
      find({ shown: ['Failed'], finishedSince, limit: 1 }),
    ]);
    return {
      ...page,
      items: toItems(page.items.map(record => live.seeArchived(record))),
      counts: { ...counts, failures24h: failures.total },
    };
  }

  /** The values by which the caller can filter lists. */
  async filters(
    { archived }: Pick<ListWorkloadsQuery, 'archived'>,
    { credentials }: CallOptions,
  ): Promise<WorkloadFilters> {
    const { callers, history, live } = this.#options;
    const context = this.#context(await callers.resolve(credentials, VIEW));
    const { filter } = archiveQuery({}, context.caller);
    const places = archived
      ? await history.places({ filter, limit: MAX_PLACES })
      : livePlaces(live.list.read(context.now), context.caller);
    return filterValues(places, context.titleOf);
  }

  /** Without `attempt`, the current one. */
  async get(
    { attempt: earlier, ...ref }: WorkloadRef & { attempt?: number },
    { credentials }: CallOptions,
  ): Promise<WorkloadDetail> {
    const { audience, callers, history, live } = this.#options;
    const asked = { ...VIEW, ...CONTROL };
    const caller = await callers.resolve(credentials, asked);
    audience.add(caller);
    const found = await this.#find(ref, caller, credentials);
    const newest =
      found.kind === 'live' ? found.live : live.seeArchived(found.record);
    if (earlier !== undefined && earlier !== newest.attempt)
      return this.#getEarlier(newest, earlier, caller);
    const { attempt, status, uid, clusterUid } = newest;
    const archived = await history.attemptsOf({ clusterUid, workloadUid: uid });
    const attempts = attemptSummaries(archived, {
      attempt,
      ...standingOf(status),
      startedAt: status.startedAt,
      finishedAt: status.finishedAt,
    });
    const ran = archived.find(record => record.attempt === attempt);
    return this.#withApproverProblems({
      ...detailOf(newest, attempts, this.#context(caller)),
      ...(found.kind === 'live' && {
        controls: runControls(found.live, caller, ran?.spec),
      }),
    });
  }

  async #getEarlier(
    { clusterUid, uid, resource }: SeenWorkload,
    attempt: number,
    caller: Caller,
  ): Promise<WorkloadDetail> {
    const { history, live } = this.#options;
    const record = await history.get({ clusterUid, workloadUid: uid, attempt });
    if (!record) throw noSuchAttempt(resource.name, attempt);
    return detailOf(live.seeArchived(record), [], this.#context(caller));
  }

  /** Adds problems with approvers to the gates that wait for people. */
  async #withApproverProblems(detail: WorkloadDetail): Promise<WorkloadDetail> {
    const waiting = detail.gateHistory.filter(
      ({ state, terms }) => state === 'Waiting' && terms.mode !== 'Policy',
    );
    const checks = await this.#options.absentApprovers.check(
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
    { store, workload, person }: Launched,
    { credentials }: CallOptions,
  ): Promise<WorkloadDetail> {
    const { callers, live } = this.#options;
    const caller = await callers.resolve(credentials, VIEW, { person });
    const seen = live.see(store, workload);
    const { attempt, status } = seen;
    const attempts = [{ attempt, ...standingOf(status) }];
    return detailOf(seen, attempts, this.#context(caller));
  }

  async getAttempt(
    ref: WorkloadRef & { attempt: number },
    { credentials }: CallOptions,
  ): Promise<AttemptView> {
    const { permissions } = this.#options;
    const caller = await permissions.ask(credentials, {
      readable: agentWorkloadReadPermission,
    });
    return (await this.seeAttempt(ref, { ...caller, credentials })).view;
  }

  /** Returns an attempt with the location of its files, if it is of a readable workload. */
  async seeAttempt(
    ref: WorkloadRef & { attempt: number },
    caller: CallOptions & { readable: Allowed },
  ): Promise<SeenAttempt> {
    const found = await this.#find(ref, caller, caller.credentials);
    const { attempts } = this.#options;
    const seen =
      found.kind === 'live'
        ? await attempts.ofLive(found.live, ref.attempt)
        : await attempts.ofArchived(found.record, ref.attempt);
    if (!seen) throw noSuchAttempt(ref.name, ref.attempt);
    return seen;
  }

  async #find(
    ref: WorkloadRef,
    { readable }: { readable: Allowed },
    credentials: BackstageCredentials,
  ): Promise<Found> {
    const live = await this.#options.live.read(ref);
    if (live) {
      if (!readable.includes(live.resource)) {
        throw noSuchWorkload(ref);
      }
      return { kind: 'live', live };
    }
    const record = await this.#options.history.findByName(ref);
    if (!record) {
      await this.#assertMissing(ref, credentials);
    }
    if (!record || !readable.includes(archivedResourceOf(record))) {
      throw noSuchWorkload(ref);
    }
    return { kind: 'archived', record };
  }

  /** Only callers who may see the namespace learn that the portal can't read it. */
  async #assertMissing(
    ref: WorkloadRef,
    credentials: BackstageCredentials,
  ): Promise<void> {
    const { namespacePermissions, live } = this.#options;
    const visible = await namespacePermissions.visible(credentials);
    if (visible.includes(ref)) {
      live.assertMissing(ref);
    }
  }

  #context(caller: Caller): ViewContext {
    const { clock, live } = this.#options;
    return {
      caller,
      now: clock.now(),
      titleOf: place => live.titleOf(place),
    };
  }
}

/** Where the live workloads are that the caller may read. */
function livePlaces(
  { groups }: ReturnType<LiveWorkloads['list']['read']>,
  { readable }: Caller,
): RunPlace[] {
  return [...groups].flatMap(({ rows }) => {
    const [first] = rows;
    if (!first || !readable.includes(first.seen.resource)) return [];
    const pipelines = Array.from(
      rows,
      ({ seen }) => seen.spec.orchestration.workflowTemplateRef.name,
    );
    const { resource } = first.seen;
    return [...new Set(pipelines)].map(pipeline => ({ ...resource, pipeline }));
  });
}

function noSuchAttempt(name: string, attempt: number): NotFoundError {
  return new NotFoundError(`The workload ${name} has no attempt ${attempt}`);
}
