import { useLocation } from 'react-router-dom';

/** Moves between pages of a cursor. A function is undefined if there is no such page. */
export type CursorPagination = {
  first?: () => void;
  previous?: () => void;
  next(cursor: string | undefined): (() => void) | undefined;
};

/** The cursor before each visited page. It outlives the list, so that the browser's Back button finds it again. */
const previousCursors = new Map<string, string | undefined>();

/** Remembers the previous pages, because a cursor leads only to the next page. */
export function useCursorPagination<F extends { cursor?: string }>(
  filters: F,
  onChange: (filters: F) => void,
): CursorPagination {
  const { pathname } = useLocation();
  const { cursor, ...others } = filters;
  const toKey = (page: string) => JSON.stringify([pathname, others, page]);
  const goTo = (to: string | undefined) => onChange({ ...filters, cursor: to });
  const key = cursor === undefined ? undefined : toKey(cursor);
  return {
    first: key ? () => goTo(undefined) : undefined,
    previous:
      key && previousCursors.has(key)
        ? () => goTo(previousCursors.get(key))
        : undefined,
    next: to =>
      to === undefined
        ? undefined
        : () => {
            previousCursors.set(toKey(to), cursor);
            goTo(to);
          },
  };
}
