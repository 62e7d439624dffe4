import type { PageFacts, Product } from '../model/pageFacts';
import { decodeHtml } from '../scrape/html';
import { findHeading } from './heading';
import { readMarkup } from './markup';
import { findNextPage } from './nextPage';
import { readExcerpt, readOutline } from './pageOutline';
import { parsePage } from './parsePage';
import { findPrices } from './prices';
import { readOffers } from './readOffers';
import { resolveCurrencies } from './resolveCurrency';
import type { MarkedProduct } from './schemaProducts';
import { doubtThreeDecimals } from './threeDecimals';
import { LOAD_MORE } from './vocabulary';

export interface PageInput {
  html: Buffer | Uint8Array;
  contentType: string;
  url: string;
}

/** Only this much of a page is read. Large shops put their JSON-LD after megabytes of inline scripts. */
export const MAX_HTML_BYTES = 5 * 1024 * 1024;
const MAX_PRODUCTS = 200;
const MAX_VISIBLE_PRICES = 1500;
const MAX_STORED_PRICES = 100;

/** Reads a page without running its scripts or loading anything. Throws if the page is nested too deeply. */
export function extractPage({
  html: bytes,
  contentType,
  url,
}: PageInput): PageFacts {
  const html = decodeHtml(bytes.subarray(0, MAX_HTML_BYTES), contentType);
  const page = parsePage(html);
  const heading = findHeading(page);
  const markup = readMarkup(page);
  const { kind, offers, hiddenPlans } = readOffers(page, markup, heading, url);
  const marked = [
    ...markup.products.flatMap(product => product.offers),
    ...markup.pageOffers,
  ].flatMap(({ currency }) => currency ?? []);
  const prices = findPrices(page.text, MAX_VISIBLE_PRICES);
  return {
    ...readOutline(page, url),
    prices: prices.slice(0, MAX_STORED_PRICES),
    jsonLdTypes: markup.jsonLdTypes,
    jsonLdErrors: markup.jsonLdErrors,
    products: markup.products
      .filter(({ name }) => name)
      .slice(0, MAX_PRODUCTS)
      .map(toProduct),
    kind,
    offers: resolveCurrencies(offers, { page, html, url, marked }).map(offer =>
      doubtThreeDecimals(offer, prices, page.language),
    ),
    hiddenPlans,
    nextPage: kind === 'category' ? findNextPage(page, url) : undefined,
    loadsMore:
      kind === 'category' && LOAD_MORE.test(page.text) ? true : undefined,
    excerpt: offers.length === 0 ? readExcerpt(page, heading) : undefined,
  };
}

function toProduct({
  name,
  gtin,
  sku,
  availability,
  offers: [offer],
}: MarkedProduct): Product {
  return {
    name,
    gtin,
    sku,
    price: offer?.price,
    currency: offer?.currency,
    availability,
  };
}
