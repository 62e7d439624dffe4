const GROUP = ['day', 'cluster', 'namespace', 'pipeline', 'owner'];
const READ = [
  'requester',
  'calls',
  'lower_bounds',
  'input_tokens',
  'output_tokens',
  'cost_usd',
];

/**
 * Insights sums a week of usage over all requesters. With this index, the database neither sorts these rows nor looks
 * each of them up in the table.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('usage_days', table => {
    table.index([...GROUP, ...READ], 'usage_days_sums_idx');
    table.dropIndex([], 'usage_days_day_idx');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('usage_days', table => {
    table.index(['day'], 'usage_days_day_idx');
    table.dropIndex([], 'usage_days_sums_idx');
  });
};
