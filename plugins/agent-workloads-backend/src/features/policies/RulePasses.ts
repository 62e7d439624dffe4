import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { digestOf } from '../../core/domain/digest';
import { withPasses, type Spent } from '../../core/domain/rules/dailyLimits';
import type { Pass } from '../../core/domain/rules/teamRule';
import { keyOfGate, type GateId } from '../../core/storage/WorkTable';
import type { RestoreGuard } from '../../core/storage/restore/RestoreGuard';
import type {
  Account,
  AutoApprovalLedger,
  PassPlace,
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
const CHUNK = 50;

const keyOf = ({ clusterUid, namespace, pipeline }: PipelineId) =>
  digestOf([clusterUid, namespace, pipeline]);

/** What team rules passed, in the plugin's database. So limits hold across restarts and replicas. */
export class RulePasses implements AutoApprovalLedger {
  readonly #db: Knex;
  readonly #restores: Restores | undefined;

  constructor(db: Knex, restores?: Restores) {
    this.#db = db;
    this.#restores = restores;
  }

  async accountAt(place: PassPlace): Promise<Account> {
    if (place.cluster) await this.#restores?.check(place.cluster);
    return this.#accountAt(place, this.#db);
  }

  async #accountAt(place: PassPlace, db: Knex): Promise<Account> {
    const own = await db<Row>('rule_passes')
      .where({ gate: keyOfGate(place) })
      .select('place');
    return {
      spent: await this.spentBetween(place, [place.day, place.day], db),
      counted: new Set(own.map(row => row.place)),
      restoredAt: await this.#restores?.restoredAt(place.clusterUid, db),
    };
  }

  /** From the first day to the last one. */
  async spentBetween(
    pipeline: PipelineId,
    days: [string, string],
    db = this.#db,
  ): Promise<Spent> {
    const rows = await this.#between(pipeline, days, db).select(
      'rule',
      'amount',
      'currency',
    );
    return withPasses(
      new Map(),
      rows.map(({ rule, amount: value, currency }) => ({
        rule,
        ...(value && currency && { amount: { value, currency } }),
      })),
    );
  }

  /** The newest gates at which a rule passed something. */
  async examples(
    pipeline: PipelineId,
    days: [string, string],
    rule: string,
  ): Promise<GateLink[]> {
    const rows = await this.#between(pipeline, days)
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
  async count(
    place: PassPlace,
    { passes, link }: { passes: readonly Pass[]; link: GateLink },
    stillFit: (account: Account) => boolean = () => true,
  ): Promise<boolean> {
    const { day } = place;
    const pipeline = keyOf(place);
    const { at, ...rest } = link;
    const rows = passes.map(({ place: inProposal, rule, amount }) => ({
      ...{ gate: keyOfGate(place), place: inProposal, pipeline, day, rule },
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
      if (!stillFit(await this.#accountAt(place, transaction))) return false;
      for (let first = 0; first < rows.length; first += CHUNK)
        await transaction<Row>('rule_passes')
          .insert(rows.slice(first, first + CHUNK))
          .onConflict(['gate', 'place'])
          .ignore();
      return true;
    };
    return this.#restores && place.cluster
      ? this.#restores.record(place.cluster, write)
      : this.#db.transaction(write);
  }

  /** For a gate that ended without an approval. What the portal has begun there stays counted. */
  async giveBack(gate: GateId): Promise<void> {
    await this.#db('rule_passes')
      .where({ gate: keyOfGate(gate) })
      .whereNotExists(workOf(this.#db))
      .delete();
  }

  async prune(before: Date): Promise<void> {
    await this.#db('rule_passes')
      .where('day', '<', before.toISOString().slice(0, 10))
      .delete();
  }

  /** Leaves out what the portal provably never started. */
  #between(pipeline: PipelineId, days: [string, string], db = this.#db) {
    return db<Row>('rule_passes')
      .where({ pipeline: keyOf(pipeline) })
      .whereBetween('day', days)
      .whereNotExists(workOf(db).where({ state: 'notDone', claim: null }));
  }
}

function workOf(db: Knex) {
  return db('portal_actions').whereRaw(
    'portal_actions.gate = rule_passes.gate and portal_actions.place = rule_passes.place',
  );
}
