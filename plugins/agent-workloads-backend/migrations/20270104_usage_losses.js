/**
 * The days on which a restore of the database may have lost usage.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('usage_losses', table => {
    table.string('cluster', 63).notNullable();
    table.string('restored_at', 32).notNullable();
    table.string('first_day', 10).notNullable().comment('Empty if all is lost');
    table.string('last_day', 10).notNullable();
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('usage_losses');
};
