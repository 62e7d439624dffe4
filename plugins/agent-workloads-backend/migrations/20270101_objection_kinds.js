/**
 * An objection is looked up without the suffix for its action's kind.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.raw(
    'create index objections_content_idx on objections (pipeline, substr(action, 1, 71))',
  );
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.raw('drop index objections_content_idx');
};
