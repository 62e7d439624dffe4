const INDEXES = {
  attempts_by_owner_idx: "((coalesce(owner, '')), created_at, workload_uid)",
  attempts_by_target_idx:
    '(target, created_at, workload_uid) where target is not null',
};

/**
 * Lets an entity's card find its latest runs without reading those of other entities.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const [name, definition] of Object.entries(INDEXES))
    await knex.raw(`create index ${name} on attempts ${definition}`);
  // Until then, PostgreSQL has no statistics for an index on an expression.
  if (knex.client.dialect === 'postgresql') await knex.raw('analyze attempts');
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  for (const name of Object.keys(INDEXES)) await knex.raw(`drop index ${name}`);
};
