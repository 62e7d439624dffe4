import { BILLING_PERIODS, type Offer } from '../model/pageFacts';
import type { Heading } from './heading';
import {
  ancestorsOf,
  contains,
  labelOf,
  type Page,
  type PageElement,
} from './parsePage';
import { type LocatedPrice, locatePrices } from './prices';
import * as words from './vocabulary';

/** An amount in the page's text, and what its surroundings say about it. */
export interface VisiblePrice extends LocatedPrice {
  element: PageElement;
  /** The names of its nearest elements. */
  label: string;
  /** The text that leads up to it. */
  before: string;
  /** `other` is shipping, a saving, a price per kilogram and the like. */
  role: 'current' | 'list' | 'other';
  /** The page strikes it through, or calls it a list price. A class name only suggests that. */
  isShownAsList: boolean;
  isHidden: boolean;
  /** In navigation, recommendations or the cart. */
  isAside: boolean;
  period?: Offer['period'];
  listPrice?: number;
  maxPrice?: number;
}

const MAX_PRICES = 1500;
/** Prices with at most this many characters between them describe one product. */
const NEIGHBOUR_GAP = 40;

export function readVisiblePrices(
  page: Page,
  heading: Heading,
): VisiblePrice[] {
  const { text, runs } = page;
  const located = locatePrices(text, MAX_PRICES).filter(
    ({ amount }) => amount > 0,
  );
  const asides = new Map<PageElement, boolean>();
  const isAside = (element: PageElement) => {
    if (!asides.has(element)) asides.set(element, isAsideElement(element));
    return asides.get(element);
  };
  let run = 0;
  const prices = located.flatMap((price, index): VisiblePrice[] => {
    const digit = price.start + price.text.search(/\d/);
    while ((runs[run + 1]?.start ?? Infinity) <= digit) run += 1;
    const element = runs[run]?.element;
    if (!element) return [];
    // The classes of a wrapper around the whole product say nothing about one price.
    const ancestors = ancestorsOf(element).filter(
      entry => !contains(entry, heading.element),
    );
    const near = ancestors
      .slice(0, 4)
      .filter(({ start, end }) => end - start < 120);
    const own = near.filter(
      ({ start, end }) =>
        start >= (located[index - 1]?.end ?? 0) &&
        end <= (located[index + 1]?.start ?? Infinity),
    );
    const from = Math.max(price.start - 40, located[index - 1]?.end ?? 0);
    const before = text.slice(from, price.start);
    const to = Math.min(price.end + 50, located[index + 1]?.start ?? Infinity);
    const after = text.slice(price.end, to);
    // Words in the previous block only count if they are a label for this one.
    const leadIn = before.replace(/:\n$/, ': ').replace(/^[^]*\n/, '');
    const isOther =
      words.OTHER_AMOUNT_BEFORE.test(leadIn) ||
      (/(^|\s)([−-]|\+\s?)$/.test(leadIn) && !isRangeDash(before)) ||
      words.OTHER_AMOUNT_AFTER.test(after.replace(/\n[^]*/, '')) ||
      own.some(entry => words.OTHER_AMOUNT_CLASS.test(labelOf(entry)));
    const role =
      own.some(isStruck) || near.some(isStruckTag) ? 'list' : 'current';
    return [
      {
        ...price,
        element,
        label: near.map(labelOf).join(' '),
        before: leadIn,
        role: isOther ? 'other' : role,
        isShownAsList:
          near.some(isStruckTag) || words.LIST_PRICE_BEFORE.test(leadIn),
        isHidden: ancestors.some(isHidden),
        isAside: ancestors.some(isAside),
        period: findPeriod(after),
      },
    ];
  });
  // Shops repeat a price for screen readers, and only the first copy has the words before it.
  prices.forEach((price, index) => {
    const previous = prices[index - 1];
    const isCopy =
      previous?.amount === price.amount && price.start - previous.end <= 1;
    if (isCopy && previous.role === 'other') price.role = 'other';
  });
  relateNeighbours(
    text,
    prices.filter(({ role, isHidden: hidden }) => role !== 'other' && !hidden),
  );
  return prices;
}

function isRangeDash(between: string): boolean {
  return /^\s?([-–—~]|to|bis|à)\s?$/.test(between);
}

/** Finds ranges, and pairs of list price and sale price. */
function relateNeighbours(text: string, prices: VisiblePrice[]): void {
  for (const [index, first] of prices.entries()) {
    const second = prices[index + 1];
    if (!second || second.start - first.end > NEIGHBOUR_GAP) continue;
    const common = ancestorsOf(first.element, 6).find(entry =>
      contains(entry, second.element),
    );
    const between = text.slice(first.end, second.start);
    // In "$15 $20 per month", the period is for both.
    if (between.trim() === '' && !between.includes('\n'))
      first.period ??= second.period;
    const isComparable =
      first.currency === second.currency && first.period === second.period;
    if (!common || !isComparable || first.amount === second.amount) continue;
    const [low, high] =
      first.amount < second.amount ? [first, second] : [second, first];
    if (low === first && isRangeDash(between)) {
      low.maxPrice = high.amount;
      high.role = 'other';
    } else if (
      low.role === 'current' &&
      (high.role === 'list' ||
        words.LIST_PRICE_BEFORE.test(high.before) ||
        (words.LIST_PRICE_CLASS.test(high.label) &&
          !words.LIST_PRICE_CLASS.test(low.label)))
    ) {
      if (low === second && high.isAside !== low.isAside) continue;
      low.listPrice ??= high.amount;
      high.role = 'list';
    }
  }
}

function findPeriod(after: string): Offer['period'] {
  const [first] = BILLING_PERIODS.map(period => ({
    period,
    at: after.search(words.PERIOD_WORDS[period]),
  }))
    .filter(
      ({ at }) =>
        at >= 0 &&
        at <= 25 &&
        !/[\d.]|\p{L}{3}\n.*\n/u.test(after.slice(0, at)),
    )
    .sort((a, b) => a.at - b.at);
  return first?.period;
}

function isStruckTag({ tag, attributes }: PageElement): boolean {
  return (
    /^(del|s|strike)$/.test(tag) ||
    (attributes.style ?? '').includes('line-through')
  );
}

function isStruck(element: PageElement): boolean {
  return words.STRUCK_CLASS.test(
    labelOf(element).replace(/(?<=[a-z])(?=[A-Z])/g, '-'),
  );
}

export function isHidden({ tag, attributes }: PageElement): boolean {
  return (
    tag === 'option' ||
    attributes.hidden !== undefined ||
    /display: ?none/.test(attributes.style ?? '') ||
    (/(^| )(hidden|hide|d-none)( |$)/.test(attributes.class ?? '') &&
      !/(sm|md|lg|xl)[:-](block|flex|inline|grid)/.test(attributes.class ?? ''))
  );
}

export function isAsideElement(element: PageElement): boolean {
  return (
    /^(nav|footer)$/.test(element.tag) ||
    element.attributes.role === 'dialog' ||
    words.ASIDE_CLASS.test(labelOf(element))
  );
}

export function toOffer(name: string, price: VisiblePrice): Offer {
  return {
    name,
    price: price.amount,
    currency: price.currency,
    currencySign: price.sign,
    listPrice: price.listPrice,
    maxPrice: price.maxPrice,
    isFromPrice: words.FROM_BEFORE.test(price.before) || undefined,
    isUsed: words.USED_BEFORE.test(price.before) || undefined,
    source: 'text',
  };
}
