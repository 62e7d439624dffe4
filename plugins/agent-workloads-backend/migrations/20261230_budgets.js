/** @param {import('knex').Knex} knex */
exports.up = async function up(knex) {
  await knex.schema.createTable('budget_months', table => {
    table.comment('Warnings, requests and raises of monthly budgets');
    for (const name of ['cluster', 'namespace', 'pipeline', 'month'])
      table.string(name, 253).notNullable();
    table.integer('version').notNullable();
    table.text('record').notNullable().comment('JSON');
    table.primary(['cluster', 'namespace', 'pipeline', 'month']);
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('budget_months');
};
