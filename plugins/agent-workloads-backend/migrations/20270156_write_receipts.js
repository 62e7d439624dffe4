/**
 * Stores the responses to the pages' writes, for a page that has lost one.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('write_receipts', table => {
    table
      .string('id')
      .primary()
      .comment('A digest of the user, the Write-Id and the request');
    table.string('created_at').notNullable().index();
    table.text('response').comment('As JSON. Null until the write has ended');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('write_receipts');
};
