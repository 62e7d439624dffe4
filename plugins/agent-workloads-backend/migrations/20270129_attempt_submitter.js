/**
 * Lets people find the runs that they submitted in Argo. It isn't `requester`, which grants permissions.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table
      .string('submitter')
      .comment(
        "The user whom Argo's labels name as the creator of an outside run",
      );
    table.index(['submitter', 'created_at']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.dropIndex(['submitter', 'created_at']);
    table.dropColumn('submitter');
  });
};
