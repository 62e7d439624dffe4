const INDEXES = {
  attempts_sort_name_idx: 'name, workload_uid',
  attempts_sort_owner_idx: "(coalesce(owner, '')), workload_uid",
  attempts_sort_pipeline_idx: 'pipeline, workload_uid',
  attempts_sort_phase_idx: 'phase, workload_uid',
  attempts_by_namespace_idx: 'namespace, created_at, workload_uid',
  attempts_by_pipeline_idx: 'pipeline, created_at, workload_uid',
  attempts_by_requester_idx: 'requester, created_at, workload_uid',
  attempts_by_shown_idx:
    '(coalesce(standing, phase)), created_at, workload_uid',
  attempts_batch_row_idx: 'batch, newest, workload_uid',
};

/**
 * Lets a page of History use an index in every order, and with every filter but a text.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  for (const [name, columns] of Object.entries(INDEXES))
    await knex.raw(`create index ${name} on attempts (${columns})`);
  await knex.raw('drop index attempts_batch_idx');
  // Until then, PostgreSQL has no statistics for an index on an expression.
  if (knex.client.dialect === 'postgresql') await knex.raw('analyze attempts');
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.raw('create index attempts_batch_idx on attempts (batch)');
  for (const name of Object.keys(INDEXES)) await knex.raw(`drop index ${name}`);
};
