/**
 * Finds a run by its parameters. It is apart from `search`, because not everybody may see them. Older rows stay empty.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table
      .text('search_values')
      .comment('The short parameter values without a secret, one on each line');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropColumn('search_values');
  });
};
