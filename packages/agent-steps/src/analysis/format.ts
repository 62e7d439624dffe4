import type { Listing } from '../model/facts';
import type { Offer } from '../model/pageFacts';
import { getCommitment, isPlan } from './identity';

/** Two decimals, or as many as a price per hour or per unit needs. */
export function formatAmount(amount: number): string {
  return amount.toFixed(6).replace(/0{1,4}$/, '');
}

/** For example "from 9.00 EUR per user per month (billed yearly)" or "12.00 to 14.00 kr". */
export function formatPrice(listing: Offer): string {
  const { price, maxPrice, period, terms } = listing;
  if (price === undefined) return 'no price';
  return [
    listing.isFromPrice && maxPrice === undefined && 'from',
    formatAmount(price),
    maxPrice !== undefined && `to ${formatAmount(maxPrice)}`,
    listing.currency ?? listing.currencySign,
    terms?.unit && `per ${terms.unit}`,
    period && `per ${period}`,
    terms?.commitment && `(${terms.commitment})`,
    listing.isUsed && 'used',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says if two prices of a plan are compared although their terms may differ. */
export function describeUnknownTerms(
  before: Offer,
  after: Offer,
): string | undefined {
  if (!isPlan(after)) return undefined;
  if (!before.terms || !after.terms) return 'earlier terms not recorded';
  if (!after.terms.unit && !after.terms.commitment) return 'no terms stated';
  return getCommitment(after) ? undefined : 'no commitment stated';
}

/** Without a sign. A small change never shows as 0. */
export function formatPercent(percent: number): string {
  const size = Math.abs(percent);
  return size < 0.1 ? 'less than 0.1 %' : `${Number(size.toFixed(1))} %`;
}

export function formatTime(iso: string): string {
  return `${iso.slice(0, 16).replace('T', ' ')} UTC`;
}

export function isSoldOut({ availability = '' }: Listing): boolean {
  return ['OutOfStock', 'SoldOut', 'Discontinued'].includes(availability);
}
