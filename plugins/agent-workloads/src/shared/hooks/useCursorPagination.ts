import { useState } from 'react';

/** Moves between pages of a cursor. A function is undefined if there is no such page. */
export type CursorPagination = {
  first?: () => void;
  previous?: () => void;
  next(cursor: string | undefined): (() => void) | undefined;
};

/** Remembers the previous pages, because a cursor leads only to the next page. */
export function useCursorPagination<F extends { cursor?: string }>(
  filters: F,
  onChange: (filters: F) => void,
): CursorPagination {
  const [visited, setVisited] = useState<ReadonlyArray<string | undefined>>([]);
  const { cursor } = filters;
  const goTo = (to: string | undefined, cursors: typeof visited) => () => {
    setVisited(cursors);
    onChange({ ...filters, cursor: to });
  };
  const hasPrevious = cursor !== undefined && visited.length > 0;
  return {
    first: cursor === undefined ? undefined : goTo(undefined, []),
    previous: hasPrevious
      ? goTo(visited[visited.length - 1], visited.slice(0, -1))
      : undefined,
    next: to => (to === undefined ? undefined : goTo(to, [...visited, cursor])),
  };
}
