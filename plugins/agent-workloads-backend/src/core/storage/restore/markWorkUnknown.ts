import type { Knex } from 'knex';
import { OUTCOME_LOST } from '../../domain/restore/lostWork';
import { activeGates } from '../activeGates';

/** After a restore, every action that had not started in the backup may have started since. Returns their number. */
export async function markWorkUnknown(
  db: Knex,
  cluster: string,
  restoredAt: string,
): Promise<number> {
  const gates = () => activeGates(db).where({ cluster });
  await gates().update({ restored_at: restoredAt });
  return (
    db('portal_actions')
      .whereIn('gate', gates().select('gate'))
      .whereIn('state', ['queued', 'waiting', 'running'])
      // The scaffolder still knows how its task ended.
      .whereNull('task')
      .update({
        state: 'perhapsDone',
        message: OUTCOME_LOST,
        unknown_since: restoredAt,
      })
  );
}
