/**
 * Lets an environment's form name the manual edits that it would overwrite, with a dry run of its last manifests.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('environment_manifests', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table
      .text('manifests', 'longtext')
      .notNullable()
      .comment(
        'The objects that were last applied or refused, as JSON. Secrets have no values',
      );
    table.primary(['cluster_uid', 'namespace']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('environment_manifests');
};
