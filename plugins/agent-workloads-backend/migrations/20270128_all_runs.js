/**
 * Adds what a connected namespace needs to show the runs that reach no gate.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table
      .string('cron_workflow')
      .comment('The CronWorkflow that started an outside run');
    table
      .string('gateless_finished_at')
      .comment('When an outside run without a gate finished');
    table.index(['cron_workflow', 'created_at']);
    table.index(['gateless_finished_at']);
  });
  await knex.schema.createTable('run_watermarks', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table
      .string('connected_at')
      .notNullable()
      .comment('When showAllRuns first applied');
    table
      .string('recorded_until')
      .comment('Runs that finished by then were recorded or skipped');
    table.string('skipped_at').comment('When a run was last skipped');
    table.primary(['cluster_uid', 'namespace']);
  });
  await knex.schema.createTable('run_series', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table
      .string('series', 300)
      .notNullable()
      .comment('A template or a CronWorkflow');
    table.string('workload_uid').notNullable().comment('Of its last run');
    table.integer('attempt').notNullable();
    table.string('finished_at').notNullable();
    table.boolean('is_failing').notNullable();
    table
      .boolean('notified_failing')
      .notNullable()
      .comment('What the owner last heard');
    table.string('notified_at').notNullable();
    table.primary(['cluster_uid', 'namespace', 'series']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('run_series');
  await knex.schema.dropTable('run_watermarks');
  await knex.schema.alterTable('attempts', table => {
    table.dropIndex(['cron_workflow', 'created_at']);
    table.dropIndex(['gateless_finished_at']);
    table.dropColumns('cron_workflow', 'gateless_finished_at');
  });
};
