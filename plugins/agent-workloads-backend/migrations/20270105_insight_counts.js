const INDEX = 'usage_days_sums_idx';
const INDEXED = [
  ...['day', 'cluster', 'namespace', 'pipeline', 'owner', 'requester'],
  ...['calls', 'lower_bounds', 'input_tokens', 'output_tokens', 'cost_usd'],
];

/**
 * Insights counts failed runs, and takes no empty proposal for an auto-approval, so it reads those attempts again.
 * `reports` tells a cost of zero from one that nobody reported.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex('attempts')
    .where({ phase: 'Failed' })
    .orWhere({ standing: 'NothingFound' })
    .update({ summed: false });
  await knex.schema.alterTable('usage_days', table => {
    table.integer('reports').notNullable().defaultTo(0);
    table.dropIndex([], INDEX);
    table.index([...INDEXED, 'reports'], INDEX);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('usage_days', table => {
    table.dropIndex([], INDEX);
    table.dropColumn('reports');
    table.index(INDEXED, INDEX);
  });
};
