/**
 * Actions that people rejected, sent back, excluded or edited.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('objections', table => {
    table.comment('Actions that the policy alone may not approve again');
    table.string('pipeline', 80).notNullable().comment('Digest');
    table.string('action', 80).notNullable().comment('Digest');
    table.string('workflow_uid', 64).notNullable();
    table.string('node_id', 320).notNullable();
    table.string('at', 32).notNullable().index('objections_at_idx');
    table.string('cleared_at', 32).comment('When a person approved it later');
    table.text('record', 'longtext').notNullable().comment('JSON');
    table.primary(['pipeline', 'action', 'workflow_uid', 'node_id']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('objections');
};
