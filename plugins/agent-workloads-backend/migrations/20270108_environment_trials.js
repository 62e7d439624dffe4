/**
 * The latest trial run of each environment.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('environment_trials', table => {
    table.string('namespace_uid', 64).primary();
    table.integer('version').notNullable();
    table.text('record').notNullable().comment('JSON');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('environment_trials');
};
