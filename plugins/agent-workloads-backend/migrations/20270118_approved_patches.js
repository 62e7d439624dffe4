/**
 * Records which diff a workload's owner approved, because components can share a pull request.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('pull_request_workloads', table => {
    table.string('patch_sha256', 64);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.alterTable('pull_request_workloads', table => {
    table.dropColumn('patch_sha256');
  });
};
