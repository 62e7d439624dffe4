const PAGE_SIZE = 400;

/**
 * Gives each job one record, and carries over what its owner has heard. The table `run_series` stays, because a replica of
 * 0.7.0 needs it during a rolling upgrade.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('jobs', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table
      .string('kind')
      .notNullable()
      .comment('CronWorkflow, Schedule or Template');
    table.string('name').notNullable();
    table
      .string('uid')
      .comment('Tells it from a deleted job with the same name');
    table.text('results').comment('How its runs have ended, as JSON');
    table.text('recent_runs').comment('Its last 30 successes and failures');
    table.boolean('has_failed');
    table.text('observed').comment('Its timing, and since when it has that');
    table.text('notified').comment('Who was last told, and of what');
    table.string('updated_at').notNullable();
    table.primary(['cluster_uid', 'namespace', 'kind', 'name']);
  });
  // In a namespace of a pattern, each owner had a row. The newest comes first, and wins.
  const series = knex('run_series')
    .orderBy('finished_at', 'desc')
    .orderBy(['cluster_uid', 'namespace', 'series'])
    .limit(PAGE_SIZE);
  for (let offset = 0; ; offset += PAGE_SIZE) {
    const rows = await series.clone().offset(offset);
    if (rows.length === 0) return;
    await knex('jobs')
      .insert(rows.map(toJob))
      .onConflict(['cluster_uid', 'namespace', 'kind', 'name'])
      .ignore();
  }
};

/** @param {Record<string, string>} row */
function toJob(row) {
  const [kind = '', name] = String(row.series).split('/');
  const { finished_at: at, problem: reason, workload_uid: uid } = row;
  const hasFailed = Boolean(row.is_failing && uid);
  const count = hasFailed && !row.notified_failing ? 1 : 0;
  const results = {
    failureCount: count,
    firstFailure: count,
    countedUntil: at,
    ...(hasFailed && { failure: { at, ...(reason && { reason }) } }),
    ...(!row.is_failing && { succeededAt: at }),
  };
  // Without a run, it was a CronWorkflow that started none.
  const problem = uid ? 'Failing' : 'CannotStart';
  const notified = row.notified_at && {
    state: row.notified_failing ? problem : 'Healthy',
    // The reminders start a day after the upgrade, so that they arrive as one.
    at:
      row.is_failing && row.notified_failing
        ? new Date().toISOString()
        : row.notified_at,
    failureCount: 0,
  };
  return {
    cluster_uid: row.cluster_uid,
    namespace: row.namespace,
    kind: kind.endsWith('Template') ? 'Template' : kind,
    name,
    results: JSON.stringify(results),
    has_failed: hasFailed,
    notified: notified ? JSON.stringify(notified) : null,
    updated_at: at,
  };
}

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('jobs');
};
