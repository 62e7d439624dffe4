import type { Knex } from 'knex';
import {
  OUTCOME_LOST_MESSAGE,
  TASK_RESTORED_MESSAGE,
} from '../../domain/gate/restore/lostActions';
import { selectRecentGates } from '../selectActiveGates';

/** After a restore, every action that had not started in the backup may have started since. Returns their number. Running tasks are flagged. */
export async function markActionOutcomesUnknown(
  db: Knex,
  cluster: string,
  restoredAt: string,
): Promise<number> {
  const gates = () =>
    selectRecentGates(db, new Date(restoredAt)).where({ cluster });
  await gates().update({ restored_at: restoredAt });
  await db('portal_actions')
    .whereIn('gate', gates().select('gate'))
    .where({ state: 'running' })
    .whereNotNull('task')
    .update({ message: TASK_RESTORED_MESSAGE });
  return (
    db('portal_actions')
      .whereIn('gate', gates().select('gate'))
      .whereIn('state', ['queued', 'waiting', 'running'])
      // The scaffolder still knows how its task ended.
      .whereNull('task')
      .update({
        state: 'perhapsDone',
        message: OUTCOME_LOST_MESSAGE,
        unknown_since: restoredAt,
      })
  );
}
