/**
 * Finds the rows that the backend still has to fill (`fillOldRows.ts`). Every search asks for them, and the index is
 * empty once they are filled.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.raw(
    'create index attempts_old_idx on attempts (workload_uid) where search_pairs is null',
  );
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.raw('drop index attempts_old_idx');
};
