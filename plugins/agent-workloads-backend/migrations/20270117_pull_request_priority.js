const DAY_MS = 24 * 3_600_000;

/**
 * Lets a pull request be read out of turn, and tracks closed ones again, because they may have been reopened.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('pull_requests', table => {
    table.integer('priority').comment('Null if it waits for its turn');
  });
  await knex('pull_requests')
    .where({ state: 'closed' })
    .update({
      due_at: new Date().toISOString(),
      deadline: new Date(Date.now() + DAY_MS).toISOString(),
    });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex('pull_requests')
    .where({ state: 'closed' })
    .update({ due_at: null, deadline: null });
  await knex.schema.alterTable('pull_requests', table => {
    table.dropColumn('priority');
  });
};
