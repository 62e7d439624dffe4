import {
  gtinKey,
  haveDifferentGtins,
  nameKey,
  planKey,
  variantKey,
} from '../analysis/identity';
import type { Listing } from '../model/facts';

type KeyOf = (listing: Listing) => string | undefined;

/** From the most to the least certain. Shops rename products and move pages, but rarely both at once. */
const KEYS: KeyOf[] = [
  listing => `${listing.url} ${nameKey(listing)}`,
  listing =>
    gtinKey(listing) &&
    `${listing.site} ${variantKey(listing)} ${gtinKey(listing)}`,
  listing => `${listing.site} ${nameKey(listing)}`,
  planKey,
];

/** Finds each earlier listing among the later ones. */
export function pairListings<Before extends Listing, After extends Listing>(
  before: readonly Before[],
  after: readonly After[],
): { pairs: Array<[Before, After]>; onlyBefore: Before[]; onlyAfter: After[] } {
  const pairs: Array<[Before, After]> = [];
  const [restBefore, restAfter] = [new Set(before), new Set(after)];
  for (const keyOf of [...KEYS, byOwnPage(before, after)]) {
    const earlier = Map.groupBy([...restBefore], keyOf);
    for (const [key, later] of Map.groupBy([...restAfter], keyOf)) {
      const candidates = key === undefined ? [] : (earlier.get(key) ?? []);
      const [[a], [b]] = [candidates, later];
      if (!a || !b || candidates.length > 1 || later.length > 1) continue;
      if (haveDifferentGtins(a, b)) continue;
      pairs.push([a, b]);
      restBefore.delete(a);
      restAfter.delete(b);
    }
  }
  return { pairs, onlyBefore: [...restBefore], onlyAfter: [...restAfter] };
}

/** The URL identifies a renamed product only if the page has no other product, as a page of plans has. */
function byOwnPage(...runs: Array<readonly Listing[]>): KeyOf {
  const keyOf = (listing: Listing) => `${variantKey(listing)} ${listing.url}`;
  const shared = new Set(
    runs.flatMap(listings =>
      [...Map.groupBy(listings, keyOf)]
        .filter(([, same]) => same.length > 1)
        .map(([key]) => key),
    ),
  );
  return listing => (shared.has(keyOf(listing)) ? undefined : keyOf(listing));
}
