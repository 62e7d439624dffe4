/**
 * The policies that were in use when the built-in engine changed from regorus to OPA.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('legacy_policy_scans', table => {
    table.comment('Where the backend has looked for such policies');
    table.string('scope', 130).primary();
    table.boolean('is_done').notNullable();
  });
  await knex.schema.createTable('legacy_policies', table => {
    table.comment('Policies that were written for regorus');
    table.string('scope', 130).notNullable();
    table.string('pipeline', 253).notNullable();
    table.text('policy', 'longtext').notNullable();
    table.string('digest', 80).notNullable();
    table.string('at', 32).notNullable();
    table.string('state', 16).notNullable();
    table.string('checked_digest', 80).comment('The text that has `findings`');
    table.text('findings', 'longtext').comment('JSON');
    table.boolean('is_notified').notNullable().defaultTo(false);
    table.primary(['scope', 'pipeline']);
  });
  // A new installation has no policies that were written for regorus.
  const traces = ['attempts', 'policy_changes', 'restore_markers'];
  for (const table of traces) if (await knex(table).first()) return;
  await knex('legacy_policy_scans').insert({ scope: '*', is_done: true });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('legacy_policies');
  await knex.schema.dropTable('legacy_policy_scans');
};
