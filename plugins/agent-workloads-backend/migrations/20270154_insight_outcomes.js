/**
 * Insights tells apart the gates that were sent back, and those whose actions were all excluded, so it reads those
 * attempts again.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex('attempts')
    .whereNotNull('summed_events')
    .whereRaw('(record like ? or record like ?)', [
      '%"sentBack":true%',
      '%excluded%',
    ])
    .update({ summed: false });
};

/** Earlier releases ignore the new counts. */
exports.down = async function down() {};
