import { useState } from 'react';

/** Moves between pages of a cursor. A function is undefined if there is no such page. */
export type CursorTrail = {
  first?: () => void;
  previous?: () => void;
  next(cursor: string | undefined): (() => void) | undefined;
};

/** Remembers the previous pages, because a cursor leads only to the next page. */
export function useCursorTrail<F extends { cursor?: string }>(
  filters: F,
  onChange: (filters: F) => void,
): CursorTrail {
  const [passed, setPassed] = useState<ReadonlyArray<string | undefined>>([]);
  const { cursor } = filters;
  const go = (to: string | undefined, trail: typeof passed) => () => {
    setPassed(trail);
    onChange({ ...filters, cursor: to });
  };
  const back = cursor !== undefined && passed.length > 0;
  return {
    first: cursor === undefined ? undefined : go(undefined, []),
    previous: back
      ? go(passed[passed.length - 1], passed.slice(0, -1))
      : undefined,
    next: to => (to === undefined ? undefined : go(to, [...passed, cursor])),
  };
}
