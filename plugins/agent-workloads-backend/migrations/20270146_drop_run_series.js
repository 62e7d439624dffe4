/**
 * The table `jobs` has replaced it, and the previous release doesn't use it.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.dropTableIfExists('run_series');
};

/** The previous release starts without the table. */
exports.down = async function down() {};
