import {
  buildRows,
  comparePrices,
  type Row,
  type Verdict,
} from '../analysis/compare';
import {
  formatAmount,
  formatPercent,
  formatPrice,
  isSoldOut,
} from '../analysis/format';
import { findDoubt } from '../analysis/doubts';
import { isPlan } from '../analysis/identity';
import { shopName, shopUrl } from '../analysis/shops';
import { listDoubtful } from '../analysis/siteAnalysis';
import type { FactsFile, Listing, Shop } from '../model/facts';
import { escapeMarkdown, limitedTable, link } from './markdown';

/** With more shops, a column for each is too wide to read. */
const MAX_SHOP_COLUMNS = 4;
/** In a row of doubts. The table of prices marks all of them. */
const MAX_NAMES = 3;

/** The table of products and prices. People see the same one at the gate and in the report. */
export function renderTable(facts: FactsFile): string[] {
  const rows = buildRows(facts.listings);
  if (rows.length === 0) return ['No product with a price was found.'];
  const { shops } = facts;
  const unread = shops.filter(
    ({ url }) => !facts.listings.some(listing => shopUrl(listing) === url),
  );
  return [
    ...(shops.length > MAX_SHOP_COLUMNS
      ? renderByListing(rows)
      : renderByShop(rows, shops)),
    ...(unread.length > 0
      ? [
          `No price could be read at ${unread
            .map(({ url }) => link(shopName(url), url))
            .join(', ')}, so prices there are unknown.`,
        ]
      : []),
  ];
}

function renderByShop(rows: readonly Row[], shops: readonly Shop[]): string[] {
  const compares = shops.length > 1;
  return limitedTable(
    [
      'Product',
      ...shops.map(({ url }) => link(shopName(url), url)),
      ...(compares ? ['Difference'] : []),
    ],
    rows.map(row => [
      renderName(row),
      ...shops.map(({ url, isComplete }) => {
        const listing = row.listings.find(one => shopUrl(one) === url);
        if (listing) return renderPrice(listing, row);
        if (row.listings.some(isPlan)) return '–';
        return isComplete ? 'not found' : 'not found (shop not fully read)';
      }),
      ...(compares ? [renderVerdict(comparePrices(row))] : []),
    ]),
  );
}

function renderByListing(rows: readonly Row[]): string[] {
  const columns = rows.some(row => row.listings.length > 1) ? 4 : 3;
  return limitedTable(
    ['Product', 'Shop', 'Price', 'Difference'].slice(0, columns),
    rows.flatMap(row =>
      row.listings.map((listing, index) =>
        [
          renderName(row),
          escapeMarkdown(shopName(shopUrl(listing))),
          renderPrice(listing, row),
          index === 0 && row.listings.length > 1
            ? renderVerdict(comparePrices(row))
            : '',
        ].slice(0, columns),
      ),
    ),
  );
}

function renderName({ name, matchedByModel }: Row): string {
  return `${escapeMarkdown(name)}${
    matchedByModel ? ' **(matched by the model)**' : ''
  }`;
}

export function renderPrice(listing: Listing, row?: Row): string {
  const { listPrice, source, name } = listing;
  const notes = [
    listPrice !== undefined && `list price ${formatAmount(listPrice)}`,
    listing.size && `size ${escapeMarkdown(listing.size)}`,
    isSoldOut(listing) && 'sold out',
    row?.matchedByModel && name !== row.name && `as “${escapeMarkdown(name)}”`,
    findDoubt(listing) && '**check**',
    source === 'model' && '**read by the model**',
  ].filter(Boolean);
  return `${link(formatPrice(listing), listing.url)}${
    notes.length > 0 ? ` (${notes.join(', ')})` : ''
  }`;
}

const NOT_COMPARED = {
  'one-price': 'not compared: only one price found',
  plan: 'not compared: each vendor defines its own plans',
  currency: 'not compared: different currencies',
  'unclear-currency': 'not compared: unclear currency',
};

function renderVerdict(verdict: Verdict): string {
  return escapeMarkdown(describeVerdict(verdict));
}

export function describeVerdict(verdict: Verdict): string {
  if (verdict.kind === 'not-compared') return NOT_COMPARED[verdict.why];
  const names = (listings: readonly Listing[]) =>
    listings.map(listing => shopName(shopUrl(listing))).join(' and ');
  const { leftOut, isLowerBound } = verdict;
  const rest = leftOut.length > 0 ? `; ${names(leftOut)} not compared` : '';
  if (verdict.kind === 'same')
    return `${isLowerBound ? 'same lowest price' : 'same price'}${rest}`;
  const { cheapest, difference, percent } = verdict;
  const amount = `${formatAmount(difference)} ${
    cheapest[0]?.currency
  } (${formatPercent(percent)})`;
  const claim = isLowerBound ? `starts ${amount} lower` : `${amount} cheaper`;
  const soldOut = cheapest.every(isSoldOut) ? ', but sold out' : '';
  return `${claim} at ${names(cheapest)}${soldOut}${rest}`;
}

/** One row for each reason and shop. */
export function renderDoubts(facts: FactsFile): string[] {
  const groups = Map.groupBy(
    listDoubtful(facts),
    listing => `${shopUrl(listing)} ${findDoubt(listing)}`,
  );
  const rows = [...groups.values()].flatMap(same => {
    const [first] = same;
    if (!first) return [];
    const names = same
      .slice(0, MAX_NAMES)
      .map(
        one =>
          `${link(one.name, one.url)} (${escapeMarkdown(formatPrice(one))})`,
      );
    const rest = same.length - names.length;
    return [
      [
        `${names.join(', ')}${
          rest > 0 ? ` and ${rest} more` : ''
        } at ${escapeMarkdown(shopName(shopUrl(first)))}`,
        escapeMarkdown(findDoubt(first) ?? ''),
      ],
    ];
  });
  return rows.length > 0
    ? ['## Prices to check', ...limitedTable(['Product', 'Why'], rows)]
    : [];
}
