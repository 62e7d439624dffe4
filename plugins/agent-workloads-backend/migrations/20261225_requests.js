/**
 * What programs ask at gates, and the actions that the portal runs itself.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('requests', table => {
    table.comment('Proposals and files that programs sent');
    table.string('id', 64).notNullable().primary();
    table.string('cluster', 63).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('workload_uid', 64).comment('Null until the workload exists');
    table
      .string('call_digest', 80)
      .notNullable()
      .comment('Tells a repeated call from another one with the same key');
    table.text('content', 'longtext').notNullable().comment('JSON');
    table.string('created_at', 32).notNullable();
    table.text('webhook');
    table.string('webhook_event', 32).comment('Null if nothing is left to say');
    table.integer('webhook_tries').notNullable().defaultTo(0);
    table.string('webhook_since', 32).comment('The first try of this event');
    table.string('webhook_due', 32).index('requests_due_idx');
    table.text('webhook_problem');
  });
  await knex.schema.createTable('portal_gates', table => {
    table.comment('Gates with actions that the portal runs');
    table.string('gate', 80).notNullable().primary();
    table.string('cluster', 63).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('workload_uid', 64).notNullable();
    table
      .string('workflow_uid', 64)
      .notNullable()
      .index('portal_gates_run_idx');
    table.text('node_id').notNullable();
    table
      .text('uses', 'longtext')
      .notNullable()
      .comment('JSON. What the registry said when the gate opened');
    table.string('created_at', 32).notNullable();
    table.string('held_until', 32).comment('A replica is at work until then');
  });
  await knex.schema.createTable('portal_actions', table => {
    table.comment('Approved actions, and how far the portal is with each');
    table.string('gate', 80).notNullable();
    table.integer('place').notNullable();
    table.primary(['gate', 'place']);
    table.text('action', 'longtext').notNullable().comment('JSON');
    table.string('state', 16).notNullable().index('portal_actions_state_idx');
    table.string('by', 253).notNullable();
    table.string('claim', 40).comment('Of the try that runs it');
    table.string('task', 64);
    table.text('message');
    table.text('output', 'longtext').comment('JSON');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  for (const table of ['portal_actions', 'portal_gates', 'requests'])
    await knex.schema.dropTable(table);
};
