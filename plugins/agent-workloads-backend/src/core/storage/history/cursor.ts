import { InputError } from '@backstage/errors';
import { parseJson } from '../../domain/parseJson';
import { type HistorySort, SORT_COLUMNS, type SortColumn } from './records';
import { isStorable } from './storable';

export interface SortOrder {
  column: SortColumn;
  descending: boolean;
}

/** The last row of a page. The next page starts after it, even if rows were added since. */
export interface CursorPosition {
  value: string;
  key: string;
}

export function parseSort(sort: HistorySort = '-created'): SortOrder {
  const descending = sort.startsWith('-');
  const column = sort.replace(/^-/, '');
  return {
    column: SORT_COLUMNS.find(candidate => candidate === column) ?? 'created',
    descending,
  };
}

const isText = (part: unknown): part is string =>
  typeof part === 'string' && isStorable(part);

const formatSort = (sort: SortOrder) =>
  `${sort.descending ? '-' : ''}${sort.column}`;

export function encodeCursor(
  sort: SortOrder,
  position: CursorPosition,
): string {
  const text = JSON.stringify([formatSort(sort), position.value, position.key]);
  return Buffer.from(text, 'utf8').toString('base64url');
}

export function decodeCursor(
  cursor: string | undefined,
  sort: SortOrder,
): CursorPosition | undefined {
  if (cursor === undefined) return undefined;
  const parts = parseJson(Buffer.from(cursor, 'base64url').toString('utf8'));
  if (Array.isArray(parts) && parts.every(isText)) {
    const [sortText, value = '', key = ''] = parts;
    // Links to a later page of the UI's lists have a cursor from when those were sorted by creation.
    if (
      [sortText, sortText?.replace('created', 'began')].includes(
        formatSort(sort),
      )
    )
      return { value, key };
  }
  throw new InputError(
    'The cursor belongs to another list. Leave it out to start from the first page',
  );
}
