import type { Knex } from 'knex';
import { listGateReaders } from '../../domain/workload/runReaders';
import type { AttemptRecord } from './records';
import { isStorable } from './storable';

// The column `readers` lists who may read a run as its approver, as the service that requested it, or as the requester
// of another attempt. Each entry is between spaces.

export function listRecordReaders({
  readers = [],
  status,
}: Pick<AttemptRecord, 'readers' | 'status'>): string[] {
  return [...new Set([...readers, ...listGateReaders(status)])];
}

export function toReadersColumn(readers: readonly string[]): string | null {
  const entries = [...new Set(readers)].filter(isStorable).sort();
  return entries.length > 0 ? ` ${entries.join(' ')} ` : null;
}

export function parseReadersColumn(column?: string | null): string[] {
  return [...new Set(column?.split(' ').filter(Boolean))];
}

/** Keeps the rows that have one of these readers. */
export function whereHasReader(
  query: Knex.QueryBuilder,
  readers: readonly string[],
): void {
  const wanted = readers.filter(isStorable);
  query.andWhere(any => {
    // A user can be in hundreds of groups, and PostgreSQL compares them all in one step.
    if (query.client.dialect === 'postgresql')
      any.whereRaw("string_to_array(coalesce(readers, ''), ' ') && ?::text[]", [
        wanted,
      ]);
    else {
      any.whereRaw('1 = 0');
      for (const reader of wanted)
        any.orWhereRaw("instr(coalesce(readers, ''), ?) > 0", [` ${reader} `]);
    }
  });
}
