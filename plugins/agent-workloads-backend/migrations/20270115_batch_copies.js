/**
 * Lets a batch find all copies that go back to the same first batch.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('batches', table => {
    table.string('first_batch', 32);
    table.index(['first_batch'], 'batches_first_idx');
  });
  for (const id of await knex('batches').pluck('id')) {
    const { record } = await knex('batches').where({ id }).first();
    const { firstBatch } = JSON.parse(record);
    if (firstBatch)
      await knex('batches').where({ id }).update({ first_batch: firstBatch });
  }
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('batches', table => {
    table.dropIndex([], 'batches_first_idx');
    table.dropColumn('first_batch');
  });
};
