import type { DatabaseService } from '@backstage/backend-plugin-api';
import { toJsonObject } from '../support/jsonObject';
import { isKnownTaskState } from './isKnownTaskState';
import { APPROVAL_ACTION, listSkippedApprovals } from './listSkippedApprovals';

interface TaskRow {
  id: string;
  status: string;
  spec: string;
  state: string | null;
}

interface TaskBeforeReset {
  status: string;
  skipsApproval: boolean;
  /** If false, the reset may have missed a completed approval step. */
  isStateKnown: boolean;
}

export const RUNNING_STATUSES = ['open', 'processing'];

/** The scaffolder's table `tasks`. It is missing before the scaffolder's first start, and with a custom task broker. */
export class TaskTable {
  readonly #database: DatabaseService;

  constructor(database: DatabaseService) {
    this.#database = database;
  }

  /** The IDs of the queued and running tasks that mention the approval action. */
  async listRunning(): Promise<string[]> {
    const db = await this.#database.getClient();
    if (!(await db.schema.hasTable('tasks'))) return [];
    return db<TaskRow>('tasks')
      .whereIn('status', RUNNING_STATUSES)
      .where('spec', 'like', `%${APPROVAL_ACTION}%`)
      .pluck('id');
  }

  /**
   * Makes the task's next run repeat its approval steps, unless the task has completed. They keep their checkpoints, so
   * nobody is asked again. Returns the task as it was, or undefined if the table doesn't have it.
   */
  async resetApprovalSteps(id: string): Promise<TaskBeforeReset | undefined> {
    const db = await this.#database.getClient();
    if (!(await db.schema.hasTable('tasks'))) return undefined;
    return db.transaction(async tx => {
      // Without the lock, this could undo a worker's record of a step that has just completed.
      const row = await tx<TaskRow>('tasks')
        .where({ id })
        .forUpdate()
        .first('status', 'spec', 'state');
      if (!row) return undefined;
      const stored = toJsonObject(JSON.parse(row.state ?? '{}'));
      const state = toJsonObject(stored.state);
      const skipped = listSkippedApprovals({
        spec: JSON.parse(row.spec),
        state,
      });
      const skipsApproval = skipped.length > 0;
      if (skipsApproval && row.status !== 'completed') {
        const steps = Object.fromEntries(
          Object.entries(toJsonObject(state.steps)).filter(
            ([stepId]) => !skipped.includes(stepId),
          ),
        );
        await tx<TaskRow>('tasks')
          .where({ id })
          .update({
            state: JSON.stringify({ ...stored, state: { ...state, steps } }),
          });
      }
      const isStateKnown =
        Object.keys(stored).every(key => key === 'state') &&
        isKnownTaskState(stored.state);
      return { status: row.status, skipsApproval, isStateKnown };
    });
  }
}
