import { count } from '../count';
import type { FactsFile } from '../model/facts';
import { compareListings, spreadOf } from './compare';

/** What the pages gave, in two or three sentences. They have no words of the pages. */
export function sayFindings({
  listings,
  pages,
  pagesFailed,
}: FactsFile): string {
  const products = compareListings(listings);
  const differing = products.filter(spreadOf).length;
  const sites = new Set(listings.map(({ site }) => site)).size;
  return [
    `Found ${count(products.length, 'product')} on ${count(
      pages.length,
      'page',
    )}.`,
    sites > 1 &&
      `The sites have different prices for ${differing || 'none'} of them.`,
    pagesFailed > 0 && `${count(pagesFailed, 'other page')} could not be read.`,
  ]
    .filter(Boolean)
    .join(' ');
}
