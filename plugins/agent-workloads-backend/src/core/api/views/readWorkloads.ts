import { NotFoundError } from '@backstage/errors';
import {
  agentWorkloadEmergencyStopPermission,
  agentWorkloadReadPermission,
  isRequestId,
  LABELS,
  type AttemptView,
  type ListWorkloadsQuery,
  type WorkloadDetail,
  type WorkloadFilters,
  type WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeStanding } from '../../domain/workload/standing';
import {
  findKnownConnection,
  getConnection,
} from '../../kube/namespaces/getConnection';
import type {
  AttemptRecord,
  ArchivedRunScope,
} from '../../storage/history/History';
import { isAllowedIn } from '../permissions/NamespacePermissions';
import { toResourceView, type WorkloadRef } from '../permissions/resource';
import {
  createWorkloadNotFoundError,
  type AllowedWorkloads,
} from '../permissions/WorkloadPermissions';
import { withReplacement } from '../read/withReplacement';
import { buildArchiveQuery } from './buildArchiveQuery';
import {
  type AttemptSnapshot,
  listAllGates,
  listAttemptSummaries,
} from '../read/AttemptReader';
import {
  VIEW_PERMISSIONS,
  type Caller,
  type CallerWith,
} from '../callers/CallerResolver';
import { collectFilterValues } from '../read/collectFilterValues';
import { describeOutsideRun } from '../control/describeOutsideRun';
import {
  type EarlierMatches,
  findEarlierMatches,
  showEarlierMatches,
} from './earlierMatches';
import { findUsualDuration } from './findUsualDuration';
import type { LaunchedWorkload } from '../launch/launchWorkload';
import { listRowValues } from './listRowValues';
import { oneDayBefore, queryLiveWorkloads } from './queryLiveWorkloads';
import type { LiveWorkload, LiveWorkloads } from '../read/LiveWorkloads';
import {
  CONTROL_PERMISSIONS,
  buildRunControls,
  findEmergencyStopScope,
} from '../control/buildRunControls';
import {
  toArchivedResource,
  type WorkloadSnapshot,
} from '../read/WorkloadSnapshot';
import { withMaskedGates } from './withMaskedGates';
import {
  toWorkloadDetail,
  toWorkloadSummary,
  type ViewContext,
} from './workloadViews';
import type {
  CallContext,
  CoreServices,
} from '../../wiring/createCoreServices';
import { limitToConnection } from '../read/limitToConnection';
import { getAttemptMask } from '../read/getAttemptMask';
import {
  CONTENT_PERMISSIONS,
  getDisclosure,
  redactMessage,
} from '../masking/disclosure';
import { maskNodeValues, maskSentence } from '../masking/maskValues';
import { redactNode } from '../masking/redactViews';
import {
  showOutputs,
  showParameterChanges,
  showParameters,
  withMaskedSpec,
} from './showParameters';

type WorkloadLookup =
  | { kind: 'live'; live: LiveWorkload }
  | { kind: 'archived'; record: AttemptRecord };

/** The most combinations of cluster, namespace, owner and pipeline that are read for filters. */
const MAX_FILTER_SCOPES = 5_000;
const MAX_FILTER_VALUES = 50_000;

export const VALUE_PERMISSIONS = {
  ...VIEW_PERMISSIONS,
  ...CONTENT_PERMISSIONS,
};

/** Returns only what the caller may read. That includes the counts. */
export async function listWorkloads(
  context: CallContext,
  query: ListWorkloadsQuery,
): Promise<WorkloadPage> {
  const { audience, callers, history, liveWorkloads } = context;
  const caller = await callers.resolve(context.credentials, VALUE_PERMISSIONS);
  const view = buildViewContext(context, caller);
  audience.add(caller);
  const findMatches = (rows: readonly WorkloadSnapshot[]) =>
    query.q
      ? findEarlierMatches(context, rows, query.q, caller.values)
      : new Map<string, number>();
  const toItems = async (
    rows: WorkloadSnapshot[],
    matches: EarlierMatches,
    records?: AttemptRecord[],
  ) => {
    const permitted = query.withParameters ? caller.values : undefined;
    const [values, matched] = await Promise.all([
      permitted ? listRowValues(context, rows, permitted, records) : [],
      showEarlierMatches(context, rows, matches, permitted),
    ]);
    return rows.map((snapshot, index) => ({
      ...toWorkloadSummary(snapshot, view),
      ...values[index],
      ...(matched[index] && { matchedAttempt: matched[index] }),
    }));
  };
  if (!query.archived) {
    if (query.q)
      await context.liveSearchValues.load(
        liveWorkloads.list.read(view.now).groups,
        caller.values,
      );
    const earlierMatches = await findMatches(
      query.q ? listReadableReruns(liveWorkloads, view) : [],
    );
    const { cronRuns, ...page } = queryLiveWorkloads(
      liveWorkloads.list,
      query,
      { ...view, earlierMatches },
    );
    const items = (await toItems(page.items, earlierMatches)).map(item =>
      cronRuns?.has(item.uid)
        ? { ...item, cronRuns: cronRuns.get(item.uid) }
        : item,
    );
    return { ...page, items };
  }
  const { counts } = queryLiveWorkloads(liveWorkloads.list, {}, view);
  const finishedSince = oneDayBefore(view.now);
  const [page, failures] = await Promise.all([
    history.list(buildArchiveQuery(query, caller)),
    // The archive also includes deleted runs.
    history.count(
      buildArchiveQuery({ shown: ['Failed'], finishedSince }, caller),
    ),
  ]);
  const rows = page.items.map(record =>
    liveWorkloads.getArchivedSnapshot(record),
  );
  return {
    ...page,
    items: await toItems(rows, await findMatches(rows), page.items),
    counts: { ...counts, failures24h: failures.total },
  };
}

function listReadableReruns(
  { list }: LiveWorkloads,
  { caller, now }: ViewContext,
): WorkloadSnapshot[] {
  return list
    .read(now)
    .newestFirst.flatMap(({ source }) =>
      source.attempt > 1 && caller.readable.includes(source.resource)
        ? source
        : [],
    );
}

/** The values by which the caller can filter lists. */
export async function getWorkloadFilters(
  context: CallContext,
  {
    archived,
    ...search
  }: { archived?: boolean; text?: string; limit?: number },
): Promise<WorkloadFilters> {
  const { callers, history, liveWorkloads } = context;
  const view = buildViewContext(
    context,
    await callers.resolve(context.credentials, VIEW_PERMISSIONS),
  );
  const { filter } = buildArchiveQuery({}, view.caller);
  const scopes = archived
    ? await listArchivedScopes(history, filter)
    : listLiveScopes(liveWorkloads.list.read(view.now), view.caller);
  return collectFilterValues(scopes, view.getTitle, search);
}

/** Returns the current attempt unless `attempt` is set. */
export async function getWorkload(
  context: CallContext,
  { attempt: requestedAttempt, ...ref }: WorkloadRef & { attempt?: number },
): Promise<WorkloadDetail> {
  const { audience, callers, history, liveWorkloads } = context;
  const asked = { ...VALUE_PERMISSIONS, ...CONTROL_PERMISSIONS };
  const [caller, { stoppable }] = await Promise.all([
    callers.resolve(context.credentials, asked),
    context.namespacePermissions.authorize(context.credentials, {
      stoppable: agentWorkloadEmergencyStopPermission,
    }),
  ]);
  audience.add(caller);
  const found = await findWorkload(context, ref, caller);
  const newest =
    found.kind === 'live'
      ? found.live
      : liveWorkloads.getArchivedSnapshot(found.record);
  if (found.kind !== 'live' && !ref.uid) audience.addArchived(ref, newest.uid);
  const maskGates = (view: WorkloadDetail) =>
    withMaskedGates(context, view, () =>
      loadAttempt(
        context,
        { ...ref, uid: view.uid, attempt: view.attempt },
        caller.readable,
      ),
    );
  if (requestedAttempt !== undefined && requestedAttempt !== newest.attempt)
    return maskGates(
      await getEarlierAttempt(context, newest, requestedAttempt, caller),
    );
  const { attempt, status, uid, clusterUid } = newest;
  const key = { clusterUid, workloadUid: uid };
  const outlines = await history.listAttemptOutlines(key);
  // The next attempt would repeat the values of the last one that started.
  const archived = await history.listAttemptsBackTo(
    key,
    record => record.attempt <= attempt && record.workflow !== undefined,
  );
  // The spec stays masked if the namespace was connected when the run was launched.
  const first = attempt > 1 && (await history.get({ ...key, attempt: 1 }));
  const attempts = listAttemptSummaries(outlines, {
    attempt,
    ...computeStanding(status),
    startedAt: status.startedAt,
    finishedAt: status.finishedAt,
  });
  const usage = await context.usage.get(uid, attempt);
  const usualDurationSeconds = await findUsualDuration(history, newest, caller);
  const currentRecord = archived.find(record => record.attempt === attempt);
  const snapshot =
    found.kind === 'live'
      ? {
          ...newest,
          archivedNodes: currentRecord?.nodes,
          gates: () => listAllGates(found.live, currentRecord),
        }
      : newest;
  const detail = await withApproverProblems(context, snapshot, {
    ...toWorkloadDetail(snapshot, attempts, buildViewContext(context, caller)),
    ...(usage && { usage }),
    ...(usualDurationSeconds !== undefined && { usualDurationSeconds }),
    ...(found.kind === 'live' && {
      controls: {
        ...buildRunControls(found.live, caller, currentRecord?.spec),
        emergencyStopScope: findEmergencyStopScope(found.live, stoppable),
        ...(await showParameterChanges(
          context,
          found.live,
          archived,
          caller.values.includes(found.live.resource),
        )),
      },
    }),
  });
  const masked = withMaskedSpec(context, detail, {
    snapshot,
    records: first ? [...archived, first] : archived,
    caller,
  });
  const shown = await describeOutsideRun(context, newest, masked, caller);
  const labels = newest.batch ? { [LABELS.batch]: newest.batch } : undefined;
  const metadata = { name: ref.name, uid, labels };
  return withReplacement(context, { metadata }, await maskGates(shown));
}

async function getEarlierAttempt(
  services: CoreServices,
  { clusterUid, uid, resource }: WorkloadSnapshot,
  attempt: number,
  caller: Caller & CallerWith<'runAgain' | 'values' | 'logs'>,
): Promise<WorkloadDetail> {
  const { history, liveWorkloads } = services;
  const record = await history.get({ clusterUid, workloadUid: uid, attempt });
  if (!record) throw attemptNotFoundError(resource.name, attempt);
  const usage = await services.usage.get(uid, attempt);
  const snapshot = liveWorkloads.getArchivedSnapshot(record);
  const detail = toWorkloadDetail(
    snapshot,
    [],
    buildViewContext(services, caller),
  );
  return describeOutsideRun(services, snapshot, {
    ...withMaskedSpec(services, detail, { snapshot, caller }),
    ...(usage && { usage }),
  });
}

/** Adds problems with approvers to the gates that wait for people. */
async function withApproverProblems(
  services: CoreServices,
  { authors, resource }: WorkloadSnapshot,
  detail: WorkloadDetail,
): Promise<WorkloadDetail> {
  const waiting = detail.gateHistory.filter(
    ({ state, terms }) => state === 'Waiting' && terms.mode !== 'Policy',
  );
  const { unknownRequester = services.settings.unknownRequester } =
    findKnownConnection(services.clusters, resource) ?? {};
  const checks = await services.approverValidator.check(
    waiting.map(({ terms }) => ({ ...terms, authors, unknownRequester })),
  );
  return {
    ...detail,
    gateHistory: detail.gateHistory.map(gate => {
      const approverProblems = [
        ...(gate.approverProblems ?? []),
        ...(checks[waiting.indexOf(gate)]?.problems ?? []),
      ];
      return approverProblems.length > 0 ? { ...gate, approverProblems } : gate;
    }),
  };
}

/** Describes a workload right after its launch, when the caches may not have it yet. */
export async function describeLaunched(
  context: CallContext,
  { store, workload, warnings = [], isRemoved }: LaunchedWorkload,
): Promise<WorkloadDetail> {
  const { callers, liveWorkloads } = context;
  const caller = await callers.resolve(context.credentials, {
    ...VALUE_PERMISSIONS,
    runAgain: CONTROL_PERMISSIONS.runAgain,
  });
  const record =
    isRemoved &&
    (await context.history.findByName({
      ...workload.metadata,
      cluster: store.name,
    }));
  const snapshot = record
    ? liveWorkloads.getArchivedSnapshot(record)
    : liveWorkloads.getSnapshot(store, workload);
  const { attempt, status } = snapshot;
  const attempts = [{ attempt, ...computeStanding(status) }];
  const detail = toWorkloadDetail(
    snapshot,
    attempts,
    buildViewContext(context, caller),
  );
  return {
    ...withMaskedSpec(context, detail, { snapshot, caller }),
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Returns an attempt with the location of its files, if the caller may read the workload. Pass `readable` if known. */
export async function loadAttempt(
  context: CallContext,
  ref: WorkloadRef & { attempt: number },
  readable?: AllowedWorkloads,
): Promise<AttemptSnapshot> {
  const { attempts, permissions } = context;
  const caller = readable
    ? { readable }
    : await permissions.authorize(context.credentials, {
        readable: agentWorkloadReadPermission,
      });
  const found = await findWorkload(context, ref, caller);
  const snapshot =
    found.kind === 'live'
      ? await attempts.getLive(found.live, ref.attempt)
      : await readArchived(context, found.record, ref.attempt);
  if (!snapshot) throw attemptNotFoundError(ref.name, ref.attempt);
  const store = context.clusters.get(ref.cluster);
  return limitToConnection(
    snapshot,
    store && getConnection(store, ref.namespace),
  );
}

/** A large record takes long to read, so this reuses the one that named the workload. */
async function readArchived(
  { attempts }: CoreServices,
  newest: AttemptRecord,
  attempt: number,
): Promise<AttemptSnapshot | undefined> {
  return attempt === newest.attempt
    ? attempts.fromRecord(newest)
    : attempts.getEarlier(newest, attempt);
}

/** An attempt with its graph. Its parameters are protected like artifacts, as are the steps' values in a connected namespace. */
export async function getAttemptView(
  context: CallContext,
  ref: WorkloadRef & { attempt: number },
): Promise<AttemptView> {
  const snapshot = await loadAttempt(context, ref);
  const view: AttemptView = {
    ...snapshot.view,
    ...(snapshot.hasPipelineChanged?.() && { pipelineChanged: true }),
  };
  if (snapshot.kind?.usesConnection) {
    const access = await context.permissions.authorize(
      context.credentials,
      CONTENT_PERMISSIONS,
    );
    const disclosure = getDisclosure(access, snapshot.resource, true);
    const mask = await getAttemptMask(context, snapshot);
    view.nodes = view.nodes.map(node =>
      redactNode(maskNodeValues(node, mask), disclosure),
    );
    view.message &&= redactMessage(
      maskSentence(view.message, mask),
      disclosure,
    );
  }
  return {
    ...view,
    ...(await showParameters(context, snapshot)),
    ...(await showOutputs(context, snapshot)),
  };
}

async function findWorkload(
  context: CallContext,
  ref: WorkloadRef,
  { readable }: { readable: AllowedWorkloads },
): Promise<WorkloadLookup> {
  const live = await context.liveWorkloads.read(ref);
  if (live && readable.includes(live.resource)) return { kind: 'live', live };
  const record = live ? undefined : await context.history.findByName(ref);
  if (record && readable.includes(toArchivedResource(record)))
    return { kind: 'archived', record };
  const visible = await context.namespacePermissions.getVisible(
    context.credentials,
  );
  // Only callers who may see the namespace learn its owner, or that the backend can't read it.
  if (!isAllowedIn(visible, ref)) throw createWorkloadNotFoundError(ref);
  if (live || record) visible.assertDecided?.(ref);
  else context.liveWorkloads.assertMissing(ref);
  // It must not depend on whether the run exists.
  const { roles } = visible;
  const holders = roles.listRunHolders(agentWorkloadReadPermission, {
    cluster: ref.cluster,
    namespace: ref.namespace,
    name: ref.name,
    ...(isRequestId(ref.name) && { privateKind: 'request' }),
  });
  throw createWorkloadNotFoundError(
    ref,
    roles.isAmong(holders) ? undefined : roles.describe(holders),
  );
}

export function buildViewContext(
  services: CoreServices,
  caller: ViewContext['caller'],
): ViewContext {
  const { clock, liveWorkloads } = services;
  return {
    caller,
    now: clock.now(),
    getTitle: scope => liveWorkloads.getPipelineTitle(scope),
    findByWorkflow: (cluster, ref) =>
      liveWorkloads.findByWorkflow(cluster, ref),
    getConnection: ref => findKnownConnection(services.clusters, ref),
    getSearchValues: snapshot => services.liveSearchValues.get(snapshot),
  };
}

/** Many namespaces have more combinations than values. Then one scope for each value is enough, but reads the archive three more times. */
async function listArchivedScopes(
  history: CallContext['history'],
  filter: ReturnType<typeof buildArchiveQuery>['filter'],
): Promise<ArchivedRunScope[]> {
  const scopes = await history.listRunScopes({
    filter,
    limit: MAX_FILTER_SCOPES,
  });
  if (scopes.length < MAX_FILTER_SCOPES) return scopes;
  return history.listScopePerValue({ filter, limit: MAX_FILTER_VALUES });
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
    return [...new Set(pipelines)].map(pipeline => ({
      ...toResourceView(resource),
      pipeline,
    }));
  });
}

function attemptNotFoundError(name: string, attempt: number): NotFoundError {
  return new NotFoundError(`The run ${name} has no attempt ${attempt}`);
}
