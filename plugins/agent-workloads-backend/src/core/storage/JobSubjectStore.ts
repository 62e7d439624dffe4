import type { Knex } from 'knex';
import type { JobKey } from '../domain/job/Job';
import { findMissingUntil, type SubjectResult } from '../domain/job/subjects';
import { DAY_MS } from '../domain/time';

/** A job in a cluster. One that was deleted and created again has another UID, and starts without results. */
export type JobPlace = JobKey & { clusterUid: string; uid?: string };

interface Row {
  cluster_uid: string;
  namespace: string;
  kind: JobKey['kind'];
  name: string;
  subject: string;
  uid: string;
  state: SubjectResult['state'];
  at: string;
  rank: string;
  run: string | null;
  dismissed_by: string | null;
  missing_until: string | null;
  expires_at: string;
}

export const SUBJECTS_TABLE = 'job_subjects';
const PRIMARY_KEY = [
  'cluster_uid',
  'namespace',
  'kind',
  'name',
  'subject',
] as const;
/** Covers a backfill of a quarter. */
const TIME_RETENTION_MS = 100 * DAY_MS;
/** SQLite takes at most 500 rows at once. */
const BATCH_SIZE = 400;

/** What became of each scheduled time of a job, or of each set of a template's values. */
export class JobSubjectStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Results can arrive in any order, and more than once. The latest is kept, and within a second the later attempt. */
  async record(
    results: ReadonlyArray<{
      job: JobPlace;
      result: SubjectResult;
      attempt?: number;
    }>,
  ): Promise<void> {
    const rows = results.map(({ job, result, attempt = 0 }): Row => {
      const { subject, state, at, run = null } = result;
      const keptMs = job.kind === 'Template' ? DAY_MS : TIME_RETENTION_MS;
      const order = `${at} ${`${attempt}`.padStart(6, '0')}`;
      return {
        ...toKeyColumns(job),
        subject,
        state,
        at,
        run,
        uid: job.uid ?? '',
        // Neither a missed time nor a rejected run replaces what a run has done.
        rank: {
          Missed: '0',
          Dismissed: '1',
          Succeeded: `${order} 0`,
          Stopped: `${order} 1`,
          Failed: `${order} 2`,
        }[state],
        dismissed_by: null,
        missing_until:
          findMissingUntil(job.kind, result)?.toISOString() ?? null,
        expires_at: new Date(Date.parse(at) + keptMs).toISOString(),
      };
    });
    for (let at = 0; at < rows.length; at += BATCH_SIZE)
      await this.#db<Row>(SUBJECTS_TABLE)
        .insert(rows.slice(at, at + BATCH_SIZE))
        .onConflict(PRIMARY_KEY)
        .merge()
        .whereRaw(
          "??.rank < excluded.rank or (??.uid not in ('', excluded.uid) and excluded.uid <> '')",
          [SUBJECTS_TABLE, SUBJECTS_TABLE],
        );
  }

  async has(job: JobPlace, subject: string): Promise<boolean> {
    return Boolean(await this.#select(job).where({ subject }).first());
  }

  /** The results of a scheduled job, oldest first. `from` and `until` are inclusive. */
  async listTimes(
    job: JobPlace,
    { from = '', until = '9' }: { from?: string; until?: string } = {},
  ): Promise<SubjectResult[]> {
    const rows = await this.#select(job)
      .whereBetween('subject', [from, until])
      .orderBy('subject');
    return rows.map(toResult);
  }

  /** Newest first. */
  async listMissing(
    job: JobPlace,
    now: Date,
    limit: number,
  ): Promise<SubjectResult[]> {
    const rows = await this.#select(job)
      .where('missing_until', '>', now.toISOString())
      .orderBy([{ column: 'at', order: 'desc' }, 'subject'])
      .limit(limit);
    return rows.map(toResult);
  }

  /** Returns those among these times or runs that were missing. */
  async dismiss(
    job: JobPlace,
    { column, values }: { column: 'subject' | 'run'; values: string[] },
    by: string,
  ): Promise<SubjectResult[]> {
    const rows = await this.#select(job)
      .whereIn(column, values)
      .whereNotNull('missing_until')
      .update({ state: 'Dismissed', dismissed_by: by, missing_until: null })
      .returning('*');
    return rows.map(toResult);
  }

  async prune(now: Date): Promise<void> {
    await this.#db<Row>(SUBJECTS_TABLE)
      .where('expires_at', '<', now.toISOString())
      .delete();
  }

  #select(job: JobPlace): Knex.QueryBuilder<Row, Row[]> {
    const query = this.#db<Row, Row[]>(SUBJECTS_TABLE).where(toKeyColumns(job));
    return job.uid ? query.whereIn('uid', ['', job.uid]) : query;
  }
}

function toKeyColumns({
  clusterUid,
  namespace,
  kind,
  name,
}: JobPlace): Pick<Row, 'cluster_uid' | 'namespace' | 'kind' | 'name'> {
  return { cluster_uid: clusterUid, namespace, kind, name };
}

function toResult({
  subject,
  state,
  at,
  run,
  dismissed_by,
}: Row): SubjectResult {
  return {
    subject,
    state,
    at,
    ...(run && { run }),
    ...(dismissed_by && { dismissedBy: dismissed_by }),
  };
}
