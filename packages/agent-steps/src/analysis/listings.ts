import { currenciesOf } from '../extract/currencies';
import type { FactsPage, Listing } from '../model/facts';
import { gtinKey, nameKey } from './identity';

/** One listing for each product of a site. A product's own page wins over its tile on a category page. */
export function collectListings(pages: readonly FactsPage[]): Listing[] {
  const isProductPage = ({ facts }: FactsPage) => facts?.kind === 'product';
  const productPages = pages.filter(
    page => isProductPage(page) && page.facts?.offers.length,
  );
  const covered = new Set(
    productPages.flatMap(({ url, finalUrl }) => [url, finalUrl]),
  );
  const tiles = pages
    .filter(page => !isProductPage(page))
    .flatMap(toListings)
    .filter(({ url }) => !covered.has(url));
  const all = [...productPages.flatMap(toListings), ...tiles].map(
    borrowCurrency(pages),
  );
  // Sites reach one product by several URLs, e.g. with a sort order or a tracking parameter.
  return uniqueBy(
    uniqueBy(all, listing => `${listing.url} ${nameKey(listing)}`),
    listing =>
      `${listing.site} ${listing.price} ${listing.currency} ${nameKey(
        listing,
      )}`,
  );
}

/** A sign such as `$` means the one currency that the other pages under the same target URL have. */
function borrowCurrency(
  pages: readonly FactsPage[],
): (listing: Listing) => Listing {
  const known = new Map(
    [...Map.groupBy(pages, ({ site }) => site)].map(([site, same]) => [
      site,
      [
        ...new Set(
          same
            .flatMap(({ facts }) => facts?.offers ?? [])
            .flatMap(({ currency }) => currency ?? []),
        ),
      ],
    ]),
  );
  return listing => {
    const { currencySign = '', ...rest } = listing;
    const [currency = '', other] = known.get(listing.site) ?? [];
    return !listing.currency &&
      !other &&
      currenciesOf(currencySign).includes(currency)
      ? { ...rest, currency }
      : listing;
  };
}

function toListings(page: FactsPage): Listing[] {
  return (page.facts?.offers ?? []).map(({ link, ...offer }) => {
    const url = link ?? page.finalUrl;
    return {
      ...offer,
      site: page.site,
      url,
      ...(url !== page.url && { foundOn: page.url }),
      seenAt: page.fetchedAt,
    };
  });
}

/** Keeps the first listing of each key, and those that a GTIN shows to be another product. */
function uniqueBy(
  listings: readonly Listing[],
  keyOf: (listing: Listing) => string,
): Listing[] {
  return [...Map.groupBy(listings, keyOf).values()].flatMap(same => {
    const gtins = new Set<string | undefined>();
    return same.filter((listing, index) => {
      const gtin = gtinKey(listing);
      const isOther = gtin !== undefined && gtins.size > 0 && !gtins.has(gtin);
      if (gtin !== undefined) gtins.add(gtin);
      return index === 0 || isOther;
    });
  });
}
