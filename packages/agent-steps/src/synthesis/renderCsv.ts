import { stringify } from 'csv-stringify/sync';
import { buildRows } from '../analysis/compare';
import { findDoubt } from '../analysis/doubts';
import { shopName, shopUrl } from '../analysis/shops';
import type { FactsFile } from '../model/facts';

/** One line for each listing. Shops choose the names, so none may run as a formula in a spreadsheet. */
export function renderCsv({ listings }: FactsFile): string {
  const records = buildRows(listings).flatMap(row =>
    row.listings.map(listing => ({
      product: row.name,
      shop: shopName(shopUrl(listing)),
      price: listing.price,
      currency: listing.currency,
      period: listing.period,
      max_price: listing.maxPrice,
      list_price: listing.listPrice,
      availability: listing.availability,
      name_in_shop: listing.name,
      url: listing.url,
      read_at: listing.seenAt,
      source: listing.source,
      note: [
        listing.isFromPrice && 'Lowest price of the variants.',
        listing.isUsed && 'Used.',
        row.matchedByModel && 'Matched by the model.',
        findDoubt(listing),
      ]
        .filter(Boolean)
        .join(' '),
      // New columns go last, because spreadsheets refer to columns by position.
      unit: listing.terms?.unit,
      commitment: listing.terms?.commitment,
    })),
  );
  return stringify(records, {
    header: true,
    // Without it, Excel reads UTF-8 in the system's code page.
    bom: true,
    // Spreadsheets that split at semicolons would otherwise start a cell in the middle of a name.
    cast: { string: text => text.replace(/([;\t]\s*)(?=[-+=@])/g, "$1'") },
    escape_formulas: true,
    record_delimiter: 'windows',
  });
}
