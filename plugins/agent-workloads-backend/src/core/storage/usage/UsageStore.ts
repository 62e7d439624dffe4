import type { Knex } from 'knex';
import { applyFilter, byDay } from '../history/filterSql';
import type { HistoryFilter } from '../history/History';
import { selectTuples } from '../selectTuples';
import {
  addUp,
  type PipelineScope,
  type StepUsage,
  type UsageSum,
} from './usage';

interface DayKey extends PipelineScope {
  /** In lower case. Empty if the workload has none. */
  owner: string;
  /** YYYY-MM-DD in the configured time zone, when the step started. */
  day: string;
}

export type UsageOfDay = DayKey & UsageSum;

/** One pod of an attempt. */
export interface StepRecord {
  workloadUid: string;
  attempt: number;
  nodeId: string;
  workloadName: string;
  step: string;
  hasFailed: boolean;
  /** Permissions can depend on the requester. It is in lower case, or empty. */
  scope: DayKey & { requester: string };
  /** `open` has no file yet. Only `final` has amounts, and it never changes. */
  state: 'open' | 'unread' | 'final';
  file?: { bucket: string; key: string };
  /** Undefined if the step succeeded without a report. */
  usage?: StepUsage;
}

/** The days on which a restore may have lost usage of a cluster. Every sum that includes one of them is a lower bound. */
export interface UsageLoss {
  cluster: string;
  restoredAt: string;
  /** The last day with usage in the backup. Empty if it had none. */
  firstDay: string;
  lastDay: string;
}

/** PostgreSQL returns the sum of integers as a string. */
type DayRow = [
  day: string,
  cluster: string,
  namespace: string,
  pipeline: string,
  owner: string,
  reports: number | string,
  calls: number,
  lowerBounds: number | string,
  inputTokens: number,
  outputTokens: number,
  costUsd: number,
];

const DAY_KEY = ['day', 'cluster', 'namespace', 'pipeline', 'owner'];
const parseRecord = (json: string): StepRecord => JSON.parse(json);
const countLowerBound = (step: Partial<StepRecord>) =>
  step.usage?.problem === undefined ? 0 : 1;

/** Leaves out a day on which nothing was reported. */
function toUsageOfDay([
  day,
  cluster,
  namespace,
  pipeline,
  owner,
  reports,
  calls,
  lowerBounds,
  inputTokens,
  outputTokens,
  costUsd,
]: DayRow): UsageOfDay[] {
  if (![reports, calls, costUsd, lowerBounds].some(Number)) return [];
  const isLowerBound = Number(lowerBounds) > 0;
  return [
    {
      day,
      cluster,
      namespace,
      pipeline,
      owner,
      calls,
      inputTokens,
      outputTokens,
      costUsd,
      isLowerBound,
    },
  ];
}

/** Stores the usage of each pod once, and adds it to the sums of its day in the same transaction. */
export class UsageStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /** Returns false if the step was final already. */
  save(step: StepRecord, now: Date): Promise<boolean> {
    const { workloadUid, attempt, nodeId, state, usage } = step;
    const key = { workload_uid: workloadUid, attempt, node_id: nodeId };
    const changes = { state, updated_at: now.toISOString() };
    return this.#db.transaction(async transaction => {
      // The row must exist before it can be locked.
      await transaction('usage_steps')
        .insert({
          ...key,
          ...changes,
          cluster: step.scope.cluster,
          record: '{}',
        })
        .onConflict(Object.keys(key))
        .ignore();
      const query = () => transaction('usage_steps').where(key);
      const row = await query().forUpdate().first('record');
      const before: Partial<StepRecord> = JSON.parse(row.record);
      if (before.state === 'final') return false;
      const scope = before.scope ?? step.scope;
      const record = JSON.stringify({ ...step, scope });
      await query().update({ ...changes, record });
      const added = {
        reports: state === 'final' && usage ? 1 : 0,
        calls: usage?.calls ?? 0,
        input_tokens: usage?.inputTokens ?? 0,
        output_tokens: usage?.outputTokens ?? 0,
        cost_usd: usage?.costUsd ?? 0,
        lower_bounds: countLowerBound(step) - countLowerBound(before),
      };
      const sums = Object.keys(added).map(name => [
        name,
        transaction.raw(`usage_days.${name} + excluded.${name}`),
      ]);
      await transaction('usage_days')
        .insert({ ...scope, ...added })
        .onConflict([...DAY_KEY, 'requester'])
        .merge(Object.fromEntries(sums));
      return true;
    });
  }

  async listSteps(workloadUid: string, attempt: number): Promise<StepRecord[]> {
    const query = this.#db('usage_steps')
      .where({ workload_uid: workloadUid, attempt })
      .orderBy('node_id');
    return (await query.pluck('record')).map(parseRecord);
  }

  /** The files that S3 did not return, the longest untried first. */
  async listUnread(cluster: string): Promise<StepRecord[]> {
    const query = this.#db('usage_steps')
      .where({ state: 'unread', cluster })
      .orderBy('updated_at')
      .limit(100);
    return (await query.pluck('record')).map(parseRecord);
  }

  /** One item for each day, pipeline and owner. Both days are included. `filter` can name only their columns, and the requester. */
  async listDays(
    from: string,
    to: string,
    scope: Partial<PipelineScope> = {},
    readable?: { filter: HistoryFilter; timeZone: string },
  ): Promise<UsageOfDay[]> {
    const sums = this.#db('usage_days')
      .where(scope)
      .whereBetween('day', [from, to])
      .groupBy(DAY_KEY)
      .select(DAY_KEY)
      .sum({
        reports: 'reports',
        calls: 'calls',
        lowerBounds: 'lower_bounds',
        inputTokens: 'input_tokens',
        outputTokens: 'output_tokens',
        costUsd: 'cost_usd',
      });
    if (readable) applyFilter(sums, readable.filter, byDay(readable.timeZone));
    return (await selectTuples<DayRow>(sums)).flatMap(toUsageOfDay);
  }

  /** `month` is YYYY-MM. */
  async getMonth(
    { cluster, namespace, pipeline }: PipelineScope,
    month: string,
  ): Promise<UsageSum> {
    const scope = { cluster, namespace, pipeline };
    const days = await this.listDays(`${month}-01`, `${month}-31`, scope);
    const losses = await this.listLosses({
      cluster,
      from: `${month}-01`,
      to: `${month}-31`,
    });
    const isLowerBound =
      losses.length > 0 || days.some(day => day.isLowerBound);
    return { ...addUp(days), isLowerBound };
  }

  /** The losses that affect a day of this period, oldest first. Both days are included. */
  listLosses({
    cluster,
    from,
    to,
  }: {
    cluster?: string;
    from: string;
    to?: string;
  }): Promise<UsageLoss[]> {
    const query = this.#db('usage_losses')
      .where({ ...(cluster !== undefined && { cluster }) })
      .where('last_day', '>=', from);
    if (to) query.where('first_day', '<=', to);
    return query.orderBy('restored_at').select('cluster', {
      restoredAt: 'restored_at',
      firstDay: 'first_day',
      lastDay: 'last_day',
    });
  }

  /** Call it in the transaction that records the restore. */
  async recordLoss({
    cluster,
    restoredAt,
    lastDay,
  }: Omit<UsageLoss, 'firstDay'>): Promise<void> {
    const [last] = await this.#db('usage_days')
      .where({ cluster })
      .max({ day: 'day' });
    await this.#db('usage_losses').insert({
      cluster,
      restored_at: restoredAt,
      first_day: last?.day ?? '',
      last_day: lastDay,
    });
  }

  /** Keeps the steps of archived attempts, because a run that still waits would be counted again. */
  async prune(before: Date): Promise<void> {
    await this.#db('usage_steps')
      .where('updated_at', '<', before.toISOString())
      // With NOT IN, PostgreSQL scans a large archive once for each row.
      .whereNotExists(
        this.#db('attempts').whereRaw(
          'attempts.workload_uid = usage_steps.workload_uid and attempts.attempt = usage_steps.attempt',
        ),
      )
      .delete();
  }
}
