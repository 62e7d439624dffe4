/**
 * Records what operators start in connected namespaces. Their Workflows get no annotation that could say so.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('repairs', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table.string('workflow_name').notNullable();
    table
      .string('retried_at')
      .notNullable()
      .comment('The new start of a retried Workflow. Empty for a new Workflow');
    table.string('cron_workflow');
    table.string('requested_at').notNullable();
    table.boolean('is_written').notNullable();
    table.text('repair').notNullable().comment('Who did what, as JSON');
    table.primary(['cluster_uid', 'namespace', 'workflow_name', 'retried_at']);
    table.index(['requested_at']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('repairs');
};
