import type { Knex } from 'knex';
import {
  EMPTY_RECORD,
  type JobKey,
  type JobOrigin,
  type JobRecord,
} from '../domain/job/Job';
import {
  addDismissal,
  addRunEnd,
  isFailing,
  type JobMemory,
  type JobResults,
  type RunEnd,
} from '../domain/job/jobResults';
import { toKubeTimestamp } from '../domain/time';
import { JobSubjectStore, SUBJECTS_TABLE } from './JobSubjectStore';

/** A job that was deleted and created again has another origin, and starts without a record. */
export type StoredJobKey = JobKey & JobOrigin;

export interface StoredJob extends StoredJobKey {
  record: JobRecord;
  updatedAt: string;
}

interface Row {
  cluster_uid: string;
  namespace: string;
  kind: JobKey['kind'];
  name: string;
  uid: string | null;
  results: string | null;
  recent_runs: string | null;
  /** Whether a failure may still count. A template's does even after a success. */
  has_failed: boolean | null;
  is_only_launched: boolean | null;
  observed: string | null;
  notified: string | null;
  updated_at: string;
}

type ListedRow = Row & {
  missing_count: number | string | null;
  missing_latest: string | null;
};

const TABLE = 'jobs';
const KEY = ['namespace', 'kind', 'name'] as const;
const PRIMARY_KEY = ['cluster_uid', ...KEY] as const;
/** SQLite takes at most 500 rows at once. */
const BATCH_SIZE = 400;
const NO_RESULTS = EMPTY_RECORD.results;

/** The record of each job. The leader's notifier and dismissals write the results, and its job monitor the rest. */
export class JobStore {
  readonly subjects: JobSubjectStore;
  readonly #db: Knex;
  readonly #listeners = new Set<(clusterUid: string) => void>();

  constructor(db: Knex) {
    this.#db = db;
    this.subjects = new JobSubjectStore(db);
  }

  /** Reports when a job starts to fail, or succeeds after a failure. */
  onOutcomeChange(listener: (clusterUid: string) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async recordRunEnd(
    clusterUid: string,
    key: StoredJobKey,
    end: RunEnd & { isLaunched?: boolean },
    now: Date,
  ): Promise<void> {
    const change = await this.#update(clusterUid, key, now, {
      isLaunched: end.isLaunched,
      apply: before => addRunEnd(before, end),
    });
    if (!change) return;
    const { failure, succeededAt = '', firstFailure } = change.before;
    const isRecovery =
      end.outcome === 'success' && (failure?.at ?? '') >= succeededAt;
    if (isRecovery || change.after.firstFailure !== firstFailure)
      this.#listeners.forEach(listener => listener(clusterUid));
  }

  /** Returns false if none of these times or runs was missing. */
  async dismiss(
    clusterUid: string,
    key: StoredJobKey,
    { values, by }: { values: string[]; by: string },
    now: Date,
  ): Promise<boolean> {
    const isTemplate = key.kind === 'Template';
    const dismissed = await this.subjects.dismiss(
      { ...key, clusterUid },
      { column: isTemplate ? 'run' : 'subject', values },
      by,
    );
    const dismissal = {
      times: isTemplate ? [] : dismissed.map(({ subject }) => subject),
      runs: isTemplate ? values : [],
      at: toKubeTimestamp(now),
    };
    const change = await this.#update(clusterUid, key, now, {
      isLaunched: true,
      apply: ({ results, recent }) => ({
        results: addDismissal(results, dismissal),
        recent,
      }),
    });
    return dismissed.length > 0 || change !== undefined;
  }

  /** Replaces what the monitor has observed and sent. */
  async save(
    clusterUid: string,
    jobs: ReadonlyArray<StoredJobKey & { record: JobRecord }>,
    now: Date,
  ): Promise<void> {
    for (const job of jobs) await this.#forgetEarlierTemplate(clusterUid, job);
    const keepIfOwn = (column: string) =>
      this.#db.raw(
        `case when ${TABLE}.uid <> excluded.uid then null else ${TABLE}.${column} end`,
      );
    for (const batch of toBatches(jobs))
      await this.#db<Row>(TABLE)
        .insert(
          batch.map(({ record: { observed, notified }, ...key }) => ({
            ...toKeyColumns(clusterUid, key),
            uid: key.uid ?? null,
            observed: observed ? JSON.stringify(observed) : null,
            notified: notified ? JSON.stringify(notified) : null,
            updated_at: now.toISOString(),
          })),
        )
        .onConflict(PRIMARY_KEY)
        .merge({
          uid: this.#db.raw(`coalesce(excluded.uid, ${TABLE}.uid)`),
          observed: this.#db.raw('excluded.observed'),
          notified: this.#db.raw('excluded.notified'),
          updated_at: now.toISOString(),
          results: keepIfOwn('results'),
          recent_runs: keepIfOwn('recent_runs'),
        });
  }

  /** All CronWorkflows and schedules. Templates can be countless, so it adds only those that have ever failed. */
  async list(clusterUid: string, now: Date): Promise<StoredJob[]> {
    const rows = await this.#select(clusterUid, now).where(query =>
      query.whereNot({ kind: 'Template' }).orWhere({ has_failed: true }),
    );
    return rows.map(toStoredJob);
  }

  /** The jobs whose failure may still count, or that have missing times. */
  async listTroubled(clusterUid: string, now: Date): Promise<JobKey[]> {
    const place = { cluster_uid: clusterUid };
    return this.#db<Row>(TABLE)
      .where({ ...place, has_failed: true })
      .select(...KEY)
      .union(query =>
        query
          .from(SUBJECTS_TABLE)
          .where(place)
          .where('missing_until', '>', now.toISOString())
          .select(...KEY),
      );
  }

  /** The templates whose runs start by events or with `argo submit`. */
  async listTemplates(clusterUid: string): Promise<JobKey[]> {
    return this.#db<Row>(TABLE)
      .where({ cluster_uid: clusterUid, kind: 'Template' })
      .whereRaw('coalesce(is_only_launched, false) = false')
      .select(...KEY);
  }

  async getAll(
    clusterUid: string,
    keys: readonly JobKey[],
    now: Date,
  ): Promise<StoredJob[]> {
    const jobs: StoredJob[] = [];
    for (const batch of toBatches(keys)) {
      const values = batch.map(key => KEY.map(column => key[column]));
      const rows = await this.#select(clusterUid, now).whereIn(KEY, values);
      jobs.push(...rows.map(toStoredJob));
    }
    return jobs;
  }

  async prune(updatedBefore: Date): Promise<void> {
    await this.#db<Row>(TABLE)
      .where('updated_at', '<', updatedBefore.toISOString())
      .delete();
  }

  /** Returns the results before and after, unless nothing changed. */
  async #update(
    clusterUid: string,
    key: StoredJobKey,
    now: Date,
    change: { isLaunched?: boolean; apply(before: JobMemory): JobMemory },
  ): Promise<{ before: JobResults; after: JobResults } | undefined> {
    const where = toKeyColumns(clusterUid, key);
    const found = await this.#db<Row>(TABLE).where(where).first();
    const isEarlier = found && isOfEarlierTemplate(found.updated_at, key);
    if (isEarlier) await this.#forgetEarlierTemplate(clusterUid, key);
    const row = isEarlier ? undefined : found;
    const own = row && hasSameUid(row.uid, key) ? row : undefined;
    const before = {
      results: parse<JobResults>(own?.results) ?? NO_RESULTS,
      recent: parse(own?.recent_runs) ?? {},
    };
    const after = change.apply(before);
    if (JSON.stringify(after) === JSON.stringify(before)) return undefined;
    const { results, recent } = after;
    const changes = {
      results: JSON.stringify(results),
      recent_runs: JSON.stringify(recent),
      has_failed:
        key.kind === 'Template'
          ? results.failure !== undefined
          : isFailing(results),
      is_only_launched: Boolean(
        change.isLaunched && (!own || own.is_only_launched),
      ),
      uid: key.uid ?? row?.uid ?? null,
      updated_at: now.toISOString(),
      ...(!own && { observed: null, notified: null }),
    };
    // Two runs of a job can end at once, so the write succeeds only if the results are still those that were read.
    const written = await this.#db<Row>(TABLE)
      .insert({ ...where, ...changes })
      .onConflict(PRIMARY_KEY)
      .merge()
      .whereRaw(
        `coalesce(${TABLE}.results, '') = ? and coalesce(${TABLE}.recent_runs, '') = ?`,
        [row?.results ?? '', row?.recent_runs ?? ''],
      )
      .returning('name');
    return written.length > 0
      ? { before: before.results, after: results }
      : this.#update(clusterUid, key, now, change);
  }

  /** Deletes what a deleted template of the same name has left. A write would otherwise make it look current. */
  async #forgetEarlierTemplate(
    clusterUid: string,
    key: StoredJobKey,
  ): Promise<void> {
    if (key.kind !== 'Template' || !key.creationTimestamp) return;
    const where = toKeyColumns(clusterUid, key);
    const since = new Date(key.creationTimestamp);
    await this.#db(SUBJECTS_TABLE)
      .where(where)
      .where('at', '<', toKubeTimestamp(since))
      .delete();
    await this.#db<Row>(TABLE)
      .where(where)
      .where('updated_at', '<', since.toISOString())
      .delete();
  }

  #select(clusterUid: string, now: Date): Knex.QueryBuilder<Row, ListedRow[]> {
    const columns = PRIMARY_KEY.join(', ');
    const missing = this.#db(SUBJECTS_TABLE)
      .joinRaw(`join ${TABLE} using (${columns})`)
      .where({ cluster_uid: clusterUid })
      .where('missing_until', '>', now.toISOString())
      .whereRaw(`${SUBJECTS_TABLE}.uid in ('', ${TABLE}.uid)`)
      .groupBy(...PRIMARY_KEY)
      .select(...PRIMARY_KEY)
      .count({ missing_count: '*' })
      .max({ missing_latest: 'subject' });
    return this.#db(TABLE)
      .with('missing', missing)
      .joinRaw(`left join missing using (${columns})`)
      .where({ cluster_uid: clusterUid })
      .select(...KEY, 'uid', 'results', 'observed', 'notified', 'updated_at')
      .select('missing_count', 'missing_latest');
  }
}

export function isSameJob(stored: StoredJob, key: StoredJobKey): boolean {
  return (
    hasSameUid(stored.uid, key) && !isOfEarlierTemplate(stored.updatedAt, key)
  );
}

/** The record doesn't have a template's UID, but if it is older than the template, it can't be about it. */
function isOfEarlierTemplate(
  updatedAt: string,
  { kind, creationTimestamp = '' }: StoredJobKey,
): boolean {
  return (
    kind === 'Template' && Date.parse(updatedAt) < Date.parse(creationTimestamp)
  );
}

/** A job that is gone has no UID, and neither has a record from a release up to 0.7.0. */
function hasSameUid(
  storedUid: string | null | undefined,
  { uid }: { uid?: string },
): boolean {
  return !storedUid || !uid || storedUid === uid;
}

function toKeyColumns(
  clusterUid: string,
  { namespace, kind, name }: JobKey,
): Pick<Row, (typeof PRIMARY_KEY)[number]> {
  return { cluster_uid: clusterUid, namespace, kind, name };
}

function toStoredJob(row: ListedRow): StoredJob {
  return {
    namespace: row.namespace,
    kind: row.kind,
    name: row.name,
    uid: row.uid ?? undefined,
    updatedAt: row.updated_at,
    record: {
      results: parse(row.results) ?? NO_RESULTS,
      observed: parse(row.observed),
      notified: parse(row.notified),
      ...(row.missing_count && {
        missing: {
          count: Number(row.missing_count),
          latest: row.missing_latest ?? '',
        },
      }),
    },
  };
}

function parse<T extends object>(
  json: string | null | undefined,
): T | undefined {
  return json ? JSON.parse(json) : undefined;
}

function toBatches<T>(items: readonly T[]): T[][] {
  return Array.from({ length: Math.ceil(items.length / BATCH_SIZE) }, (_, at) =>
    items.slice(at * BATCH_SIZE, (at + 1) * BATCH_SIZE),
  );
}
