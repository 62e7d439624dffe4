const SCOPE = ['cluster', 'namespace', 'pipeline', 'owner', 'requester'];

/**
 * Lets lists filter batches by permission, and show the archived workloads of a batch as one row.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('batches', table => {
    for (const name of SCOPE) table.string(name, 255);
    table.index(['created_at', 'id'], 'batches_created_idx');
  });
  await knex.schema.alterTable('attempts', table => {
    table.string('batch', 63);
    table.index(['batch'], 'attempts_batch_idx');
  });
  for (const id of await knex('batches').pluck('id')) {
    const { record } = await knex('batches').where({ id }).first();
    const { launch, createdBy, targets } = JSON.parse(record);
    const { cluster, namespace, pipeline, owner } = launch;
    await knex('batches')
      .where({ id })
      .update({
        cluster,
        namespace,
        pipeline: pipeline.name,
        owner: (owner ?? createdBy).toLowerCase(),
        requester: createdBy.toLowerCase(),
      });
    await knex('attempts')
      .where({ cluster, namespace })
      .whereIn(
        'name',
        targets.map(({ name }) => name),
      )
      .update({ batch: id });
  }
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropIndex([], 'attempts_batch_idx');
    table.dropColumn('batch');
  });
  await knex.schema.alterTable('batches', table => {
    table.dropIndex([], 'batches_created_idx');
    table.dropColumns(...SCOPE);
  });
};
