import type { Knex } from 'knex';
import {
  agentWorkloadReadPermission,
  type DecidedGate,
  type GateReport,
  type ShownGateState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  groupGateStatistics,
  computeGateStatistics,
} from '../../domain/gate/statistics';
import {
  AFTER_CURSOR_SQL,
  NEWEST_FIRST,
  parseGateEvaluation,
  type GateEvaluation,
  type GateEvaluationRow,
} from '../../policy/GateEvaluationStore';
import type { GateServices } from './services';
import { isUserOrGroup } from '../../domain/pipeline/connected/launchers';
import { toStorable } from '../../storage/history/storable';
import { redactName } from '../../domain/run/masking/redactText';
import { isStartGate } from '../../domain/run/start/startGateId';
import { getDisclosure } from '../masking/disclosure';
import { includesRef } from '../permissions/refs';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';
import { applyFilter } from '../../storage/history/filterSql';
import type { CallContext, CallerWith } from '../callers/CallerResolver';
import { VALUE_PERMISSIONS } from '../views/buildViewContext';
import { toGateResource } from './toGateResource';
import {
  searchDecisions,
  showDecision,
  withDecidedRuns,
  type ShownDecision,
} from './decidedRuns';

const DAY_MS = 86_400_000;
/** Enough for a busy month. More would take long to add up. */
const MAX_REPORT_GATES = 10_000;
/** The most rows that one request scans for gates that the caller may read. */
const MAX_SCANNED_ROWS = 1_000;
const PAGE_SIZE = 25;

/** The values of the column `outcome` behind the states that it doesn't have. */
const RECORDED_OUTCOMES: Partial<Record<ShownGateState, string>> = {
  Changed: 'Approved',
  NothingApproved: 'Approved',
  NothingProposed: 'Approved',
  Revoked: 'Approved',
  SentBack: 'Rejected',
};

type Position = Pick<GateEvaluation, 'at' | 'workflowUid' | 'nodeId'>;

function encodeGateCursor({ at, workflowUid, nodeId }: Position): string {
  return [at, workflowUid, nodeId].join(' ');
}

function decodeGateCursor(cursor: string | undefined): Position | undefined {
  const [at, workflowUid, nodeId] = cursor?.split(' ') ?? [];
  return at && workflowUid && nodeId !== undefined
    ? { at, workflowUid, nodeId }
    : undefined;
}

/** Filters of the ended gates. */
interface DecidedGatesQuery {
  cursor?: string;
  cluster?: string;
  namespace?: string;
  pipeline?: string;
  by?: string;
  shown?: ShownGateState[];
  q?: string;
  withRuns?: boolean;
}

/** A page of the gates that ended, the newest first. */
export async function listDecidedGates(
  context: CallContext<GateServices>,
  query: DecidedGatesQuery,
): Promise<{ items: DecidedGate[]; nextCursor?: string }> {
  const { cursor, by, shown, q, withRuns } = query;
  const caller = await context.callers.resolve(
    context.credentials,
    VALUE_PERMISSIONS,
  );
  context.audience.add(caller);
  const names = getClusterNames(context);
  const readable = selectReadable(context, caller.readable, {
    cluster: query.cluster,
    namespace: query.namespace,
  });
  const items: ShownDecision[] = [];
  const toPage = async (end?: Position) => ({
    items: withRuns
      ? await withDecidedRuns(context, items, caller)
      : items.map(({ gate }) => gate),
    ...(end && { nextCursor: encodeGateCursor(end) }),
  });
  let last = decodeGateCursor(cursor);
  for (let read = 0; read < MAX_SCANNED_ROWS; read += PAGE_SIZE) {
    const rows = (await listRowsAfter(readable, last, query)).map(row => {
      const record = parseGateEvaluation(row.record);
      return { row, record, position: { ...record, nodeId: row.node_id } };
    });
    const decisions = await Promise.all(
      rows.flatMap(({ row, record, position }) => {
        const cluster = names.get(row.cluster_uid);
        const gate =
          cluster &&
          toDecidedGate(context, { ...row, cluster }, record, caller);
        if (!gate || (by && !includesRef(gate.by, by))) return [];
        const isConnected = isConnectedGate(context, cluster, record);
        const stored = { gate, openedAt: record.openedAt, isConnected };
        return showDecision(context, stored, caller).then(decision => ({
          ...decision,
          position,
        }));
      }),
    );
    const wanted = decisions.filter(
      ({ gate }) => shown?.includes(gate.standing ?? gate.outcome) ?? true,
    );
    const found = q
      ? await searchDecisions(context, wanted, q, caller)
      : wanted;
    for (const decision of found)
      if (items.push(decision) === PAGE_SIZE) return toPage(decision.position);
    last = rows.at(-1)?.position;
    if (rows.length < PAGE_SIZE) return toPage();
  }
  // The id of a gate contains the name of its workload, which the caller may not read.
  return toPage(last && { ...last, nodeId: '' });
}

/** Undefined if the caller may not read its workload. */
function toDecidedGate(
  services: GateServices,
  { cluster, pipeline, outcome }: GateEvaluationRow & { cluster: string },
  gate: GateEvaluation,
  caller: CallerWith<'readable' | 'values' | 'logs'>,
): DecidedGate | undefined {
  const { input } = gate;
  const { requester } = input;
  const { objective, namespace, name } = input.workload;
  const ref = { cluster, namespace, name };
  const resource = toGateResource({ cluster, pipeline }, gate);
  if (!caller.readable.includes(resource)) return undefined;
  const isConnected = isConnectedGate(services, cluster, gate);
  const disclosure = getDisclosure(caller, resource, isConnected);
  return {
    ...ref,
    pipeline,
    objective: objective.slice(0, 200),
    ...(requester !== undefined && { requester }),
    ...(input.target && { target: input.target.entityRef }),
    uid: gate.workloadUid,
    nodeId: gate.nodeId,
    ...(isStartGate(gate.nodeId) && { beforeStart: true }),
    gateName: redactName(gate.title ?? input.gate.name, disclosure),
    ...(gate.answers && disclosure.values && { answers: gate.answers }),
    ...(input.nothingProposed &&
      gate.byPolicy &&
      gate.outcome === 'Approved' && { nothingProposed: true }),
    attempt: input.gate.attempt,
    outcome: gate.isBypassed ? gate.outcome : outcome,
    ...(gate.isBypassed && { isBypassed: true }),
    by: gate.by,
    at: gate.at,
  };
}

/** Older releases didn't mark the gates of a connected namespace. */
function isConnectedGate(
  { clusters }: GateServices,
  cluster: string | undefined,
  { isConnected, input }: GateEvaluation,
): boolean {
  if (isConnected !== undefined) return isConnected;
  const found = clusters
    .get(cluster ?? '')
    ?.resolve(input.workload.namespace, []);
  return Boolean(found?.kind === 'connected' || found?.pattern);
}

/** How the gates of the last days ended, among the runs and environments that the caller may see. */
export async function getGateReport(
  context: CallContext<GateServices>,
  days: number,
): Promise<GateReport> {
  const { credentials, permissions, namespacePermissions, clock } = context;
  const [visible, { readable }] = await Promise.all([
    namespacePermissions.getVisible(credentials),
    permissions.authorize(credentials, {
      readable: agentWorkloadReadPermission,
    }),
  ]);
  const names = getClusterNames(context);
  const since = new Date(clock.now().getTime() - days * DAY_MS);
  const rows: GateEvaluationRow[] = await selectReadable(context, readable, {})
    .where('at', '>=', since.toISOString())
    .orderBy('at', 'desc')
    .limit(MAX_REPORT_GATES)
    .select(
      ...(['cluster_uid', 'namespace', 'pipeline', 'opened_at'] as const),
      ...(['at', 'outcome', 'by_policy', 'approvers', 'rule'] as const),
    );
  const endedGates = rows.flatMap(row => {
    const { cluster_uid: uid, namespace, opened_at: openedAt } = row;
    const cluster = names.get(uid);
    if (cluster === undefined || !visible.includes({ cluster, namespace }))
      return [];
    // SQLite has no booleans.
    return [{ ...row, openedAt, byPolicy: Boolean(row.by_policy) }];
  });
  return {
    all: computeGateStatistics('', endedGates),
    pipelines: groupGateStatistics(endedGates, ({ pipeline }) => pipeline),
    approvers: groupGateStatistics(endedGates, ({ approvers }) => approvers),
    rules: groupGateStatistics(endedGates, ({ rule }) => rule),
  };
}

/** The newest gates after a position. Several gates can end in the same second. */
async function listRowsAfter(
  readable: Knex.QueryBuilder,
  last: Position | undefined,
  { by, shown, ...scope }: DecidedGatesQuery,
): Promise<GateEvaluationRow[]> {
  const rows = readable.clone().orderBy(NEWEST_FIRST).limit(PAGE_SIZE);
  for (const column of ['namespace', 'pipeline'] as const)
    if (scope[column] !== undefined) rows.where(column, scope[column]);
  // These two only narrow the scan. The readers include the deciders, except in rows that an earlier replica wrote.
  if (shown)
    rows.whereIn(
      'outcome',
      shown.map(state => RECORDED_OUTCOMES[state] ?? state),
    );
  if (by && isUserOrGroup(by))
    rows.whereRaw('(readers is null or readers like ?)', [
      `% ${toStorable(by.toLowerCase())} %`,
    ]);
  if (last)
    rows.whereRaw(AFTER_CURSOR_SQL, [last.at, last.workflowUid, last.nodeId]);
  return rows;
}

/** The ended gates of the runs that the caller may read. The rows name their cluster by its UID, and filters by its name. */
function selectReadable(
  services: GateServices,
  readable: AllowedWorkloads,
  scope: { cluster?: string; namespace?: string },
): Knex.QueryBuilder {
  const clusters = [...getClusterNames(services)].filter(
    ([, name]) => name === (scope.cluster ?? name),
  );
  const gates = services.db('gate_cases').whereIn(
    'cluster_uid',
    clusters.map(([uid]) => uid),
  );
  const filter = readable.getFilter(scope);
  if (!filter || clusters.length === 0) return gates;
  const cases = clusters.map(() => 'when ? then ?').join(' ');
  const cluster = services.db.raw(
    `case cluster_uid ${cases} end as cluster`,
    clusters.flat(),
  );
  const query = services.db.from(
    gates.select('*', cluster, 'opened_at as created_at').as('gates'),
  );
  applyFilter(query, filter);
  return query;
}

function getClusterNames(services: GateServices): Map<string, string> {
  return new Map(
    [...services.clusters.values()].map(({ clusterUid, name }) => [
      clusterUid,
      name,
    ]),
  );
}
