import { count } from '../count';
import type { Change, Changes, FactsFile } from '../model/facts';
import { buildRows, comparePrices } from './compare';
import { formatTime } from './format';
import { isPlan } from './identity';
import {
  isSiteReport,
  listReadablePages,
  listUnreadPages,
} from './readablePages';
import { listDoubtful, withoutPlans } from './siteAnalysis';

// These texts reach the gate's summary and notifications, so they contain no words of the pages.

export function describeFindings(facts: FactsFile): string {
  const shown = withoutPlans(facts);
  if (isSiteReport(shown)) return describePages(facts);
  const { listings, pages, shops = [] } = shown;
  const rows = buildRows(listings);
  const verdicts = rows.map(row => comparePrices(row).kind);
  const compared = verdicts.filter(kind => kind !== 'not-compared').length;
  const differing = verdicts.filter(kind => kind === 'cheaper').length;
  const misses = facts.pagesWithoutRow.filter(({ isMiss }) => isMiss).length;
  const doubts = listDoubtful(facts).length;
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
  const read = count(listReadablePages(facts).length, 'page');
  const doubts = listDoubtful(facts).length;
  return [
    facts.listings.length > 0
      ? `Read ${read}.`
      : `Read ${read}, and found no prices.`,
    unread > 0 && `${count(unread, 'page')} could not be read.`,
    doubts > 0 && `Check ${count(doubts, 'doubtful price')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

const KINDS: Record<Change['kind'] | 'plan-gone', string> = {
  cheaper: 'cheaper',
  dearer: 'more expensive',
  'other-currency': 'in another currency',
  'other-terms': 'on different terms',
  gone: 'gone',
  'plan-gone': 'no longer shown',
  back: 'back',
  new: 'new',
};

/** A plan that the run doesn't find may only have moved behind a toggle. */
export function labelChange(change: Change): string {
  return KINDS[
    change.kind === 'gone' && isPlan(change.before) ? 'plan-gone' : change.kind
  ];
}

/** For example "2 cheaper, 1 gone". */
export function countChanges(changes: readonly Change[]): string {
  return Object.values(KINDS)
    .flatMap(words => {
      const { length } = changes.filter(one => labelChange(one) === words);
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
