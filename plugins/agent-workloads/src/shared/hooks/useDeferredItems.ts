import { startTransition, useEffect, useState } from 'react';

/** The first screenful of a long list, and then all of it, so that the page can be used while React draws the rest. */
export function useDeferredItems<Item>(
  items: readonly Item[],
  first: number,
): readonly Item[] {
  const [isWhole, setWhole] = useState(items.length <= first);
  useEffect(() => startTransition(() => setWhole(true)), []);
  return isWhole ? items : items.slice(0, first);
}
