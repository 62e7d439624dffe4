import type { Listing } from '../model/facts';
import {
  gtinKey,
  haveDifferentGtins,
  haveDifferentSizes,
  haveSameTerms,
  isPlan,
  nameKey,
  variantKey,
} from './identity';
import { shopUrl } from './shops';

/** One product, with at most one listing for each shop. */
export interface Row {
  name: string;
  listings: Listing[];
  matchedByModel: boolean;
}

/** Matches listings across shops by GTIN, then by name, then as the model suggested. */
export function buildRows(listings: readonly Listing[]): Row[] {
  const rowOf = new Map<Listing, Row>(
    listings.map(listing => [
      listing,
      { name: listing.name, listings: [listing], matchedByModel: false },
    ]),
  );
  const byModel = ({ modelMatch }: Listing) => modelMatch;
  // Two vendors' "Enterprise" plans have only the word in common.
  const byName = (listing: Listing) =>
    isPlan(listing) ? undefined : nameKey(listing);
  for (const keyOf of [gtinKey, byName, byModel]) {
    const groups = Map.groupBy<unknown, Listing>(listings, keyOf);
    groups.delete(undefined);
    for (const group of groups.values()) {
      const [first, ...others] = unambiguous(group);
      for (const other of others) {
        const [row, otherRow] = [first && rowOf.get(first), rowOf.get(other)];
        if (!row || !otherRow || !canJoin(row, otherRow)) continue;
        row.listings.push(...otherRow.listings);
        row.matchedByModel ||= keyOf === byModel || otherRow.matchedByModel;
        otherRow.listings.forEach(listing => rowOf.set(listing, row));
      }
    }
  }
  return [...new Set(rowOf.values())].sort((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
}

/** If a shop has two listings with one key, nobody knows which of them the other shops mean. */
function unambiguous(group: readonly Listing[]): Listing[] {
  return [...Map.groupBy(group, shopUrl).values()]
    .filter(({ length }) => length === 1)
    .flat();
}

function canJoin(row: Row, other: Row): boolean {
  return row.listings.every(a =>
    other.listings.every(
      b =>
        shopUrl(a) !== shopUrl(b) &&
        variantKey(a) === variantKey(b) &&
        haveSameTerms(a, b) &&
        !haveDifferentGtins(a, b) &&
        (Boolean(a.gtin && b.gtin) || !haveDifferentSizes(a, b)),
    ),
  );
}

/** `leftOut` has the listings of the row that the verdict says nothing about. */
export type Verdict =
  | {
      kind: 'not-compared';
      why: 'one-price' | 'plan' | 'currency' | 'unclear-currency';
    }
  | { kind: 'same'; isLowerBound: boolean; leftOut: Listing[] }
  | {
      kind: 'cheaper';
      cheapest: Listing[];
      /** Between the lowest and the highest price. */
      difference: number;
      percent: number;
      isLowerBound: boolean;
      leftOut: Listing[];
    };

/** Compares only amounts in the same known currency. With several currencies, the most common one counts. */
export function comparePrices({ listings }: Row): Verdict {
  const priced = listings.filter(({ price }) => price !== undefined);
  if (priced.length < 2)
    return {
      kind: 'not-compared',
      why: listings.some(isPlan) ? 'plan' : 'one-price',
    };
  const known = priced.filter(({ currency }) => currency);
  const [compared = []] = [
    ...Map.groupBy(known, ({ currency }) => currency).values(),
  ].sort((a, b) => b.length - a.length);
  if (compared.length < 2) {
    const why = known.length < priced.length ? 'unclear-currency' : 'currency';
    return { kind: 'not-compared', why };
  }
  const prices = compared.map(({ price = 0 }) => price);
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  const cheapest = compared.filter(({ price }) => price === low);
  const common = {
    isLowerBound: cheapest.some(isRange),
    leftOut: listings.filter(listing => !compared.includes(listing)),
  };
  if (low === high) return { kind: 'same', ...common };
  const difference = Number((high - low).toFixed(6));
  const percent = (difference / high) * 100;
  return { kind: 'cheaper', cheapest, difference, percent, ...common };
}

function isRange({ maxPrice, isFromPrice }: Listing): boolean {
  return maxPrice !== undefined || isFromPrice === true;
}
