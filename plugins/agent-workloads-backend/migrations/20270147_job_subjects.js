const DAY_MS = 86_400_000;

/**
 * Gives a job a result for each scheduled time, or for each set of values. A template's last failure is carried over, and
 * counts for the rest of its day.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('jobs', table => {
    table
      .boolean('is_only_launched')
      .comment('True if Backstage has launched all its runs');
  });
  await knex.schema.createTable('job_subjects', table => {
    table.string('cluster_uid').notNullable();
    table.string('namespace').notNullable();
    table.string('kind').notNullable();
    table.string('name').notNullable();
    table
      .string('subject')
      .notNullable()
      .comment('A scheduled time, or a digest of values');
    table.string('uid').notNullable().comment("The job's, or empty");
    table.string('state').notNullable();
    table.string('at').notNullable();
    table.string('rank').notNullable().comment('The highest result is kept');
    table.string('run');
    table.string('dismissed_by');
    table.string('missing_until').index();
    table.string('expires_at').notNullable().index();
    table.primary(['cluster_uid', 'namespace', 'kind', 'name', 'subject']);
  });
  const jobs = await knex('jobs')
    .where({ kind: 'Template', has_failed: true })
    .where('updated_at', '>', new Date(Date.now() - DAY_MS).toISOString());
  for (const { cluster_uid, namespace, kind, name, uid, results } of jobs) {
    const { failure, repairedAt = '' } = JSON.parse(results ?? '{}');
    if (!failure?.run || failure.isBlocked || failure.at < repairedAt) continue;
    const until = new Date(Date.parse(failure.at) + DAY_MS).toISOString();
    await knex('job_subjects').insert({
      cluster_uid,
      namespace,
      kind,
      name,
      subject: '',
      uid: uid ?? '',
      state: 'Failed',
      at: failure.at,
      rank: failure.at,
      run: failure.run,
      missing_until: until,
      expires_at: until,
    });
  }
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  await knex.schema.dropTable('job_subjects');
  await knex.schema.alterTable('jobs', table => {
    table.dropColumn('is_only_launched');
  });
};
