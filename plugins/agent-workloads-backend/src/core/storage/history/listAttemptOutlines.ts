import type {
  AttemptSummary,
  Standing,
  WorkloadState,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { computeStanding } from '../../domain/workload/standing';
import { type AttemptRow, TABLE } from './attemptRow';
import type { AttemptKey, AttemptRecord } from './records';

/** How an attempt stands, without its large record. */
export type AttemptOutline = AttemptSummary & Pick<AttemptRecord, 'ended'>;

type Columns = Pick<
  AttemptRow,
  'attempt' | 'ended' | 'started_at' | 'finished_at'
> & {
  phase: WorkloadState;
  standing: Standing | null;
};

/** Newest attempt first. */
export async function listAttemptOutlines(
  db: Knex,
  { clusterUid, workloadUid }: Omit<AttemptKey, 'attempt'>,
): Promise<AttemptOutline[]> {
  const rows: Columns[] = await db(TABLE)
    .where({ cluster_uid: clusterUid, workload_uid: workloadUid })
    .orderBy('attempt', 'desc')
    .select(
      'attempt',
      'ended',
      'phase',
      'standing',
      'started_at',
      'finished_at',
    );
  return rows.map(row => ({
    attempt: row.attempt,
    // SQLite returns a number.
    ended: Boolean(row.ended),
    phase: row.phase === 'Rejected' ? 'Failed' : row.phase,
    state: row.phase,
    standing: row.standing ?? undefined,
    startedAt: row.started_at ?? undefined,
    finishedAt: row.finished_at ?? undefined,
  }));
}

export function toAttemptOutline(record: AttemptRecord): AttemptOutline {
  const { attempt, ended, status, phase, startedAt, finishedAt } = record;
  const standing = computeStanding({ ...status, phase });
  return { attempt, ended, ...standing, startedAt, finishedAt };
}
