/**
 * Daily sums of runs and gates. Existing attempts start as not summed, and the backend adds them in the background:
 * a large archive would take longer than other replicas wait for a migration.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.boolean('summed').notNullable().defaultTo(false);
    table.text('summed_events').comment('JSON: IDs of what is in the sums');
    table.index(['summed', 'created_at'], 'attempts_summed_idx');
  });
  await knex.schema.createTable('insight_days', table => {
    table.string('day', 10).notNullable();
    const scope = ['cluster', 'namespace', 'pipeline', 'owner', 'requester'];
    for (const name of scope) table.string(name, 253).notNullable();
    table.text('sums').notNullable().comment('JSON');
    table.primary(['day', ...scope]);
    table.index(['requester', 'day'], 'insight_days_requester_idx');
  });
  await knex.schema.createTable('insight_state', table => {
    table.string('first_day', 10).primary().comment('Earlier days are pruned');
  });
  await knex('insight_state').insert({ first_day: '' });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('insight_state');
  await knex.schema.dropTable('insight_days');
  await knex.schema.alterTable('attempts', table => {
    table.dropIndex([], 'attempts_summed_idx');
    table.dropColumns('summed', 'summed_events');
  });
};
