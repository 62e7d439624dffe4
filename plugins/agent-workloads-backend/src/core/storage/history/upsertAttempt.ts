import type { Knex } from 'knex';
import { listRequesterReaders } from '../../domain/workload/runReaders';
import { type AttemptRow, KEY, TABLE, toAttemptRow } from './attemptRow';
import { parseReadersColumn, toReadersColumn } from './readersColumn';
import type { AttemptKey, AttemptRecord } from './records';

/** A gate that asks again forgets its earlier approvers, but they were asked, so the column only grows. */
const KEEP_READERS = `case
  when ${TABLE}.readers is null then excluded.readers
  when replace(${TABLE}.readers, coalesce(excluded.readers, ' '), '') <> ${TABLE}.readers then ${TABLE}.readers
  else ${TABLE}.readers || excluded.readers
end`;

/** Idempotent. By default, only an ended attempt replaces an ended one, because a reconcile may have stale data. */
export async function upsertAttempt(
  db: Knex,
  record: AttemptRecord,
  secrets: readonly string[],
  replacesEnded = record.ended,
): Promise<void> {
  const row = toAttemptRow(record, secrets);
  if (record.attempt === 1) {
    await writeAttempt(db, record, row, replacesEnded);
    return;
  }
  await db.transaction(async tx => {
    // Whoever requested one attempt, or was asked in it, may read them all.
    const stored = await selectAttempts(tx, record).distinct(
      'readers',
      'requester',
    );
    const readers = toReadersColumn(
      [row, ...stored].flatMap(each => [
        ...parseReadersColumn(each.readers),
        ...listRequesterReaders(each.requester),
      ]),
    );
    await writeAttempt(tx, record, { ...row, readers }, replacesEnded);
    await selectAttempts(tx, record)
      .where('attempt', '<', record.attempt)
      .whereRaw("(newest or coalesce(readers, '') <> ?)", [readers ?? ''])
      .update({ newest: false, readers });
  });
}

function selectAttempts(db: Knex, { clusterUid, workloadUid }: AttemptKey) {
  return db<AttemptRow>(TABLE).where({
    cluster_uid: clusterUid,
    workload_uid: workloadUid,
  });
}

/** An existing row keeps its `newest`, which a later attempt may be clearing at this moment. */
async function writeAttempt(
  db: Knex,
  record: AttemptRecord,
  row: Omit<AttemptRow, 'newest'>,
  replacesEnded: boolean,
): Promise<void> {
  const later = selectAttempts(db, record)
    .where('attempt', '>', record.attempt)
    .select('attempt');
  const merge = db(TABLE)
    .insert({ ...row, newest: db.raw('not exists ?', [later]) })
    .onConflict(KEY)
    .merge({
      ...Object.fromEntries(
        Object.keys(row).map(name => [name, db.raw('excluded.??', [name])]),
      ),
      readers: db.raw(KEEP_READERS),
    });
  await (replacesEnded ? merge : merge.where(`${TABLE}.ended`, false));
}
