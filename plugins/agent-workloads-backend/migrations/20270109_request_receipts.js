/**
 * What an emergency stop needs to list the approvals that it holds.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('requests', table => {
    table
      .boolean('is_received')
      .notNullable()
      .defaultTo(false)
      .comment('Whether a client has received the approval');
    table
      .boolean('is_run_by_backend')
      .notNullable()
      .defaultTo(false)
      .comment('Whether the backend runs all of its actions');
  });
  // Earlier versions didn't record it. Revoking all held approvals must not revoke those that were used long ago.
  await knex('requests')
    .whereIn(
      'workload_uid',
      knex('attempts').where({ phase: 'Completed' }).select('workload_uid'),
    )
    .update({ is_received: true });
  for (let after = ''; after !== undefined; ) {
    const rows = await knex('requests')
      .whereIn('workload_uid', knex('portal_gates').select('workload_uid'))
      .where('id', '>', after)
      .orderBy('id')
      .limit(100)
      .select('id', 'content');
    const ids = rows.filter(isRunByBackend).map(({ id }) => id);
    await knex('requests')
      .whereIn('id', ids)
      .update({ is_run_by_backend: true });
    after = rows.at(-1)?.id;
  }
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('requests', table => {
    table.dropColumns('is_received', 'is_run_by_backend');
  });
};

/** @param {{ content: string }} row */
function isRunByBackend({ content }) {
  try {
    const { actions } = JSON.parse(JSON.parse(content).proposal);
    return actions.every(({ use }) => use);
  } catch {
    // A stop lists an unreadable request, and reading it reports the error.
    return false;
  }
}
