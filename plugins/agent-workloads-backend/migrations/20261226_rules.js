/**
 * Team rules: who made them, what they passed, and what people decided on the page of a gate.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('policy_changes', table => {
    table.text('rules', 'longtext').comment('JSON: the origin of each rule');
  });
  await knex.schema.alterTable('portal_actions', table => {
    table.boolean('is_early').notNullable().defaultTo(false);
  });
  await knex.schema.createTable('rule_passes', table => {
    table.comment('Approved actions that only a team rule allowed');
    table.string('gate', 80).notNullable();
    table.integer('place').notNullable();
    table.string('pipeline', 80).notNullable().comment('Digest');
    table.string('day', 10).notNullable().comment("In the portal's time zone");
    table.string('rule', 48).notNullable();
    table.string('amount', 64);
    table.string('currency', 40);
    table.text('link').notNullable().comment('JSON');
    table.primary(['gate', 'place']);
    table.index(['pipeline', 'day'], 'rule_passes_day_idx');
  });
  await knex.schema.createTable('rule_pipelines', table => {
    table.comment('Whoever counts what passes in a pipeline locks its row');
    table.string('pipeline', 80).primary();
    table.string('day', 10).notNullable();
  });
  await knex.schema.createTable('rule_digests', table => {
    table.comment('The last week that people were told about');
    table.string('pipeline', 80).primary();
    table.string('week', 10).notNullable();
  });
  await knex.schema.createTable('rule_requests', table => {
    table.comment('Offered rules that wait for who may govern');
    table.string('id', 80).primary();
    table.string('at', 32).notNullable();
    table.text('request', 'longtext').notNullable().comment('JSON');
  });
  await knex.schema.createTable('page_approvals', table => {
    table.comment('Approvals that people gave on the page of a gate');
    table.string('decision_id', 64).primary();
    table.string('at', 32).notNullable().index('page_approvals_at_idx');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('page_approvals');
  await knex.schema.dropTable('rule_requests');
  await knex.schema.dropTable('rule_digests');
  await knex.schema.dropTable('rule_pipelines');
  await knex.schema.dropTable('rule_passes');
  await knex.schema.alterTable('portal_actions', table => {
    table.dropColumn('is_early');
  });
  await knex.schema.alterTable('policy_changes', table => {
    table.dropColumn('rules');
  });
};
