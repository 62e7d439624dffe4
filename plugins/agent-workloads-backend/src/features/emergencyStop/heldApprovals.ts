import type {
  HeldApprovalPage,
  RevocationRequest,
  RevocationResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { revokeApprovals } from '../../core/api/control/deleteWorkload';
import { truncateObjective } from '../../core/api/views/workloadViews';
import type { StoredStop } from '../../core/domain/workload/storedStops';
import { decodeCursor, encodeCursor } from '../../core/storage/history/cursor';
import { applyFilter } from '../../core/storage/history/filterSql';
import type {
  AttemptRecord,
  HistoryFilter,
} from '../../core/storage/history/records';
import type { EmergencyStopServices } from './services';

export interface HeldApprovalQuery {
  received?: boolean;
  cursor?: string;
  limit?: number;
}

const NEWEST_FIRST = { column: 'created', descending: true } as const;
const REVOCATION_BATCH_SIZE = 200;

/** Without a filter, it has those of all workloads. */
export async function countHeldApprovals(
  db: Knex,
  stop: StoredStop,
  filter: HistoryFilter | undefined,
): Promise<HeldApprovalPage['counts']> {
  const count = async (received: boolean) => {
    const row = await selectHeld(db, stop, { received, filter })
      .count({ total: '*' })
      .first();
    return Number(row?.total ?? 0);
  };
  return { notReceived: await count(false), received: await count(true) };
}

export async function listHeldApprovals(
  { db, liveWorkloads }: EmergencyStopServices,
  stop: StoredStop,
  filter: HistoryFilter | undefined,
  { received = false, cursor, limit = 25 }: HeldApprovalQuery,
): Promise<Omit<HeldApprovalPage, 'counts'>> {
  const from = decodeCursor(cursor, NEWEST_FIRST);
  const query = selectHeld(db, stop, { received, filter })
    .orderBy('created_at', 'desc')
    .orderBy('workload_uid', 'desc')
    .limit(limit + 1);
  if (from)
    query.whereRaw('(created_at, workload_uid) < (?, ?)', [
      from.value,
      from.key,
    ]);
  const rows: string[] = await query.pluck('record');
  const records: AttemptRecord[] = rows
    .slice(0, limit)
    .map(row => JSON.parse(row));
  const last = rows.length > limit ? records.at(-1) : undefined;
  return {
    items: records.map(record => {
      const { cluster, namespace, name, workloadUid: uid } = record;
      const outcomes = liveWorkloads
        .getArchivedSnapshot(record)
        .gates()
        .flatMap(({ trusted }) => trusted?.resolution ?? []);
      return {
        id: name,
        workload: { cluster, namespace, name, uid },
        title: truncateObjective(record.spec.objective),
        pipeline: record.pipeline.name,
        requester: record.requester,
        approvedBy: [...new Set(outcomes.flatMap(({ by }) => by))],
        approvedAt: outcomes.at(-1)?.at,
      };
    }),
    nextCursor:
      last &&
      encodeCursor(NEWEST_FIRST, {
        value: last.createdAt,
        key: last.workloadUid,
      }),
  };
}

export async function revokeHeldApprovals(
  services: EmergencyStopServices,
  stop: StoredStop,
  { ids = [], allNotReceived }: RevocationRequest,
  by: string,
): Promise<RevocationResult> {
  const { db } = services;
  const selected: HistoryFilter = { column: 'name', values: ids };
  const queries = [
    selectHeld(db, stop, { filter: selected }),
    ...(allNotReceived ? [selectHeld(db, stop, { received: false })] : []),
  ];
  const notHeld = new Set(ids);
  let revoked = 0;
  for (const query of queries)
    for (;;) {
      // A revoked approval no longer matches, so this is always the next batch.
      const batch: Array<Record<'cluster' | 'name' | 'uid', string>> =
        await query
          .clone()
          .limit(REVOCATION_BATCH_SIZE)
          .select('cluster', 'name', { uid: 'workload_uid' });
      await revokeApprovals(services, batch, by);
      batch.forEach(({ name }) => notHeld.delete(name));
      revoked += batch.length;
      if (batch.length < REVOCATION_BATCH_SIZE) break;
    }
  return { revoked, notHeld: [...notHeld] };
}

/**
 * The approved requests that leave something for their client to do. They come from the archive, because an approval
 * outlives its workload. A stop terminates the approved runs that haven't completed.
 */
function selectHeld(
  db: Knex,
  { scope, formerCluster }: StoredStop,
  { received, filter }: { received?: boolean; filter?: HistoryFilter },
): Knex.QueryBuilder {
  const requests = db('requests')
    .whereRaw('requests.id = attempts.name')
    .whereRaw('requests.workload_uid = attempts.workload_uid')
    .where({
      deleted_by: null,
      is_carried_out: false,
      is_run_by_backend: false,
    });
  if (received !== undefined) requests.where({ is_received: received });
  const query = db('attempts')
    .where({ attempt: 1, phase: 'Completed' })
    .whereExists(requests);
  if (scope.cluster)
    query.whereIn('cluster', [scope.cluster, formerCluster ?? scope.cluster]);
  for (const column of ['namespace', 'pipeline'] as const)
    if (scope[column] !== undefined) query.where(column, scope[column]);
  if (filter) applyFilter(query, filter);
  return query;
}
