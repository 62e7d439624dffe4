/**
 * The definitions of batches. Their progress comes from their workloads.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('batches', table => {
    table.comment('One launch request for many catalog entities');
    table.string('id', 32).notNullable().primary();
    table.string('created_by', 255).notNullable();
    table.string('created_at', 32).notNullable();
    table.text('record', 'longtext').notNullable().comment('JSON');
    table.index(['created_by', 'created_at'], 'batches_creator_idx');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('batches');
};
