/**
 * What a pipeline leaves to a later one of the same name.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('retired_pipelines', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table.string('pipeline').notNullable();
    table
      .string('retired_at')
      .notNullable()
      .comment('Anything older belongs to an earlier pipeline of this name');
    table.text('budget').comment('JSON. Null once a pipeline has inherited it');
    table.primary(['cluster_uid', 'namespace', 'pipeline']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('retired_pipelines');
};
