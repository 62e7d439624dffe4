const PAGE_SIZE = 200;
const ATTEMPT_KEY = ['cluster_uid', 'workload_uid', 'attempt'];
const GATE_KEY = ['workflow_uid', 'node_id'];
const READERS =
  "The approvers who were asked, and the service or the attempts' users that requested the run, each between spaces";
const PRIVATE_KIND =
  'environment or request. Null for a run of a connected namespace';

/**
 * Lets lists filter runs, decisions and pull requests by who may read them, also those that are already stored.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.alterTable('attempts', table => {
    table.text('readers').comment(READERS);
    table.string('private_kind', 16).comment(PRIVATE_KIND);
  });
  await knex.schema.alterTable('gate_cases', table => {
    table.text('owner').comment("The run's owner, in lower case");
    table.text('requester').comment("The run's requester, in lower case");
    table.text('readers').comment(READERS);
    table.string('private_kind', 16).comment('request, or else null');
  });
  await knex.schema.alterTable('pull_request_workloads', table => {
    table.text('readers').comment(READERS);
  });
  await fillAttempts(knex);
  // Without it, a list for somebody who sees few runs reads every row.
  if (knex.client.dialect === 'postgresql')
    await knex.raw(
      "create index attempts_readers on attempts using gin (string_to_array(coalesce(readers, ''), ' '))",
    );
  await fillGates(knex);
  await knex('pull_request_workloads').update({
    readers: knex('attempts')
      .max('readers')
      .where('workload_uid', knex.ref('pull_request_workloads.uid')),
  });
};

/** @param {import('knex').Knex} knex */
exports.down = async function down(knex) {
  const added = {
    attempts: ['readers', 'private_kind'],
    gate_cases: ['owner', 'requester', 'readers', 'private_kind'],
    pull_request_workloads: ['readers'],
  };
  for (const [table, columns] of Object.entries(added))
    for (const column of columns)
      await knex.raw(`alter table ${table} drop column ${column}`);
};

async function fillAttempts(knex) {
  const callers = new Map(
    (await knex('requests').select('workload_uid', 'caller')).map(row => [
      row.workload_uid,
      row.caller,
    ]),
  );
  const readersByRun = new Map();
  const attempts = [];
  const repeated = new Set(
    await knex('attempts').where('attempt', 2).pluck('workload_uid'),
  );
  // An outside run without a gate has neither readers nor a kind.
  const query = knex('attempts').whereNull('gateless_finished_at');
  for await (const [key, record] of readRecords(query, ATTEMPT_KEY)) {
    const { spec, status, trace, requester, workloadUid } = record;
    const { workflowRef, parameters } = spec?.orchestration ?? {};
    const isRequest = parameters?.portal_request || parameters?.request_01;
    const kind = isRequest ? 'request' : 'environment';
    const readers = readersByRun.get(workloadUid) ?? new Set();
    readersByRun.set(workloadUid, readers);
    for (const gate of status?.gates ?? [])
      for (const terms of [gate.terms, gate.revision?.terms])
        for (const ref of listApprovers(terms, gate.escalation))
          readers.add(ref);
    if (requester && repeated.has(workloadUid))
      readers.add(`requester:${requester.toLowerCase()}`);
    if (callers.has(workloadUid)) {
      // The oldest requests have no caller. Without a requester, one of `approvals.services` has made them.
      const caller = callers.get(workloadUid) ?? (requester ? '' : 'service *');
      if (caller.startsWith('service ')) readers.add(caller.replace(' ', ':'));
    }
    const isConnected = workflowRef || trace?.isConnected;
    attempts.push({ key, readers, kind: isConnected ? null : kind });
  }
  await updateRows(
    knex,
    ['attempts', ATTEMPT_KEY],
    attempts.map(({ key, readers, kind }) => [
      key,
      { readers: toColumn(readers), private_kind: kind },
    ]),
  );
}

async function fillGates(knex) {
  const changes = [];
  const query = knex('gate_cases').whereNot('outcome', 'Open');
  for await (const [key, { input, by }] of readRecords(query, GATE_KEY)) {
    const { workload, requester, gate } = input ?? {};
    const isRequest = /^approval-[0-9a-f]{16}$/.test(workload?.name);
    const readers = [...listApprovers(gate?.terms), ...toRefs(by ?? [])];
    changes.push([
      key,
      {
        owner: toStorable(workload?.owner?.toLowerCase()),
        requester: toStorable(requester?.toLowerCase()),
        readers: toColumn(new Set(readers)),
        private_kind: isRequest ? 'request' : null,
      },
    ]);
  }
  await updateRows(knex, ['gate_cases', GATE_KEY], changes);
}

function listApprovers(terms, escalation) {
  if (!terms || terms.mode === 'Policy') return [];
  return toRefs([
    ...(terms.approvers ?? []),
    ...(terms.rules ?? []).flatMap(rule => rule.approvers),
    ...((escalation && terms.escalateTo) || []),
  ]);
}

function toRefs(names) {
  return names
    .filter(name => /^(user|group):/i.test(name))
    .map(ref => ref.toLowerCase());
}

function toColumn(readers) {
  return readers.size > 0
    ? toStorable(` ${[...readers].sort().join(' ')} `)
    : null;
}

/** PostgreSQL refuses NUL. */
function toStorable(text) {
  return text?.replaceAll('\0', '') ?? null;
}

/** Yields the key and the record of each row. A damaged record counts as empty, so that it can't block the upgrade. */
async function* readRecords(query, columns) {
  let last;
  do {
    const page = query.clone().select(...columns, 'record');
    if (last)
      page.whereRaw(
        `(${columns.join(', ')}) > (${columns.map(() => '?').join(', ')})`,
        last,
      );
    const rows = await page.orderBy(columns).limit(PAGE_SIZE);
    const keys = rows.map(row => columns.map(column => row[column]));
    for (const [index, { record }] of rows.entries())
      yield [keys[index], parseRecord(record)];
    last = keys[PAGE_SIZE - 1];
  } while (last);
}

function parseRecord(text) {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

/** Rows with the same values share a statement. */
async function updateRows(knex, [table, columns], changes) {
  const keysByValues = new Map();
  for (const [key, values] of changes) {
    const text = JSON.stringify(values);
    if (!keysByValues.has(text)) keysByValues.set(text, []);
    keysByValues.get(text).push(key);
  }
  for (const [text, keys] of keysByValues)
    while (keys.length > 0)
      await knex(table)
        .whereIn(columns, keys.splice(0, PAGE_SIZE))
        .update(JSON.parse(text));
}
