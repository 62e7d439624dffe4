/**
 * Tells a pipeline that somebody removed from one that was pruned, which may have been renamed.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('retired_pipelines', table => {
    table.string('removed_at').comment('When somebody last selected Remove');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('retired_pipelines', table => {
    table.dropColumn('removed_at');
  });
};
