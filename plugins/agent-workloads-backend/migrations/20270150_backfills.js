/**
 * Stores the backfills of CronWorkflows, so that they continue after a restart.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('backfills', table => {
    table.string('id').primary();
    table.string('cluster_uid').notNullable();
    table.string('cron_uid').notNullable();
    table
      .string('active_cron_uid')
      .comment('Null once it has ended, so that only one can be active');
    table
      .boolean('is_pending')
      .notNullable()
      .comment('True until it has ended and its starter was notified');
    table.string('created_at').notNullable();
    table.integer('version').notNullable();
    table.text('backfill').notNullable().comment('Its times, as JSON');
    table.unique(['cluster_uid', 'active_cron_uid']);
    table.index(['cluster_uid', 'cron_uid', 'created_at']);
    table.index(['cluster_uid', 'is_pending']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('backfills');
};
