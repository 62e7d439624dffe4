import type { PullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import type { WorkloadResource } from '../../core/api/permissions/resource';
import { truncateObjective } from '../../core/api/views/workloadViews';
import { sha256Hex } from '../../core/domain/digest';
import { toLocalDay } from '../../core/domain/rules/days';
import {
  listRecordReaders,
  parseReadersColumn,
  toReadersColumn,
} from '../../core/storage/history/readersColumn';
import { applyFilter, byTime } from '../../core/storage/history/filterSql';
import {
  narrowFilter,
  SCOPE_COLUMNS,
} from '../../core/storage/history/narrowFilter';
import type {
  AttemptRecord,
  HistoryFilter,
} from '../../core/storage/history/records';
import { toStorableRow } from '../../core/storage/history/storable';
import type { PullRequestServices } from './services';
import { planNextPoll } from './pollSchedule';
import { toPullRequestView } from './toPullRequestView';
import {
  hasEnded,
  withRefresh,
  withReport,
  type TrackedPullRequest,
} from './tracking';

const PULLS = 'pull_requests';
const WORKLOADS = 'pull_request_workloads';
const TEAM = ['cluster', 'namespace', 'pipeline', 'owner'] as const;
/** A poll that is this late can't keep the promised 15 minutes. */
const LATE_MS = 60_000;
/** Whether the row's component has approved the last reported diff. Rows of earlier versions and other pipelines name no diff, and count. */
const IS_APPROVED = `exists (
  select 1 from ${WORKLOADS} own
  where own.pull_request = ${WORKLOADS}.pull_request
    and (own.uid = ${WORKLOADS}.uid or own.target = ${WORKLOADS}.target)
    and (own.patch_sha256 = (
      select latest.patch_sha256 from ${WORKLOADS} latest
      where latest.pull_request = own.pull_request
      order by latest.reported_at desc, latest.uid limit 1
    )) is not false
)`;

export interface StoredPullRequest {
  id: string;
  version: number;
  pull: TrackedPullRequest;
}

/** A pull request, with a workload that opened or updated it. */
export interface WorkloadPullRequest {
  uid: string;
  resource: WorkloadResource;
  objective: string;
  pullRequest: PullRequest;
  /** The end of the last run that is known to have opened or updated it. */
  reportedAt: string;
  /** False if another component has replaced the diff with one that this component's owner hasn't approved. */
  isApproved: boolean;
}

type MergedOfDay = Record<'day' | (typeof TEAM)[number], string> & {
  merged: number;
};

const toId = (url: string): string => sha256Hex(url.toLowerCase());

const parseRow = (row: {
  id: string;
  version: number;
  record: string;
}): StoredPullRequest => ({
  id: row.id,
  version: row.version,
  pull: JSON.parse(row.record),
});

/** The tracked pull requests. They outlive their workloads, also in the archive. */
export class PullRequestStore {
  readonly #db: Knex;
  readonly #services: Pick<PullRequestServices, 'clock' | 'settings'>;

  constructor(
    services: Pick<PullRequestServices, 'db' | 'clock' | 'settings'>,
  ) {
    this.#db = services.db;
    this.#services = services;
  }

  /** Idempotent. */
  async add(
    reported: TrackedPullRequest,
    run: AttemptRecord,
    patchSha256?: string,
  ): Promise<void> {
    const id = toId(reported.url);
    const { workloadUid: uid, cluster, namespace, name, target } = run;
    await this.#db.transaction(async tx => {
      const row = await tx(PULLS).where({ id }).forUpdate().first();
      const pull = row ? withReport(parseRow(row).pull, reported) : reported;
      await tx(PULLS)
        .insert({
          ...this.#toRow(pull),
          id,
          workload_uid: row?.workload_uid ?? uid,
          version: (row?.version ?? 0) + 1,
        })
        .onConflict('id')
        .merge();
      const workload = {
        uid,
        cluster,
        namespace,
        name,
        target,
        pull_request: id,
        pipeline: run.pipeline.name,
        owner: run.owner?.toLowerCase() ?? null,
        requester: run.requester?.toLowerCase() ?? null,
        readers: toReadersColumn(listRecordReaders(run)),
        objective: truncateObjective(run.spec.objective),
        reported_at: reported.reportedAt,
        patch_sha256: patchSha256 ?? null,
      };
      await tx(WORKLOADS)
        .insert(toStorableRow(workload))
        .onConflict(['uid', 'pull_request'])
        .merge();
    });
  }

  /** Does nothing if the pull request has changed since it was read. */
  async update({ id, version, pull }: StoredPullRequest): Promise<void> {
    await this.#db(PULLS)
      .where({ id, version })
      .update({ ...this.#toRow(pull), version: version + 1 });
  }

  listHosts(): Promise<string[]> {
    return this.#db(PULLS).where('deadline', '>', '').distinct().pluck('host');
  }

  async countOpen(host: string): Promise<number> {
    const [row] = await this.#selectOpen(host).count({ count: '*' });
    return Number(row?.count);
  }

  /** Open ones, with the latest deadlines, so they were read recently. */
  async listOpen(host: string, limit: number): Promise<TrackedPullRequest[]> {
    const rows: Parameters<typeof parseRow>[0][] = await this.#selectOpen(host)
      .orderBy('deadline', 'desc')
      .limit(limit);
    return rows.map(row => parseRow(row).pull);
  }

  /** Makes the readable ones due. False if none needed it, and undefined if none is readable. */
  async requestRefresh(
    urls: readonly string[],
    readable: HistoryFilter,
  ): Promise<boolean | undefined> {
    const rows = await this.#select(readable)
      .whereIn('id', urls.map(toId))
      .distinct('id', 'version', 'record');
    if (rows.length === 0) return undefined;
    let changed = false;
    for (const row of rows) {
      const stored = parseRow(row);
      const pull = withRefresh(stored.pull, this.#services.clock.now());
      if (!pull) continue;
      await this.update({ ...stored, pull });
      changed = true;
    }
    return changed;
  }

  /** The next one to read out of turn. The latest goes first, so that one refresh doesn't wait for that of a whole batch. */
  async findPrioritized(
    host: string,
    now: Date,
  ): Promise<StoredPullRequest | undefined> {
    const row = await this.#db(PULLS)
      .where({ host })
      .where('due_at', '<=', now.toISOString())
      .whereNotNull('priority')
      .orderBy('priority', 'desc')
      .orderBy('due_at', 'desc')
      .first();
    return row && parseRow(row);
  }

  /** The most urgent one that is due. */
  async findDue(
    host: string,
    now: Date,
  ): Promise<StoredPullRequest | undefined> {
    const findFirst = (column: string) =>
      this.#db(PULLS)
        .where({ host })
        .where(column, '<=', now.toISOString())
        .orderBy(column)
        .first();
    const row = (await findFirst('deadline')) ?? (await findFirst('due_at'));
    return row && parseRow(row);
  }

  /** The last reported first. */
  listByWorkloads(uids: readonly string[]): Promise<WorkloadPullRequest[]> {
    return this.#list(this.#select().whereIn('uid', uids));
  }

  /** Those that count for the target, the open ones first. */
  listByTarget(
    target: string,
    readable: HistoryFilter,
    limit: number,
  ): Promise<WorkloadPullRequest[]> {
    return this.#list(
      this.#select(readable)
        .where({ target })
        .whereRaw(IS_APPROVED)
        .orderByRaw("(due_at is null or state = 'closed')")
        .limit(limit),
    );
  }

  /** Both days are included. A pull request counts once, for the workload that opened it. */
  async countMerged(
    from: string,
    to: string,
    readable: HistoryFilter | undefined,
  ): Promise<{ days: MergedOfDay[]; unknown: number }> {
    const select = (state: PullRequest['state']) =>
      this.#select(readable).whereRaw('uid = workload_uid').where({ state });
    const rows: MergedOfDay[] = await select('merged')
      .whereBetween('ended_day', [from, to])
      .groupBy('ended_day', ...TEAM)
      .select('ended_day as day', ...TEAM)
      .count({ merged: '*' });
    const [unknown] = await select('unknown')
      .whereNotNull('due_at')
      .count({ count: '*' });
    return {
      days: rows.map(row => ({
        ...row,
        owner: row.owner ?? '',
        merged: Number(row.merged),
      })),
      unknown: Number(unknown?.count),
    };
  }

  /** Deletes those that ended or have been unknown since before this time, unless one of these workloads has them. */
  async prune(before: Date, keptUids: ReadonlySet<string>): Promise<void> {
    const day = toLocalDay(before, this.#services.settings.timeZone);
    const rows = await this.#select()
      .where('ended_day', '<', day)
      .orWhere({ state: 'unknown' })
      .select('id', 'version', 'uid', 'record');
    const ids = new Set<string>(rows.map(({ id }: { id: string }) => id));
    for (const row of rows) {
      const { reportedAt, checkedAt = reportedAt } = parseRow(row).pull;
      if (keptUids.has(row.uid) || new Date(checkedAt) >= before)
        ids.delete(row.id);
    }
    for (const id of ids)
      await this.#db.transaction(async tx => {
        await tx(PULLS).where({ id }).delete();
        await tx(WORKLOADS).where({ pull_request: id }).delete();
      });
  }

  #selectOpen(host: string): Knex.QueryBuilder {
    return this.#db(PULLS)
      .where({ host })
      .whereNotNull('due_at')
      .whereNot({ state: 'closed' });
  }

  #select(readable?: HistoryFilter): Knex.QueryBuilder {
    const query = this.#db(WORKLOADS).join(PULLS, 'id', 'pull_request');
    if (readable)
      applyFilter(
        query,
        narrowFilter(
          readable,
          [...SCOPE_COLUMNS, 'name', 'readers'],
          'environment',
        ),
        // The runs of a removed environment have ended before the next one is created.
        byTime('reported_at'),
      );
    return query;
  }

  async #list(query: Knex.QueryBuilder): Promise<WorkloadPullRequest[]> {
    const now = this.#services.clock.now().getTime();
    const found: WorkloadPullRequest[] = [];
    query.select('*', this.#db.raw(`${IS_APPROVED} as is_approved`));
    for (const row of await query.orderBy('reported_at', 'desc')) {
      const { uid, objective, cluster, namespace, name } = row;
      const [owner, requester] = [
        row.owner ?? undefined,
        row.requester ?? undefined,
      ];
      const { pull } = parseRow(row);
      const pullRequest = toPullRequestView(pull);
      if (
        pullRequest.checkedAt &&
        !pullRequest.isOutdated &&
        Date.parse(row.deadline) + LATE_MS < now
      ) {
        pullRequest.isOutdated = true;
        pullRequest.problem = [
          pullRequest.problem,
          `This may be outdated, because ${row.host} is unavailable or a rate limit is reached`,
        ]
          .filter(Boolean)
          .join('. ');
      }
      const resource: WorkloadResource = {
        cluster,
        namespace,
        name,
        owner,
        requester,
        pipeline: row.pipeline,
        privateKind: 'environment',
        readers: parseReadersColumn(row.readers),
      };
      found.push({
        uid,
        objective,
        resource,
        pullRequest,
        reportedAt: pull.reportedAt,
        isApproved: Boolean(row.is_approved),
      });
    }
    return found;
  }

  #toRow(pull: TrackedPullRequest) {
    const { state, endedAt } = toPullRequestView(pull);
    const next = planNextPoll(pull);
    return {
      host: new URL(pull.url).host.slice(0, 300),
      // Counts and pruning don't rely on a last known state.
      state: pull.problem && !hasEnded(state) ? 'unknown' : state,
      ended_day: endedAt
        ? toLocalDay(endedAt, this.#services.settings.timeZone)
        : null,
      due_at: next?.dueAt ?? null,
      deadline: next?.deadline ?? null,
      priority: next?.priority ?? null,
      record: JSON.stringify(pull),
    };
  }
}
