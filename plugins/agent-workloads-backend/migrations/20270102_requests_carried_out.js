/**
 * Marks a request whose actions were all done before its run ended, so that a later deletion does not revoke it.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('requests', table => {
    table.boolean('is_carried_out').notNullable().defaultTo(false);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.raw('alter table requests drop column is_carried_out');
};
