import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { computeDigest } from '../../core/domain/digest';
import {
  addAutoApprovals,
  type DailyUsage,
} from '../../core/domain/rules/dailyLimits';
import type { AutoApproval } from '../../core/domain/rules/teamRule';
import { toGateKey, type GateId } from '../../core/storage/ActionStore';
import type { RestoreGuard } from '../../core/storage/restore/RestoreGuard';
import type {
  AutoApprovalUsage,
  AutoApprovalLedger,
  AutoApprovalScope,
  PipelineId,
} from '../../core/reconciler/AutoApprovalLedger';

type Restores = Pick<RestoreGuard, 'check' | 'record' | 'restoredAt'>;

interface Row {
  gate: string;
  place: number;
  pipeline: string;
  day: string;
  rule: string;
  amount: string | null;
  currency: string | null;
  link: string;
}

const MAX_EXAMPLES = 5;
/** SQLite takes few values in one statement. */
const INSERT_BATCH_SIZE = 50;

const computePipelineKey = ({ clusterUid, namespace, pipeline }: PipelineId) =>
  computeDigest([clusterUid, namespace, pipeline]);

/** What team rules passed, in the plugin's database. So limits hold across restarts and replicas. */
export class AutoApprovalStore implements AutoApprovalLedger {
  readonly #db: Knex;
  readonly #restores: Restores | undefined;

  constructor(db: Knex, restores?: Restores) {
    this.#db = db;
    this.#restores = restores;
  }

  async getUsage(place: AutoApprovalScope): Promise<AutoApprovalUsage> {
    if (place.cluster) await this.#restores?.check(place.cluster);
    return this.#readUsage(place, this.#db);
  }

  async #readUsage(
    place: AutoApprovalScope,
    db: Knex,
  ): Promise<AutoApprovalUsage> {
    const own = await db<Row>('rule_passes')
      .where({ gate: toGateKey(place) })
      .select('place');
    return {
      spent: await this.getSpentBetween(place, [place.day, place.day], db),
      counted: new Set(own.map(row => row.place)),
      restoredAt: await this.#restores?.restoredAt(place.clusterUid, db),
    };
  }

  /** From the first day to the last one. */
  async getSpentBetween(
    pipeline: PipelineId,
    days: [string, string],
    db = this.#db,
  ): Promise<DailyUsage> {
    const rows = await this.#queryBetween(pipeline, days, db).select(
      'rule',
      'amount',
      'currency',
    );
    return addAutoApprovals(
      new Map(),
      rows.map(({ rule, amount: value, currency }) => ({
        rule,
        ...(value && currency && { amount: { value, currency } }),
      })),
    );
  }

  /** The newest gates at which a rule passed something. */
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
   * Counts passes, each one once. Nobody else counts in this pipeline meanwhile, so `stillFit` sees what all others have
   * counted. False if it says no.
   */
  async record(
    place: AutoApprovalScope,
    { passes, link }: { passes: readonly AutoApproval[]; link: GateLink },
    stillFit: (account: AutoApprovalUsage) => boolean = () => true,
  ): Promise<boolean> {
    const { day } = place;
    const pipeline = computePipelineKey(place);
    const { at, ...rest } = link;
    const rows = passes.map(({ place: inProposal, rule, amount }) => ({
      ...{ gate: toGateKey(place), place: inProposal, pipeline, day, rule },
      amount: amount?.value ?? null,
      currency: amount?.currency ?? null,
      // The time comes first, so the texts sort by it.
      link: JSON.stringify({ at, ...rest }),
    }));
    const write = async (transaction: Knex) => {
      await transaction('rule_pipelines')
        .insert({ pipeline, day })
        .onConflict('pipeline')
        .merge();
      if (!stillFit(await this.#readUsage(place, transaction))) return false;
      for (let first = 0; first < rows.length; first += INSERT_BATCH_SIZE)
        await transaction<Row>('rule_passes')
          .insert(rows.slice(first, first + INSERT_BATCH_SIZE))
          .onConflict(['gate', 'place'])
          .ignore();
      return true;
    };
    return this.#restores && place.cluster
      ? this.#restores.record(place.cluster, write)
      : this.#db.transaction(write);
  }

  /** For a gate that ended without an approval. What the portal has begun there stays counted. */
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
  }

  /** Leaves out what the portal provably never started. */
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
