/**
 * Keeps a policy's tests with each of its versions.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('policy_changes', table => {
    table.text('tests').comment('Null in versions that were saved without it');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('policy_changes', table => {
    table.dropColumn('tests');
  });
};
