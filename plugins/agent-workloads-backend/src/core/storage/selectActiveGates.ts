import type { Knex } from 'knex';

/** Selects the gates at which actions can still start, as far as the database knows: their workload has not ended. */
export function selectActiveGates(db: Knex): Knex.QueryBuilder {
  const sameWorkload = ['cluster', 'namespace', 'name', 'workload_uid']
    .map(column => `attempts.${column} = portal_gates.${column}`)
    .join(' and ');
  return db('portal_gates').whereNotExists(
    db('attempts').whereRaw(sameWorkload).where({ newest: true, ended: true }),
  );
}
