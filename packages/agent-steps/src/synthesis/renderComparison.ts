import { compareListings, type Comparison, spreadOf } from '../dom/compare';
import type { Listing } from '../model/facts';
import { escapeMarkdown, link, MAX_ROWS, table } from './markdown';

/** The table of products and prices. People see the same one at the gate and in the report. */
export function renderComparison(listings: readonly Listing[]): string[] {
  const rows = compareListings(listings);
  if (rows.length === 0) {
    return ['The pages hold no products with structured data.'];
  }
  const sites = [...new Set(listings.map(listing => listing.site))];
  const body = rows
    .slice(0, MAX_ROWS)
    .map(row => [
      escapeMarkdown(row.name),
      ...sites.map(site => renderOffer(row.bySite.get(site))),
      ...(sites.length > 1 ? [renderDifference(row)] : []),
    ]);
  const head = [
    'Product',
    ...sites.map(site => link(siteName(site), site)),
    ...(sites.length > 1 ? ['Difference'] : []),
  ];
  const contradictions = listings.filter(
    listing => listing.textPrice !== undefined,
  );
  return [
    table(head, body),
    ...(rows.length > MAX_ROWS
      ? [`${rows.length - MAX_ROWS} more products are in facts.json.`]
      : []),
    ...(contradictions.length > 0
      ? [
          'Structured data and the text of the page disagree:',
          contradictions
            .map(
              listing =>
                `- ${link(listing.name, listing.url)} on ${escapeMarkdown(
                  siteName(listing.site),
                )}: ${money(
                  listing.price,
                  listing.currency,
                )} in the structured data, ${money(
                  listing.textPrice,
                  listing.currency,
                )} in the text`,
            )
            .join('\n'),
        ]
      : []),
  ];
}

function renderOffer(listing: Listing | undefined): string {
  if (!listing) {
    return '–';
  }
  const soldOut = listing.availability === 'OutOfStock' ? ' (sold out)' : '';
  return `${link(
    money(listing.price, listing.currency),
    listing.url,
  )}${soldOut}`;
}

function renderDifference(row: Comparison): string {
  const spread = spreadOf(row);
  if (spread) {
    return `${money(
      spread.difference,
      spread.low.currency,
    )}, cheaper at ${escapeMarkdown(siteName(spread.low.site))}`;
  }
  return row.bySite.size > 1 ? 'same price' : 'only there';
}

/** Host and path of a site. */
function siteName(site: string): string {
  const { host, pathname } = new URL(site);
  return `${host}${pathname}`.replace(/\/$/, '');
}

function money(
  amount: number | undefined,
  currency: string | undefined,
): string {
  return amount === undefined
    ? 'no price'
    : `${amount.toFixed(2)} ${escapeMarkdown(currency ?? '')}`.trim();
}
