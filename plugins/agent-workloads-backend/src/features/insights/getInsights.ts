import { isDeepStrictEqual } from 'node:util';
import {
  agentWorkloadReadPermission,
  isRequestId,
  type Insights,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findClusterProblem } from '../../core/api/inventory/cacheGaps';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { findRevocation } from '../../core/api/views/findRevocation';
import type { AttemptRecord } from '../../core/storage/history/records';
import { addDays, toLocalDay } from '../../core/domain/rules/days';
import { createTemplateLookup } from '../../core/kube/templates';
import {
  narrowFilter,
  SCOPE_COLUMNS,
} from '../../core/storage/history/narrowFilter';
import type {
  UsageLoss,
  UsageOfDay,
} from '../../core/storage/usage/UsageStore';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { InsightServices } from './services';
import type { DayKey, InsightStore } from './InsightStore';
import { PullRequestStore } from '../pullRequests';
import { addUp, getWait, toFigures, type Sums } from './sums';

const MAX_GROUPS = 100;

type Row = DayKey & Sums;

const getPipelineKey = ({ cluster, namespace, pipeline }: DayKey) =>
  `${cluster}/${namespace}/${pipeline}`;
const getDayKey = (row: DayKey) =>
  `${row.day}/${getPipelineKey(row)}/${row.owner}`;

/** The figures of a week, from the runs that the caller may read. */
export async function getInsights(
  context: CallContext<InsightServices>,
  store: InsightStore,
  { weeksAgo = 0 }: { weeksAgo?: number },
): Promise<Insights> {
  const { credentials, clock, liveWorkloads } = context;
  const { timeZone } = context.settings;
  const { readable } = await context.permissions.authorize(credentials, {
    readable: agentWorkloadReadPermission,
  });
  const [filter, policyFilter] = [
    readable.getFilter(),
    readable.getPolicyFilter(),
  ].map(each => each && narrowFilter(each, SCOPE_COLUMNS));
  const isCatchingUp = await store.update();
  const firstDay = await store.getFirstDay();
  const to = addDays(toLocalDay(clock.now(), timeZone), -7 * weeksAgo);
  const from = addDays(to, -6);
  const start = from < firstDay ? firstDay : from;
  const [days, costs, losses, merged, deleted] = await Promise.all([
    store.listDays(start, to, filter),
    context.usageStore.listDays(start, to, {}, filter && { filter, timeZone }),
    context.usageStore.listLosses({ from: start, to }),
    new PullRequestStore(context).countMerged(start, to, filter),
    store.listDeletedRequests(start, to, filter),
  ]);
  const revoked = await listRevoked(context, deleted);
  const rows = [
    ...joinCosts(
      days.map(row => withoutOthersRequest(row, readable)),
      costs,
      row => runsNoPod(context, row),
    ),
    ...merged.days,
    ...revoked.filter(({ day }) => start <= day && day <= to),
    ...(weeksAgo === 0 ? listWaiting(context, readable, to) : []),
  ];
  const byDay = Array.from({ length: 7 }, (_, index) => addDays(from, index))
    .filter(day => day >= start)
    .map(day => {
      const lost = losses.filter(
        loss => loss.firstDay <= day && day <= loss.lastDay,
      );
      const items = rows.filter(row => row.day === day);
      return { day, sums: addUp(withLosses(items, lost)) };
    });
  const pipelines = groupBy(rows, getPipelineKey);
  const teams = groupBy(rows, row => row.owner);
  const visible = await context.namespacePermissions.getVisible(credentials);
  return {
    from,
    to,
    timeZone,
    isCatchingUp,
    ...(from < firstDay && { prunedBefore: firstDay }),
    ...(merged.unknown > 0 && { unknownPullRequests: merged.unknown }),
    isPartial: !isDeepStrictEqual(policyFilter, readable.getPolicyFilter()),
    incomplete: [...context.clusters.values()].flatMap(cluster => {
      const { name } = cluster;
      const message = findClusterProblem(cluster, ['workloads'], visible);
      return message && weeksAgo === 0 ? [{ cluster: name, message }] : [];
    }),
    total: toFigures(byDay.map(({ sums }) => sums)),
    days: byDay.map(({ day, sums }) => ({ day, ...toFigures([sums]) })),
    pipelineCount: pipelines.length,
    pipelines: pipelines.slice(0, MAX_GROUPS).map(({ first, items }) => {
      const { cluster, namespace, pipeline } = first;
      const scope = { cluster, namespace, pipeline };
      const title = liveWorkloads.getPipelineTitle(scope);
      const lost = losses.filter(loss => loss.cluster === cluster);
      return { ...scope, title, ...toFigures(withLosses(items, lost)) };
    }),
    teamCount: teams.length,
    teams: teams.slice(0, MAX_GROUPS).map(({ first, items }) => ({
      owner: first.owner || undefined,
      ...toFigures(withLosses(items, losses)),
    })),
  };
}

/** Sums have no kind of run, and the longest wait has a title that the namespace's owner may not read in a request. */
function withoutOthersRequest(row: Row, readable: AllowedWorkloads): Row {
  const { name = '' } = row.longestWait ?? {};
  return isRequestId(name) &&
    !readable.includes({ ...row, name, privateKind: 'request' })
    ? { ...row, longestWait: undefined }
    : row;
}

/** A revoked approval counts on the day that it was given. */
async function listRevoked(
  context: CallContext<InsightServices>,
  deleted: readonly AttemptRecord[],
): Promise<Row[]> {
  const rows: Row[] = [];
  for (const record of deleted) {
    const { cluster, namespace, owner = '', status } = record;
    const approvals = (status.gates ?? []).flatMap(({ state, resolution }) =>
      state === 'Approved' && resolution ? resolution : [],
    );
    if (approvals.length === 0) continue;
    if (!(await findRevocation(context, context.attempts.fromRecord(record))))
      continue;
    for (const { at } of approvals)
      rows.push({
        day: toLocalDay(at, context.settings.timeZone),
        cluster,
        namespace,
        pipeline: record.pipeline.name,
        owner: owner.toLowerCase(),
        revoked: 1,
      });
  }
  return rows;
}

function listWaiting(
  context: CallContext<InsightServices>,
  readable: AllowedWorkloads,
  day: string,
): Row[] {
  const now = context.clock.now();
  const { newestFirst } = context.liveWorkloads.list.read(now);
  return newestFirst.flatMap(({ source }) => {
    const { resource, openGates, uid, attempt, spec } = source;
    if (openGates.length === 0 || !readable.includes(resource)) return [];
    const { cluster, namespace, name, owner = '' } = resource;
    const run = { cluster, namespace, name, workloadUid: uid, attempt, spec };
    const pipeline = spec.orchestration.workflowTemplateRef.name;
    const key = {
      day,
      cluster,
      namespace,
      pipeline,
      owner: owner.toLowerCase(),
    };
    return openGates.flatMap(({ trusted }) => {
      if (!trusted || trusted.resolution) return [];
      const wait = getWait(run, trusted, now.toISOString());
      return [{ ...key, longestWait: { ...wait, isWaiting: true } }];
    });
  });
}

/** True for a pipeline that has nothing but gates, like that of requests. */
function runsNoPod(
  { clusters }: CallContext<InsightServices>,
  row: DayKey,
): boolean {
  const store = clusters.get(row.cluster);
  const lookup = store && createTemplateLookup(store, row.namespace);
  const pipeline =
    lookup?.(row.pipeline, false) ?? lookup?.(row.pipeline, true);
  const templates = pipeline?.spec.templates ?? [];
  return (
    templates.length > 0 &&
    templates.every(
      ({ suspend, dag, steps }) =>
        suspend ?? (dag?.tasks ?? steps?.flat())?.every(task => task.template),
    )
  );
}

/** Runs of a pipeline that reported no usage that day have an unknown cost, so any sum with them is a lower bound. */
function joinCosts(
  days: readonly Row[],
  costs: readonly UsageOfDay[],
  isFree: (row: Row) => boolean,
): Row[] {
  const rows: Row[] = [...days];
  const byKey = new Map<string, Row>();
  for (const row of days) {
    row.isCostLowerBound = Boolean(row.runs) && !isFree(row);
    byKey.set(getDayKey(row), row);
  }
  for (const cost of costs) {
    const { day, cluster, namespace, pipeline, owner } = cost;
    const known = byKey.get(getDayKey(cost));
    const row: Row = known ?? { day, cluster, namespace, pipeline, owner };
    if (!known) rows.push(row);
    row.isCostLowerBound = cost.isLowerBound;
    if (cost.costUsd > 0 || !cost.isLowerBound) row.costUsd = cost.costUsd;
  }
  return rows;
}

/** A restore may have lost runs of which no row is left. */
function withLosses(
  items: readonly Sums[],
  losses: readonly UsageLoss[],
): Sums[] {
  return [...items, { isCostLowerBound: losses.length > 0 }];
}

/** The group with the most runs first. */
function groupBy(rows: readonly Row[], getKey: (row: Row) => string) {
  const groups = new Map<string, { first: Row; items: Row[]; runs: number }>();
  for (const row of rows) {
    const key = getKey(row);
    const group = groups.get(key) ?? { first: row, items: [], runs: 0 };
    group.items.push(row);
    group.runs += row.runs ?? 0;
    groups.set(key, group);
  }
  return [...groups.values()].sort(
    (a, b) => b.runs - a.runs || (getKey(a.first) < getKey(b.first) ? -1 : 1),
  );
}
