/**
 * Who made each request, for withdrawing it and for the limit of open requests.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('requests', table => {
    table.string('caller', 320).comment('Null for earlier requests');
    table
      .boolean('is_open')
      .notNullable()
      .defaultTo(false)
      .comment('True until the backend notices that it needs no decision');
    table.text('metadata').comment('JSON');
    table.text('warnings').comment('JSON');
    table.string('deleted_by', 253).comment('Who deleted its workload');
    table.index(['caller', 'is_open', 'created_at'], 'requests_open_idx');
  });
  await knex.schema.createTable('request_callers', table => {
    table.comment(
      'One row per caller, locked while their requests are counted',
    );
    table.string('caller', 320).notNullable().primary();
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('request_callers');
  await knex.schema.alterTable('requests', table => {
    table.dropIndex([], 'requests_open_idx');
    table.dropColumns(
      'caller',
      'is_open',
      'metadata',
      'warnings',
      'deleted_by',
    );
  });
};
