/**
 * Gives the copies of batches that 0.3.0 or an earlier release wrote their earlier authors, and their first batch.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const ids = await knex('batches')
    .where('record', 'like', '%"ancestors":%')
    .whereNot('record', 'like', '%"earlierAuthors":%')
    .pluck('id');
  for (const id of ids) {
    const { record } = await knex('batches').where({ id }).forUpdate().first();
    const { ancestors = [], ...batch } = JSON.parse(record);
    const earlierAuthors = await knex('batches')
      .whereIn('id', ancestors)
      .orderBy('created_at')
      .pluck('created_by');
    await knex('batches')
      .where({ id })
      .update({
        first_batch: batch.firstBatch ?? null,
        record: JSON.stringify({ ...batch, earlierAuthors }),
      });
  }
};

/** Every release that can start on these rows reads them as they are. */
exports.down = async function down() {};
