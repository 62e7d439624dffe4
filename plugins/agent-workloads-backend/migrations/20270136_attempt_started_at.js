/**
 * Gives a run's duration without reading its large record. Older rows stay empty.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table
      .string('started_at', 32)
      .comment('When the attempt started, after any wait at a start gate');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropColumn('started_at');
  });
};
