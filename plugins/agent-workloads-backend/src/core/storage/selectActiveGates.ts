import type { Knex } from 'knex';

/** A run can end between a restore of the database and its detection. */
const JUST_ENDED_MS = 5 * 60_000;

/** Selects the gates at which actions can still start, as far as the database knows: their workload has not ended. */
export function selectActiveGates(db: Knex): Knex.QueryBuilder {
  return db('portal_gates').whereNotExists(selectEndedAttempt(db));
}

/** Selects the gates whose actions may have started after a backup that is restored now. */
export function selectRecentGates(db: Knex, now: Date): Knex.QueryBuilder {
  const before = new Date(now.getTime() - JUST_ENDED_MS).toISOString();
  return db('portal_gates').whereNotExists(
    selectEndedAttempt(db).whereRaw("coalesce(finished_at, '') < ?", [before]),
  );
}

function selectEndedAttempt(db: Knex): Knex.QueryBuilder {
  const sameWorkload = ['cluster', 'namespace', 'name', 'workload_uid']
    .map(column => `attempts.${column} = portal_gates.${column}`)
    .join(' and ');
  return db('attempts')
    .whereRaw(sameWorkload)
    .where({ newest: true, ended: true });
}
