import type { Knex } from 'knex';
import type { Repair } from '../domain/workload/repairs/Repair';

/** Names an Argo Workflow, which may not exist yet. */
export interface WorkflowKey {
  clusterUid: string;
  namespace: string;
  name: string;
  /** Leaves out the retries of an earlier Workflow with this name. */
  creationTimestamp?: string;
}

interface Row {
  cluster_uid: string;
  namespace: string;
  workflow_name: string;
  retried_at: string;
  cron_workflow: string | null;
  requested_at: string;
  is_written: boolean;
  repair: string;
}

const TABLE = 'repairs';

/** What operators have started, or are about to. A row stays if its write fails, because that may have happened anyway. */
export class RepairStore {
  readonly #db: Knex;

  constructor(db: Knex) {
    this.#db = db;
  }

  /**
   * `isWritten` keeps a repeated request from creating the Workflow again after Argo has deleted it. Such a repair also
   * replaces one that another operator only asked for, and a row that a failover has lost.
   */
  async save(
    key: WorkflowKey,
    repair: Repair,
    {
      cronWorkflow,
      now,
      isWritten,
    }: { cronWorkflow?: string; now: Date; isWritten: boolean },
  ): Promise<void> {
    await this.#db<Row>(TABLE)
      .insert({
        ...toColumns(key),
        retried_at: repair.retriedAt ?? '',
        cron_workflow: cronWorkflow ?? null,
        requested_at: now.toISOString(),
        is_written: isWritten,
        repair: JSON.stringify(repair),
      })
      .onConflict(['cluster_uid', 'namespace', 'workflow_name', 'retried_at'])
      .merge(
        isWritten
          ? ['is_written', 'repair', 'cron_workflow']
          : ['requested_at', 'cron_workflow'],
      );
  }

  async list(
    key: WorkflowKey,
  ): Promise<Array<Repair & { isWritten: boolean }>> {
    const rows = await this.#db<Row>(TABLE)
      .where(toColumns(key))
      .orderBy('retried_at');
    const { creationTimestamp = '' } = key;
    const own = rows.filter(
      row => !row.retried_at || row.retried_at >= creationTimestamp,
    );
    return own.map(row => ({
      ...JSON.parse(row.repair),
      isWritten: Boolean(row.is_written),
    }));
  }

  /** The other Workflows of this CronWorkflow that somebody has asked for since this time. */
  async listOtherRequests(
    { clusterUid, namespace, name }: WorkflowKey,
    cronWorkflow: string,
    since: Date,
  ): Promise<Array<{ name: string; isWritten: boolean }>> {
    return this.#db<Row>(TABLE)
      .where({
        cluster_uid: clusterUid,
        namespace,
        cron_workflow: cronWorkflow,
      })
      .whereNot({ workflow_name: name })
      .where('requested_at', '>', since.toISOString())
      .select({ name: 'workflow_name', isWritten: 'is_written' });
  }

  /**
   * Stores the request, unless another for the same CronWorkflow has come since `since`, whose Workflow isn't in `ended`.
   * Returns the name of that one. Of simultaneous requests, exactly one is stored.
   */
  claim(
    key: WorkflowKey,
    repair: Repair,
    options: {
      cronWorkflow: string;
      now: Date;
      since: Date;
      ended: readonly string[];
    },
  ): Promise<string | undefined> {
    const { cronWorkflow, now, since, ended } = options;
    return this.#db.transaction(async tx => {
      // SQLite runs one transaction at a time.
      if (tx.client.dialect === 'postgresql')
        await tx.raw('select pg_advisory_xact_lock(hashtext(?))', [
          `agent-workloads/${key.clusterUid}/${key.namespace}/${cronWorkflow}`,
        ]);
      const locked = new RepairStore(tx);
      const others = await locked.listOtherRequests(key, cronWorkflow, since);
      const other = others.find(({ name }) => !ended.includes(name));
      if (!other)
        await locked.save(key, repair, { cronWorkflow, now, isWritten: false });
      return other?.name;
    });
  }

  async prune(before: Date): Promise<void> {
    await this.#db<Row>(TABLE)
      .where('requested_at', '<', before.toISOString())
      .delete();
  }
}

function toColumns({ clusterUid, namespace, name }: WorkflowKey): Partial<Row> {
  return { cluster_uid: clusterUid, namespace, workflow_name: name };
}
