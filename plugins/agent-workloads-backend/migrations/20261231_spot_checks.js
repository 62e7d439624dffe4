/** @param {import('knex').Knex} knex */
exports.up = async function up(knex) {
  await knex.schema.createTable('spot_checks', table => {
    table.comment('Gates that people decide although a team rule matches');
    table.string('gate', 80).notNullable();
    table.string('rule', 48).notNullable();
    table.string('pipeline', 80).notNullable().comment('Digest');
    table.string('requester', 80).notNullable().comment('Digest');
    table.string('state', 16).notNullable();
    table.string('at', 32).notNullable().comment('When it opened or ended');
    table.text('record', 'longtext').notNullable().comment('JSON');
    table.primary(['gate', 'rule']);
    table.index(['pipeline', 'state', 'requester'], 'spot_checks_state_idx');
    table.index(['pipeline', 'rule', 'at'], 'spot_checks_rule_idx');
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('spot_checks');
};
