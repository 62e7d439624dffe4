/**
 * Stores large attempts a second time without their steps, for those who read all attempts of a run.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.text('brief').comment('JSON. If it is null, read the record');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.raw('alter table attempts drop column brief');
};
