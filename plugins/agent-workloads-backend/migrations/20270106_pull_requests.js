const SCOPE = ['cluster', 'namespace', 'pipeline', 'owner', 'requester'];

/**
 * Pull requests, the workloads that opened or updated them, and the request budget of each Git server.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('pull_requests', table => {
    table.string('id', 64).primary().comment('SHA-256 of the URL');
    table.string('host', 300).notNullable();
    table.string('workload_uid', 64).notNullable().comment('The first one');
    table.string('state', 16).notNullable();
    table.string('ended_day', 10);
    table.string('due_at', 32).comment('Null if it is no longer tracked');
    table.string('deadline', 32);
    table.integer('version').notNullable();
    table.text('record').notNullable().comment('JSON');
    table.index(['host', 'due_at'], 'pull_requests_due_idx');
    table.index(['deadline'], 'pull_requests_deadline_idx');
    table.index(['state', 'ended_day'], 'pull_requests_state_idx');
  });
  await knex.schema.createTable('pull_request_workloads', table => {
    table.string('uid', 64).notNullable();
    table.string('pull_request', 64).notNullable();
    for (const name of [...SCOPE, 'name', 'target']) table.string(name, 253);
    table.text('objective').notNullable();
    table.string('reported_at', 32).notNullable();
    table.primary(['uid', 'pull_request']);
    table.index(['pull_request'], 'pull_request_workloads_id_idx');
    table.index(['target', 'reported_at'], 'pull_request_workloads_target_idx');
  });
  await knex.schema.createTable('git_hosts', table => {
    table.string('host', 300).primary();
    table.string('spent_until', 32).notNullable();
    table.string('paused_until', 32).notNullable();
  });
  await knex.schema.alterTable('attempts', table => {
    table
      .string('results_due_at', 32)
      .comment('When to search its results for a pull request');
    table.index(['results_due_at'], 'attempts_results_due_idx');
  });
  await knex('attempts')
    .where({ ended: true })
    .whereNotNull('target')
    .update({ results_due_at: knex.ref('created_at') });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropIndex([], 'attempts_results_due_idx');
    table.dropColumn('results_due_at');
  });
  await knex.schema.dropTable('git_hosts');
  await knex.schema.dropTable('pull_request_workloads');
  await knex.schema.dropTable('pull_requests');
};
