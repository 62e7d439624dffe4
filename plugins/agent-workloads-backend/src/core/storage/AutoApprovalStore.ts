import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import {
  addAutoApprovals,
  ALL_AUTO_APPROVALS,
  type DailyUsage,
} from '../domain/rules/dailyLimits';
import type { AutoApproval, PolicySource } from '../domain/rules/teamRule';
import { toGateKey, type GateId } from './ActionStore';
import type { RestoreGuard } from './restore/RestoreGuard';
import type {
  AutoApprovalUsage,
  AutoApprovalScope,
  PipelineId,
} from '../domain/rules/autoApprovalUsage';
import { computePipelineKey, SpotCheckStore } from './SpotCheckStore';

type Restores = Pick<RestoreGuard, 'detectRestore' | 'record' | 'restoredAt'>;

interface Row {
  gate: string;
  place: number;
  pipeline: string;
  day: string;
  rule: string;
  amount: string | null;
  currency: string | null;
  /** Both are `Money` as JSON. */
  pipeline_cost: string | null;
  platform_cost: string | null;
  link: string;
}

const MAX_EXAMPLES = 5;
/** SQLite limits the number of variables in a statement. */
const INSERT_BATCH_SIZE = 50;

/** Records auto-approvals in the plugin's database, so that limits hold across restarts and replicas. */
export class AutoApprovalStore {
  readonly spotChecks: SpotCheckStore;
  readonly #db: Knex;
  readonly #restores: Restores;

  constructor(db: Knex, restores: Restores) {
    this.spotChecks = new SpotCheckStore(db);
    this.#db = db;
    this.#restores = restores;
  }

  async getUsage(scope: AutoApprovalScope): Promise<AutoApprovalUsage> {
    await this.#restores.detectRestore(scope.cluster);
    return this.#readUsage(scope, this.#db);
  }

  async #readUsage(
    scope: AutoApprovalScope,
    db: Knex,
  ): Promise<AutoApprovalUsage> {
    const own = await db<Row>('rule_passes')
      .where({ gate: toGateKey(scope) })
      .select('place');
    return {
      usage: await this.getSpentBetween(scope, [scope.day, scope.day], db),
      counted: new Set(own.map(row => row.place)),
      restoredAt: await this.#restores.restoredAt(scope.clusterUid, db),
    };
  }

  /** Both days are inclusive. */
  async getSpentBetween(
    pipeline: PipelineId & Pick<AutoApprovalScope, 'countsAll'>,
    days: [string, string],
    db = this.#db,
  ): Promise<DailyUsage> {
    const query = this.#queryBetween(pipeline, days, db);
    if (!pipeline.countsAll) query.whereNot({ rule: ALL_AUTO_APPROVALS });
    const rows = await query.select(
      'rule',
      'amount',
      'currency',
      'pipeline_cost',
      'platform_cost',
    );
    return addAutoApprovals(
      new Map(),
      rows.map(({ rule, amount: value, currency, ...row }) => ({
        rule,
        costs: {
          pipeline: row.pipeline_cost
            ? JSON.parse(row.pipeline_cost)
            : undefined,
          platform: row.platform_cost
            ? JSON.parse(row.platform_cost)
            : undefined,
        },
        ...(value && currency && { amount: { value, currency } }),
      })),
    );
  }

  /** How many of a day's auto-approvals added nothing to the sums of this policy. */
  async countWithoutAmount(
    pipeline: PipelineId,
    day: string,
    source: PolicySource,
  ): Promise<number> {
    const query = this.#queryBetween(pipeline, [day, day])
      .whereNull('amount')
      .whereNull('pipeline_cost');
    if (source === 'platform') query.whereNull('platform_cost');
    const [row] = await query.count({ count: '*' });
    return Number(row?.count ?? 0);
  }

  /** The newest gates at which the rule auto-approved an action. */
  async listExamples(
    pipeline: PipelineId,
    days: [string, string],
    rule: string,
  ): Promise<GateLink[]> {
    const rows = await this.#queryBetween(pipeline, days)
      .where({ rule })
      .distinct('link')
      .orderBy('link', 'desc')
      .limit(MAX_EXAMPLES);
    return rows.map(({ link }) => JSON.parse(link));
  }

  /**
   * Records auto-approvals, each once. Locks the pipeline meanwhile, so `fitsLimits` sees everything that others have
   * recorded. Returns false if that check fails.
   */
  async record(
    scope: AutoApprovalScope,
    {
      autoApprovals,
      link,
    }: { autoApprovals: readonly AutoApproval[]; link: GateLink },
    fitsLimits?: (usage: AutoApprovalUsage) => boolean,
  ): Promise<boolean> {
    const { day } = scope;
    const pipeline = computePipelineKey(scope);
    const { at, ...rest } = link;
    const rows = autoApprovals.map(({ index, rule, amount, costs }) => ({
      gate: toGateKey(scope),
      place: index,
      pipeline,
      day,
      rule,
      amount: amount?.value ?? null,
      currency: amount?.currency ?? null,
      pipeline_cost: JSON.stringify(costs?.pipeline) ?? null,
      platform_cost: JSON.stringify(costs?.platform) ?? null,
      // The timestamp comes first, so that the JSON strings sort by it.
      link: JSON.stringify({ at, ...rest }),
    }));
    const write = async (transaction: Knex) => {
      await transaction('rule_pipelines')
        .insert({ pipeline, day })
        .onConflict('pipeline')
        .merge();
      if (fitsLimits && !fitsLimits(await this.#readUsage(scope, transaction)))
        return false;
      for (let first = 0; first < rows.length; first += INSERT_BATCH_SIZE)
        await transaction<Row>('rule_passes')
          .insert(rows.slice(first, first + INSERT_BATCH_SIZE))
          .onConflict(['gate', 'place'])
          .ignore();
      return true;
    };
    // Only a limit needs to know whether a restore has lost these rows.
    const isLimited =
      fitsLimits || rows.some(({ rule }) => rule !== ALL_AUTO_APPROVALS);
    return isLimited
      ? this.#restores.record(scope.cluster, write)
      : this.#db.transaction(write);
  }

  /** For a gate that ended without an approval. Actions that the action runner has started there stay counted. */
  async release(gate: GateId): Promise<void> {
    await this.#db('rule_passes')
      .where({ gate: toGateKey(gate) })
      .whereNotExists(queryMatchingActions(this.#db))
      .delete();
  }

  async prune(before: Date): Promise<void> {
    await this.#db('rule_passes')
      .where('day', '<', before.toISOString().slice(0, 10))
      .delete();
    await this.spotChecks.prune(before);
  }

  /** Excludes actions that the action runner provably never started. */
  #queryBetween(pipeline: PipelineId, days: [string, string], db = this.#db) {
    return db<Row>('rule_passes')
      .where({ pipeline: computePipelineKey(pipeline) })
      .whereBetween('day', days)
      .whereNotExists(
        queryMatchingActions(db).where({ state: 'notDone', claim: null }),
      );
  }
}

function queryMatchingActions(db: Knex) {
  return db('portal_actions').whereRaw(
    'portal_actions.gate = rule_passes.gate and portal_actions.place = rule_passes.place',
  );
}
