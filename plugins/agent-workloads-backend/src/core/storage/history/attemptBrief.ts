import type { Knex } from 'knex';
import type { RunTrace } from '../../domain/run/runTrace';
import type { AttemptKey, AttemptRecord } from './records';

/** With fewer steps, the whole record is as quick to read. */
const MIN_STEPS = 50;

/** An attempt's values, people and gates, without its steps and files. */
export type AttemptBrief = Pick<
  AttemptRecord,
  | 'attempt'
  | 'authors'
  | 'createdAt'
  | 'ended'
  | 'finishedAt'
  | 'hasLostDetails'
  | 'isRebuilt'
  | 'lineage'
  | 'parameters'
  | 'phase'
  | 'requester'
  | 'spec'
  | 'startedAt'
  | 'status'
  | 'workflow'
> & { trace?: Pick<RunTrace, 'parameters' | 'isConnected'> };

/** Only an ended attempt gets one: during a rolling update, the previous release changes the others' records alone. */
export function toBriefColumn(record: AttemptRecord): string | null {
  if (!record.ended || record.isRebuilt || record.nodes.length < MIN_STEPS)
    return null;
  const { nodes: _nodes, artifacts: _artifacts, trace, ...rest } = record;
  const { parameters, isConnected } = trace ?? {};
  const brief: AttemptBrief = {
    ...rest,
    trace: trace && { parameters, isConnected },
  };
  return JSON.stringify(brief);
}

/** Newest attempt first. */
export async function listAttemptBriefs(
  db: Knex,
  { clusterUid, workloadUid }: Omit<AttemptKey, 'attempt'>,
): Promise<AttemptBrief[]> {
  const rows: Array<{ json: string }> = await db('attempts')
    .where({ cluster_uid: clusterUid, workload_uid: workloadUid })
    .orderBy('attempt', 'desc')
    .select(db.raw('coalesce(brief, record) as json'));
  return rows.map(({ json }) => JSON.parse(json));
}
