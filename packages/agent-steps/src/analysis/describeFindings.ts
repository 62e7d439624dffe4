import { count } from '../count';
import type { Change, Changes, FactsFile } from '../model/facts';
import { buildRows, comparePrices } from './compare';
import { formatTime } from './format';
import { findDoubt } from './doubts';
import {
  isSiteReport,
  listReadablePages,
  listUnreadPages,
} from './readablePages';

// These texts reach the gate's summary and notifications, so they contain no words of the pages.

export function describeFindings(facts: FactsFile): string {
  if (isSiteReport(facts)) return describePages(facts);
  const { listings, pages, shops = [] } = facts;
  const rows = buildRows(listings);
  const verdicts = rows.map(row => comparePrices(row).kind);
  const compared = verdicts.filter(kind => kind !== 'not-compared').length;
  const differing = verdicts.filter(kind => kind === 'cheaper').length;
  const misses =
    facts.pagesWithoutRow?.filter(({ isMiss }) => isMiss).length ??
    facts.pagesFailed;
  const doubts = listings.filter(findDoubt).length;
  const fromModel = listings.filter(({ source }) => source === 'model').length;
  const matches = rows.filter(({ matchedByModel }) => matchedByModel).length;
  return [
    `Found ${count(rows.length, 'product')} on ${count(pages.length, 'page')}.`,
    compared > 0 &&
      `${compared} could be compared across shops, and ${
        differing === 1 ? '1 differs' : `${differing || 'none'} differ`
      } in price.`,
    compared === 0 &&
      shops.length > 1 &&
      'None could be compared across shops.',
    misses > 0 && `Prices from ${count(misses, 'page')} are missing.`,
    doubts > 0 && `Check ${count(doubts, 'doubtful price')}.`,
    fromModel > 0 && `A model read ${count(fromModel, 'price')}.`,
    matches > 0 && `A model matched ${count(matches, 'product')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describePages(facts: FactsFile): string {
  const unread = listUnreadPages(facts).length;
  const rest = unread > 0 ? ` ${count(unread, 'page')} could not be read.` : '';
  const read = count(listReadablePages(facts).length, 'page');
  return `Read ${read}, and found no prices.${rest}`;
}

const KINDS: Record<Change['kind'], string> = {
  cheaper: 'cheaper',
  dearer: 'more expensive',
  'other-currency': 'in another currency',
  'other-terms': 'on different terms',
  gone: 'gone',
  back: 'back',
  new: 'new',
};

/** For example "2 cheaper, 1 gone". */
export function countChanges(changes: readonly Change[]): string {
  return Object.entries(KINDS)
    .flatMap(([kind, words]) => {
      const { length } = changes.filter(change => change.kind === kind);
      return length > 0 ? `${length} ${words}` : [];
    })
    .join(', ');
}

export function describeChanges(changes: Changes): string {
  const { since, entries, unchecked } = changes;
  const found = countChanges(entries) || 'no price changes';
  const rest =
    unchecked.length > 0
      ? ` ${count(unchecked.length, 'published listing')} could not be checked.`
      : '';
  return `Since ${formatTime(since)}: ${found}.${rest}`;
}
