import type { Knex } from 'knex';
import { computeDigest } from '../domain/digest';
import {
  shouldPause,
  SPOT_CHECK_WINDOW,
  type SpotCheck,
} from '../domain/rules/spotChecks';
import type {
  PipelineId,
  SpotCheckOpening,
  SpotCheckState,
} from '../domain/rules/autoApprovalUsage';
import { toGateKey, type GateId } from './ActionStore';

interface Row {
  gate: string;
  rule: string;
  pipeline: string;
  requester: string;
  /** `replaced`: another gate is checked instead. `paused`: decided, and it paused the rule. */
  state: 'open' | 'replaced' | 'decided' | 'paused';
  at: string;
  record: string;
}

/** How many of a requester's open checks a gate looks through, oldest first. */
const MAX_OPEN_CHECKS = 100;

export const computePipelineKey = (id: PipelineId): string =>
  computeDigest([id.clusterUid, id.namespace, id.pipeline]);

/** Records spot checks, and pauses the rules that fail too many of them. */
export class SpotCheckStore {
  readonly #db: Knex;
  /** Called after a rule was paused. */
  onPause?: () => void;

  constructor(db: Knex) {
    this.#db = db;
  }

  async getState(scope: PipelineId & GateId): Promise<SpotCheckState> {
    const own = await this.#query(scope)
      .where({ gate: toGateKey(scope) })
      .first('rule');
    return { isSpotCheck: !!own, paused: await this.listPaused(scope) };
  }

  /** By rule, the key of the gate that paused it. */
  async listPaused(id: PipelineId): Promise<Map<string, string>> {
    const rows = await this.#query(id)
      .where({ state: 'paused' })
      .orderBy('at', 'desc')
      .select('rule', 'gate');
    return new Map(rows.map(({ rule, gate }) => [rule, gate]));
  }

  /** Returns whether the gate is a spot check now. */
  async open(
    scope: PipelineId & GateId,
    { checks, isDrawn, isWaiting, ...opening }: SpotCheckOpening,
  ): Promise<boolean> {
    const requester = computeDigest(opening.requester?.toLowerCase() ?? null);
    const open = isDrawn
      ? []
      : await this.#query(scope)
          .where({ requester, state: 'open' })
          .orderBy('at')
          .limit(MAX_OPEN_CHECKS);
    const missed = open.find(row => !isWaiting(parseCheck(row).link));
    if (!isDrawn && !missed) return false;
    const rows = checks.map((check): Row => ({
      gate: toGateKey(scope),
      pipeline: computePipelineKey(scope),
      rule: check.rule,
      requester,
      state: 'open',
      at: check.link.at,
      record: JSON.stringify(check),
    }));
    return this.#db.transaction(async transaction => {
      // Only one of several new gates replaces a check.
      const isTaken =
        missed &&
        (await this.#query(scope, transaction)
          .where({ gate: missed.gate, state: 'open' })
          .update({ state: 'replaced' })) === 0;
      if (isTaken) return false;
      await transaction('spot_checks')
        .insert(rows)
        .onConflict(['gate', 'rule'])
        .ignore();
      return true;
    });
  }

  /** Records what people decided at a gate, if it is a spot check. */
  async settle(
    scope: PipelineId & GateId,
    { at, isRejected }: { at: string; isRejected(id: string): boolean },
  ): Promise<void> {
    const gate = toGateKey(scope);
    // Also the decided ones, in case the backend died before it paused the rule.
    const rows = await this.#query(scope)
      .where({ gate })
      .whereNot({ state: 'paused' });
    for (const row of rows) {
      const opened = parseCheck(row);
      const rejected = opened.actionIds.filter(isRejected).length;
      const check = { ...opened, rejected };
      const update = (change: Partial<Row>) =>
        this.#query(scope).where({ gate, rule: row.rule }).update(change);
      await update({ state: 'decided', at, record: JSON.stringify(check) });
      // Read after the write, so that the last of several simultaneous decisions sees them all.
      const recent = rejected > 0 ? await this.listRecent(scope, row.rule) : [];
      if (!shouldPause(recent, check.acceptedRate)) continue;
      await update({ state: 'paused' });
      this.onPause?.();
    }
  }

  /** The decided checks that a rule is judged by, newest first. */
  async listRecent(id: PipelineId, rule: string): Promise<SpotCheck[]> {
    const rows = await this.#queryDecided(id, rule)
      .orderBy('at', 'desc')
      .limit(SPOT_CHECK_WINDOW);
    return rows.map(parseCheck);
  }

  /** Ends a pause, and starts the count again. */
  async reset(id: PipelineId, rule: string): Promise<void> {
    await this.#queryDecided(id, rule).delete();
  }

  async prune(before: Date): Promise<void> {
    await this.#db<Row>('spot_checks')
      .where('at', '<', before.toISOString())
      .whereNot({ state: 'paused' })
      .delete();
  }

  #queryDecided(id: PipelineId, rule: string) {
    return this.#query(id)
      .where({ rule })
      .whereIn('state', ['decided', 'paused']);
  }

  #query(id: PipelineId, db = this.#db) {
    return db<Row>('spot_checks').where({ pipeline: computePipelineKey(id) });
  }
}

function parseCheck({ record }: Row): SpotCheck {
  return JSON.parse(record);
}
