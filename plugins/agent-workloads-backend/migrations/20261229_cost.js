/**
 * The model usage of each pod, and its sums by day. The sums outlive workloads and the archive.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('usage_steps', table => {
    table.string('workload_uid', 64).notNullable();
    table.integer('attempt').notNullable();
    table.string('node_id', 300).notNullable();
    table.string('cluster', 63).notNullable();
    table.string('state', 8).notNullable().comment('open, unread or final');
    table.text('record').notNullable().comment('JSON');
    table.string('updated_at', 32).notNullable();
    table.primary(['workload_uid', 'attempt', 'node_id']);
    table.index(['state', 'updated_at'], 'usage_steps_state_idx');
  });
  await knex.schema.createTable('usage_days', table => {
    table.string('cluster', 63).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('pipeline', 253).notNullable();
    table.string('owner', 253).notNullable().comment('Lower case, or empty');
    table.string('requester', 253).notNullable().defaultTo('');
    table.string('day', 10).notNullable();
    // Doubles can't overflow, and PostgreSQL's driver returns them as numbers.
    for (const name of ['calls', 'input_tokens', 'output_tokens', 'cost_usd'])
      table.double(name).notNullable();
    table.integer('lower_bounds').notNullable().comment('Number of steps');
    table.primary([
      'cluster',
      'namespace',
      'pipeline',
      'day',
      'owner',
      'requester',
    ]);
    table.index(['day'], 'usage_days_day_idx');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('usage_days');
  await knex.schema.dropTable('usage_steps');
};
