import type { Knex } from 'knex';
import type { Budget } from '../domain/pipeline/budget';
import type { PipelineId } from '../domain/rules/autoApprovalUsage';

const TABLE = 'retired_pipelines';

/** Stores what a removed pipeline leaves to a later one of the same name. */
export class RetiredPipelineStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  async get(
    id: PipelineId,
  ): Promise<{ retiredAt: string; budget: Budget } | undefined> {
    const row = await this.#db(TABLE).where(toKey(id)).first();
    return (
      row && {
        retiredAt: row.retired_at,
        budget: JSON.parse(row.budget ?? '{}'),
      }
    );
  }

  async save(id: PipelineId, at: Date, budget: Budget): Promise<void> {
    await this.#db(TABLE)
      .insert({
        ...toKey(id),
        retired_at: at.toISOString(),
        budget: JSON.stringify(budget),
      })
      .onConflict(['cluster_uid', 'namespace', 'pipeline'])
      .merge();
  }

  /** Records that a person removes the pipeline. `save` doesn't tell that from pruning, which also follows a rename. */
  async recordRemoval(id: PipelineId, at: Date): Promise<void> {
    const time = at.toISOString();
    await this.#db(TABLE)
      .insert({ ...toKey(id), retired_at: time, removed_at: time })
      .onConflict(['cluster_uid', 'namespace', 'pipeline'])
      .merge(['removed_at']);
  }

  /** When a person last removed each of these pipelines, by name. */
  async getRemovalTimes(
    clusterUid: string,
    namespace: string,
    pipelines: readonly string[],
  ): Promise<Map<string, string>> {
    const rows: Array<{ pipeline: string; removed_at: string }> =
      await this.#db(TABLE)
        .where({ cluster_uid: clusterUid, namespace })
        .whereIn('pipeline', [...pipelines])
        .whereNotNull('removed_at')
        .select('pipeline', 'removed_at');
    return new Map(rows.map(row => [row.pipeline, row.removed_at]));
  }

  /** Without `pipeline`, clears all budgets of the namespace. */
  async clearBudgets({
    clusterUid,
    namespace,
    pipeline,
  }: Omit<PipelineId, 'pipeline'> & { pipeline?: string }): Promise<void> {
    await this.#db(TABLE)
      .where({
        cluster_uid: clusterUid,
        namespace,
        ...(pipeline && { pipeline }),
      })
      .update({ budget: null });
  }
}

function toKey({
  clusterUid,
  namespace,
  pipeline,
}: PipelineId): Record<string, string> {
  return { cluster_uid: clusterUid, namespace, pipeline };
}
