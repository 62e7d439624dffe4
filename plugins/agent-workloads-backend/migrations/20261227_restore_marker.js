/**
 * Detects that the database was lost or restored from a backup, and records which gates that affects.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('restore_markers', table => {
    table.comment('Each cluster has a copy of its marker in a Lease');
    table.string('cluster_uid', 64).primary();
    table.bigInteger('sequence').notNullable();
    table.string('token', 40).notNullable();
    table.string('cluster', 63).comment('Its name when it was last restored');
    table.string('restored_at', 32).comment('The last detected restore');
  });
  await knex.schema.alterTable('portal_gates', table => {
    table
      .string('restored_at', 32)
      .comment('Actions may have started before then without a record');
  });
  await knex.schema.alterTable('portal_actions', table => {
    table.string('unknown_since', 32).index('portal_actions_unknown_idx');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('portal_actions', table => {
    table.dropIndex('unknown_since', 'portal_actions_unknown_idx');
    table.dropColumn('unknown_since');
  });
  await knex.schema.alterTable('portal_gates', table => {
    table.dropColumn('restored_at');
  });
  await knex.schema.dropTable('restore_markers');
};
