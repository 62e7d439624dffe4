/** A replica of 0.7.0 writes only the other two columns during a rolling upgrade, so the indexes cover all three. */
const BEGAN = '(coalesce(started_at, began_at, created_at))';
const ORDER = `${BEGAN}, workload_uid`;
const ifSet = column => `(${column}, ${ORDER}) where ${column} is not null`;

const INDEXES = {
  attempts_began_idx: `(newest, ${ORDER})`,
  attempts_began_since_idx: `(cluster_uid, namespace, pipeline, ${ORDER}, attempt)`,
  attempts_began_calls_idx: `(cluster_uid, namespace, ${ORDER}) where called_templates is not null`,
  attempts_began_scope_idx: `(cluster, namespace, pipeline, newest, ${ORDER})`,
  attempts_began_namespace_idx: `(namespace, ${ORDER})`,
  attempts_began_pipeline_idx: `(pipeline, ${ORDER})`,
  attempts_began_owner_idx: `((coalesce(owner, '')), ${ORDER})`,
  attempts_began_shown_idx: `((coalesce(standing, phase)), ${ORDER})`,
  attempts_began_batch_idx: ifSet('batch'),
  attempts_began_requester_idx: ifSet('requester'),
  attempts_began_submitter_idx: ifSet('submitter'),
  attempts_began_target_idx: ifSet('target'),
  attempts_began_kubernetes_id_idx: ifSet('kubernetes_id'),
  attempts_began_cron_workflow_idx: ifSet('cron_workflow'),
};

/**
 * Sorts runs by when their latest attempt began, with each filter that has an index in the order of creation. Also
 * finds the latest runs that called a template.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  const isPostgres = knex.client.dialect === 'postgresql';
  await knex.schema.alterTable('attempts', table => {
    table
      .string('began_at', 32)
      .comment(
        'When the attempt started, or until then, when it was asked for',
      );
    table
      .text('called_templates')
      .comment('The templates that its steps called, each between spaces');
  });
  // Rows from before `started_at` have that time in their record, right after the time of creation.
  const prefix = `('"createdAt":"' || created_at || '","startedAt":"')`;
  const position = `${isPostgres ? 'strpos' : 'instr'}(record, ${prefix})`;
  const began = `case when ${position} > 0 then substr(record, ${position} + length(${prefix}), 20) when attempt > 1 then finished_at end`;
  await knex('attempts')
    .whereNull('started_at')
    // Most runs started in the minute of their creation. Rewriting those would make the migration slow.
    .whereRaw(`substr(${began}, 1, 16) <> substr(created_at, 1, 16)`)
    .update({ began_at: knex.raw(began) });
  for (const [name, definition] of Object.entries(INDEXES))
    await knex.raw(`create index ${name} on attempts ${definition}`);
  // Until then, PostgreSQL has no statistics for an index on an expression.
  if (isPostgres) await knex.raw('analyze attempts');
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  for (const name of Object.keys(INDEXES)) await knex.raw(`drop index ${name}`);
  for (const column of ['began_at', 'called_templates'])
    await knex.raw(`alter table attempts drop column ${column}`);
};
