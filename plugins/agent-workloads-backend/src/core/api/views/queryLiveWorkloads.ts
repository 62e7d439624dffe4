import {
  WORKLOAD_STATES,
  type ListWorkloadsQuery,
  type WorkloadPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getCurrentDeadline } from '../../domain/gate/deadlines';
import { readKubernetesId } from '../../domain/run/kubernetesId';
import { toKubeTimestamp } from '../../domain/time';
import { isScheduledRunName } from '../../domain/workload/launch/scheduledNames';
import { normalizeTargetRef } from '../../domain/pipeline/target';
import { matchesStateFilter } from '../../domain/workload/standing';
import { includesRef } from '../permissions/refs';
import type {
  WorkloadGroup,
  WorkloadIndex,
  WorkloadIndexRow,
} from '../read/WorkloadIndex';
import { countCronRuns, type CronRuns } from './countCronRuns';
import { createSearchFilter } from './createSearchFilter';
import { paginateRows } from '../read/paginateRows';
import { summarizeRunWait } from '../read/showRunWait';
import { hasEndedSince, type WorkloadSnapshot } from '../read/WorkloadSnapshot';
import { countDecidableGates, type ViewContext } from './workloadViews';

type Filter = (seen: WorkloadSnapshot) => boolean;
/** `only` is for a condition that the API has no parameter for. */
type LiveQuery = ListWorkloadsQuery & { only?: Filter };
type BatchCount = NonNullable<WorkloadPage['batches']>[number];

const DAY_MS = 24 * 60 * 60 * 1000;

export const oneDayBefore = (now: Date): string =>
  toKubeTimestamp(new Date(now.getTime() - DAY_MS));

export const DEFAULT_SORT = '-created';

/**
 * Returns one page of matching workloads in a stable order, and counts over all that the caller may
 * read. Checks permissions once per group, and with the newest first reads only the page's rows.
 */
export function queryLiveWorkloads(
  live: Pick<WorkloadIndex<WorkloadSnapshot>, 'read'>,
  query: LiveQuery,
  context: ViewContext,
): {
  items: WorkloadSnapshot[];
  nextCursor?: string;
  total: number;
  waitingGates: number;
  counts: WorkloadPage['counts'];
  batches?: WorkloadPage['batches'];
  /** By the UID of the run that stands for them. */
  cronRuns?: Map<string, CronRuns>;
} {
  const { sort = DEFAULT_SORT } = query;
  const { newestFirst, lastCreatedFirst, groups } = live.read(context.now);
  const since = oneDayBefore(context.now);
  const counts = {
    waitingForMe: 0,
    waiting: 0,
    running: 0,
    paused: 0,
    failed24h: 0,
    failures24h: 0,
  };
  const filters = buildRowFilters(query, context);
  const matches = ({ source }: WorkloadIndexRow<WorkloadSnapshot>) =>
    filters.every(filter => filter(source));
  const matchingGroups = new Set<WorkloadGroup<WorkloadSnapshot>>();
  const batches = new Map<string, BatchCount>();
  let [total, waitingGates] = [0, 0];
  for (const group of groups) {
    const { rows } = group;
    const [{ source } = {}] = rows;
    if (!source || !context.caller.readable.includes(source.resource)) continue;
    const { state, standing = state } = source;
    const forCaller = countDecidableGates(source, context);
    counts.waitingForMe += forCaller * rows.size;
    if (state === 'Suspended') counts.waiting += rows.size;
    const wait = getWait(source);
    if (state === 'Running' && wait === 'None') counts.running += rows.size;
    if (wait === 'Paused') counts.paused += rows.size;
    if (state === 'Failed') {
      const ended = count(rows, row => hasEndedSince(row.source, since));
      counts.failed24h += ended;
      if (standing === 'Failed') counts.failures24h += ended;
    }
    const gates = countMatchingGates(source, query, forCaller);
    const isWanted = query.waitingForMe === undefined || gates > 0;
    if (!isWanted || !matchesGroupFilters(source, query, context)) continue;
    const size = filters.length > 0 ? count(rows, matches) : rows.size;
    matchingGroups.add(group);
    total += size;
    waitingGates += gates * size;
    if (query.groupBatches && source.batch && size > 0) {
      const key = `${source.batch} ${standing}`;
      const sum = size + (batches.get(key)?.count ?? 0);
      batches.set(key, { id: source.batch, state: standing, count: sum });
    }
  }
  function* found() {
    const listed = new Set<string | undefined>();
    for (const row of sort.endsWith('created')
      ? lastCreatedFirst
      : newestFirst) {
      const key = getFoldKey(row, query);
      if (!matchingGroups.has(row.group) || listed.has(key) || !matches(row))
        continue;
      if (key) listed.add(key);
      const { source, id, cronKey } = row;
      yield { source, id, cronKey, key: getSortKey(source, sort) };
    }
  }
  const isSorted = sort === '-created' || sort === '-began';
  const page = paginateRows(found(), {
    ...query,
    sort,
    ...(isSorted && { total }),
  });
  const items = page.items.map(({ source }) => source);
  const isOnPage = ({ id }: BatchCount) =>
    items.some(({ batch }) => batch === id);
  return {
    ...page,
    items,
    total,
    waitingGates,
    counts,
    ...(query.groupBatches && {
      batches: [...batches.values()].filter(isOnPage),
    }),
    ...(query.groupCronWorkflows && {
      cronRuns: countCronRuns(page.items, matchingGroups, matches),
    }),
  };
}

/** Of the rows with the same key, only the newest is listed. */
function getFoldKey(
  { source, cronKey }: WorkloadIndexRow<WorkloadSnapshot>,
  { groupBatches, groupCronWorkflows }: ListWorkloadsQuery,
): string | undefined {
  if (groupCronWorkflows && cronKey) return cronKey;
  return groupBatches ? source.batch : undefined;
}

function count<T>(all: Iterable<T>, matches: (item: T) => boolean): number {
  let found = 0;
  for (const item of all) if (matches(item)) found++;
  return found;
}

/** How many of a workload's waiting gates match the query. */
function countMatchingGates(
  { openGates }: WorkloadSnapshot,
  { waitingForMe }: ListWorkloadsQuery,
  forCaller: number,
): number {
  if (waitingForMe === undefined) return openGates.length;
  return waitingForMe ? forCaller : openGates.length - forCaller;
}

/** Applies the filters on fields that all workloads of a group share. */
function matchesGroupFilters(
  snapshot: WorkloadSnapshot,
  query: ListWorkloadsQuery,
  context: ViewContext,
): boolean {
  const { resource, state, standing = state } = snapshot;
  return (
    matchesOptional(query.cluster, resource.cluster) &&
    matchesOptional(query.namespace, resource.namespace) &&
    matchesOptional(
      query.owner?.toLowerCase(),
      resource.owner?.toLowerCase(),
    ) &&
    matchesOptional(
      query.requester?.toLowerCase(),
      resource.requester?.toLowerCase(),
    ) &&
    matchesStateFilter(state, query) &&
    matchesOptional(query.wait, getWait(snapshot)) &&
    (!query.shown?.length || query.shown.includes(standing)) &&
    (!query.mine || isMine(snapshot, context))
  );
}

function getWait(snapshot: WorkloadSnapshot): ListWorkloadsQuery['wait'] {
  return summarizeRunWait(snapshot)?.state ?? 'None';
}

function matchesOptional<T>(value: T | undefined, actual: T): boolean {
  return value === undefined || value === actual;
}

/** Builds the query's filters on fields that differ within a group. */
function buildRowFilters(query: LiveQuery, context: ViewContext): Filter[] {
  const { pipeline, schedule, createdSince, createdUntil } = query;
  const { beganSince, beganUntil } = query;
  const { finishedSince, kubernetesId, cronWorkflow, gateless, q } = query;
  const me = context.caller.person?.userEntityRef;
  const target =
    query.target && (normalizeTargetRef(query.target) ?? query.target);
  const matchesSearch = createSearchFilter(q ?? '', context);
  const filters: Array<Filter | '' | false | undefined> = [
    query.only,
    pipeline &&
      (({ spec }) => spec.orchestration.workflowTemplateRef.name === pipeline),
    schedule && (({ resource }) => isScheduledRunName(schedule, resource.name)),
    cronWorkflow && (({ trigger }) => trigger?.cronWorkflow === cronWorkflow),
    gateless !== undefined &&
      (({ kind, status }) =>
        gateless === (!kind.isLaunched && !status.gates?.length)),
    query.startedByMe &&
      (({ resource, submitter }) =>
        me !== undefined && includesRef([me], resource.requester ?? submitter)),
    target && (snapshot => snapshot.target?.() === target),
    kubernetesId &&
      (({ workflow, recordedKubernetesId }) =>
        workflow
          ? readKubernetesId(workflow) === kubernetesId
          : query.groupCronWorkflows === true &&
            recordedKubernetesId === kubernetesId),
    createdSince && (({ createdAt }) => createdAt >= createdSince),
    createdUntil && (({ createdAt }) => createdAt <= createdUntil),
    beganSince && (({ beganAt }) => beganAt >= beganSince),
    beganUntil && (({ beganAt }) => beganAt <= beganUntil),
    finishedSince && (snapshot => hasEndedSince(snapshot, finishedSince)),
    q &&
      (snapshot =>
        context.earlierMatches?.has(snapshot.uid) ||
        context.gateMatches?.has(snapshot.uid) ||
        matchesSearch(snapshot)),
  ];
  return filters.flatMap(filter => filter || []);
}

function isMine(
  { resource }: WorkloadSnapshot,
  { caller }: ViewContext,
): boolean {
  const { person } = caller;
  if (!person) {
    return false;
  }
  const { userEntityRef, ownershipEntityRefs } = person;
  return (
    includesRef([userEntityRef, ...ownershipEntityRefs], resource.owner) ||
    includesRef([userEntityRef], resource.requester)
  );
}

function getSortKey(snapshot: WorkloadSnapshot, sort: string): string {
  switch (sort.replace('-', '')) {
    case 'began':
      return snapshot.beganAt;
    case 'name':
      return snapshot.resource.name;
    case 'owner':
      return snapshot.resource.owner?.toLowerCase() ?? '';
    case 'pipeline':
      return snapshot.spec.orchestration.workflowTemplateRef.name;
    case 'state':
      return String(WORKLOAD_STATES.indexOf(snapshot.state));
    case 'deadline':
      return getDeadlineSortKey(snapshot, sort.startsWith('-') ? '' : '~');
    default:
      return snapshot.createdAt;
  }
}

/** Gates without a deadline sort by age. Workloads without a waiting gate come last in both directions. */
function getDeadlineSortKey(
  { openGates }: WorkloadSnapshot,
  last: string,
): string {
  const times = openGates.map(
    ({ gate, trusted }) =>
      getCurrentDeadline(trusted ?? gate).toISOString() + gate.openedAt,
  );
  return times.sort()[0] ?? last;
}
