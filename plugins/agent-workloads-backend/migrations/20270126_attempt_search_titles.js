/**
 * Finds a run by its title in Argo. It is apart from `search`, because it can have values that not everybody may see.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table
      .text('search_title')
      .comment('The annotation workflows.argoproj.io/title of the Workflow');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropColumn('search_title');
  });
};
