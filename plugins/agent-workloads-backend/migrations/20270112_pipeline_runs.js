/**
 * Finds the last runs of a pipeline without reading those of the others.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.index(
      [
        'cluster',
        'namespace',
        'pipeline',
        'newest',
        'created_at',
        'workload_uid',
      ],
      'attempts_pipeline_idx',
    );
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropIndex([], 'attempts_pipeline_idx');
  });
};
