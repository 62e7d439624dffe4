/**
 * Lets Insights count the outside runs that reached no gate. Earlier versions archived them as already summed.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex('attempts')
    .whereNotNull('gateless_finished_at')
    .update({ summed: false });
};

/** The sums keep what was added to them. */
exports.down = async function down() {};
