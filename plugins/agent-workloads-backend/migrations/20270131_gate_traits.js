/**
 * Lets a gate find the similar ones among many newer gates, without reading their large records.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('gate_cases', table => {
    table
      .text('traits')
      .comment(
        "Short digests of the gate's step, approval rules and values. Only in connected namespaces",
      );
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('gate_cases', table => {
    table.dropColumn('traits');
  });
};
