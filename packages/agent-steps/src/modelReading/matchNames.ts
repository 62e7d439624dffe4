import { z } from 'zod';
import { buildRows } from '../analysis/compare';
import { isPlan, nameKey } from '../analysis/identity';
import { shopName, shopUrl } from '../analysis/shops';
import type { Listing } from '../model/facts';
import type { ModelRequest } from '../ports';
import { jsonRequest, parseJsonAnswer } from './json';

const MAX_CANDIDATES = 300;

const answerSchema = z.object({ matches: z.array(z.unknown()).default([]) });

/** One listing of each product that some shop still lacks. The shops take turns if there are too many. */
export function chooseCandidates(listings: readonly Listing[]): Listing[] {
  const shops = new Set(listings.map(shopUrl));
  // The model sees little more than names, so it would match these by the name alone.
  const sharedTiers = new Set(
    [...Map.groupBy(listings.filter(isPlan), nameKey).values()]
      .filter(same => new Set(same.map(shopUrl)).size > 1)
      .flat(),
  );
  const open = buildRows(listings)
    .filter(row => row.listings.length < shops.size)
    .flatMap(row => row.listings[0] ?? [])
    .filter(listing => !sharedTiers.has(listing));
  const candidates = [...shops].flatMap(shop =>
    open
      .filter(listing => shopUrl(listing) === shop)
      .slice(0, MAX_CANDIDATES / shops.size),
  );
  return new Set(candidates.map(shopUrl)).size > 1 ? candidates : [];
}

export function matchRequest(candidates: readonly Listing[]): ModelRequest {
  return jsonRequest(
    [
      'You get products of several shops. Find those that are the very same product under different names: same brand, model, size and quantity. If you are not sure, leave them out.',
      'Plans match only if the shops sell the same service of the same vendor on the same terms. Similar tiers, such as Pro and Professional, are no match.',
      'Use this form, with one list of ids for each product: {"matches": [[id, id]]}.',
    ].join('\n'),
    candidates.map((listing, id) => ({
      id,
      shop: shopName(shopUrl(listing)),
      name: listing.name,
      period: listing.period,
      terms: listing.terms,
    })),
  );
}

/**
 * Numbers the listings that the model matched. It answers with ids, so it can't invent a name. Undefined if the answer
 * is not the JSON asked for.
 */
export function verifyMatches(
  answer: string,
  candidates: readonly Listing[],
): { matches: Map<Listing, number>; discarded: number } | undefined {
  const groups = parseJsonAnswer(answer, answerSchema)?.matches;
  if (!groups) return undefined;
  const matches = new Map<Listing, number>();
  let discarded = 0;
  groups.forEach((group, index) => {
    const ids = z.array(z.int()).safeParse(group).data ?? [];
    const listings = ids
      .flatMap(id => candidates[id] ?? [])
      .filter(listing => !matches.has(listing));
    const rows = buildRows(listings.map(one => ({ ...one, modelMatch: 0 })));
    if (ids.length > 1 && listings.length === ids.length && rows.length === 1)
      listings.forEach(listing => matches.set(listing, index));
    else discarded += 1;
  });
  return { matches, discarded };
}
