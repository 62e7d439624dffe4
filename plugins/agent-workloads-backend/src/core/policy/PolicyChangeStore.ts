import type { Knex } from 'knex';
import type { LastPolicyChange, RuleOrigins } from '../domain/rules/origins';
import { toStorableRow } from '../storage/history/storable';
import type { PipelineKey } from './findPolicy';

/** A change of a pipeline's policy. */
export interface PolicyChange {
  at: string;
  author: string;
  revision: string;
  /** The new text. Empty if the author removed the policy. */
  policy: string;
  /** Unknown for a change that an earlier release stored. */
  tests?: string;
}

/** The most recent changes are enough to show who shaped a policy. */
const MAX_LISTED_CHANGES = 20;

/** Stores who changed which policy through the API. */
export class PolicyChangeStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  async add(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
    { at, author, revision, policy, tests }: PolicyChange,
    origins: RuleOrigins = {},
  ): Promise<void> {
    const where = { cluster_uid: clusterUid, namespace, pipeline };
    const rules =
      Object.keys(origins).length > 0 ? JSON.stringify(origins) : null;
    const change = { at, author, revision, policy, tests, rules };
    await this.#db('policy_changes').insert(
      toStorableRow({ ...where, ...change }),
    );
  }

  async getLatest(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
  ): Promise<LastPolicyChange | undefined> {
    const row = await this.#db('policy_changes')
      .where({ cluster_uid: clusterUid, namespace, pipeline })
      .orderBy('id', 'desc')
      .first('policy', 'rules');
    return (
      row && { policy: row.policy, origins: JSON.parse(row.rules ?? '{}') }
    );
  }

  /** Turns off a pipeline's team rules until somebody saves them again. Their authors stay known. */
  async deactivateRules(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
  ): Promise<void> {
    const row = await this.#db('policy_changes')
      .where({ cluster_uid: clusterUid, namespace, pipeline })
      .orderBy('id', 'desc')
      .first('id', 'rules');
    if (!row?.rules) return;
    const origins: RuleOrigins = JSON.parse(row.rules);
    const inactive = Object.entries(origins).map(([name, origin]) => [
      name,
      { ...origin, since: undefined },
    ]);
    await this.#db('policy_changes')
      .where({ id: row.id })
      .update({ rules: JSON.stringify(Object.fromEntries(inactive)) });
  }

  /** Deletes older changes. The newest one of each pipeline stays, because its team rules count only with its origins. */
  async prune(before: Date): Promise<void> {
    const newest = this.#db('policy_changes')
      .max('id')
      .groupBy('cluster_uid', 'namespace', 'pipeline');
    await this.#db('policy_changes')
      .where('at', '<', before.toISOString())
      .whereNotIn('id', newest)
      .delete();
  }

  /** The pipelines of a cluster that have had team rules. */
  async listPipelinesWithRules(clusterUid: string): Promise<PipelineKey[]> {
    return this.#db('policy_changes')
      .where({ cluster_uid: clusterUid })
      .whereNotNull('rules')
      .distinct('namespace', 'pipeline');
  }

  /** The last changes, newest first. */
  async listRecent(
    clusterUid: string,
    { namespace, pipeline }: PipelineKey,
  ): Promise<PolicyChange[]> {
    const rows = await this.#db('policy_changes')
      .where({ cluster_uid: clusterUid, namespace, pipeline })
      .orderBy('id', 'desc')
      .limit(MAX_LISTED_CHANGES)
      .select('at', 'author', 'revision', 'policy', 'tests');
    return rows.map(row => ({ ...row, tests: row.tests ?? undefined }));
  }
}
