import type { Listing } from '../model/facts';

/** Why a person should check this price, unless one has approved it for the same reason. */
export function findDoubt(listing: Listing): string | undefined {
  const doubt = describeDoubt(listing);
  return doubt && withoutAmounts(doubt) !== listing.settledDoubt
    ? doubt
    : undefined;
}

/** For a listing that a person has approved. */
export function settleDoubt(listing: Listing): Listing {
  const doubt = describeDoubt(listing);
  return doubt ? { ...listing, settledDoubt: withoutAmounts(doubt) } : listing;
}

function describeDoubt(listing: Listing): string | undefined {
  if (listing.doubt) return listing.doubt;
  if (listing.textPrice !== undefined)
    return `The page shows ${listing.textPrice}, unlike its structured data.`;
  if (listing.currency) return undefined;
  return listing.currencySign
    ? `The page doesn't say which currency ${listing.currencySign} stands for.`
    : 'The page names no currency.';
}

function withoutAmounts(doubt: string): string {
  return doubt.replace(/\d+(\.\d+)?/g, '#');
}
