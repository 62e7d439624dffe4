/**
 * Flags the policies and auto-approval rules that no release has checked, because the backend no longer checks them.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  // The first version of the check missed that OPA's json.marshal escapes <, > and &.
  await knex('legacy_policies')
    .where({ check_version: 1 })
    .where('policy', 'like', '%json.marshal%')
    .update({ state: 'open' });

  await flagRules(knex);
  for (const row of await knex('rule_requests').select('id', 'request')) {
    const request = JSON.parse(row.request);
    if (request.rule.commandCheck) continue;
    request.rule.isReviewed = false;
    await knex('rule_requests')
      .where({ id: row.id })
      .update({ request: JSON.stringify(request) });
  }
};

/** @param {import('knex').Knex} knex */
async function flagRules(knex) {
  const newest = knex('policy_changes')
    .max('id')
    .groupBy('cluster_uid', 'namespace', 'pipeline');
  const rows = await knex('policy_changes')
    .whereIn('id', newest)
    .whereNotNull('rules')
    .select('id', 'rules');
  for (const { id, rules } of rows) {
    const origins = JSON.parse(rules);
    for (const origin of Object.values(origins))
      if (!origin.commandCheck) origin.isReviewed = false;
      // A suggested rule without the field already needed a review.
      else if (origin.gates?.length) origin.isReviewed ??= false;
    await knex('policy_changes')
      .where({ id })
      .update({ rules: JSON.stringify(origins) });
  }
  // There is one kind of notice now, and who had the other one needs no second.
  await knex('rule_digests')
    .where({ week: 'command' })
    .update({ week: 'review' });
}

/** The flags stay, because earlier releases understand them. */
exports.down = async function down() {};
