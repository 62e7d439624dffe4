import type { FactsFile, Listing } from '../model/facts';
import { findDoubt } from './doubts';
import { isPlan } from './identity';
import { shopUrl } from './shops';

/**
 * The facts that a report presents. With `analyze_site`, it leaves plans to the pages' text, because a slogan or an
 * allowance beside a price is easily taken for one. Their prices are still watched.
 */
export function withoutPlans(facts: FactsFile): FactsFile {
  if (!facts.keepsText) return facts;
  const listings = facts.listings.filter(listing => !isPlan(listing));
  const selling = new Set(listings.map(shopUrl));
  const shops = facts.shops.filter(
    ({ url, isComplete }) => selling.has(url) || !isComplete,
  );
  return { ...facts, listings, shops };
}

/** The prices that a person should check. The currency of a plan matters only in a table. */
export function listDoubtful({
  listings,
  keepsText,
}: Pick<FactsFile, 'listings' | 'keepsText'>): Listing[] {
  return listings
    .filter(findDoubt)
    .filter(listing => !keepsText || !isPlan(listing) || listing.doubt);
}
