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
