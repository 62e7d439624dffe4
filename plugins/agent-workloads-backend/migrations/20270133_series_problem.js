/**
 * Lets a series fail without a failed run, e.g. because its run is blocked or none starts.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('run_series', table => {
    table
      .text('problem')
      .comment("What the owner is told instead of the last run's message");
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('run_series', table => {
    table.dropColumn('problem');
  });
};
