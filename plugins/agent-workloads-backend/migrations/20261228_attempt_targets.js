/**
 * The catalog entity that an attempt worked on, for the filter of the list.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.string('target', 253).comment('Entity ref in lower case');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropColumn('target');
  });
};
