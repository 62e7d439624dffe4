import { haveSameBilling } from '../analysis/identity';
import type { Offer } from '../model/pageFacts';
import {
  ancestorsOf,
  labelOf,
  type Page,
  type PageElement,
  subtreeOf,
  textOf,
} from './parsePage';
import { MAX_TERMS_DISTANCE, readPlanTerms } from './planTerms';
import { locatePrices } from './prices';
import { cleanText } from './text';
import { isHidden, toOffer, type VisiblePrice } from './visiblePrices';
import { FROM_BEFORE } from './vocabulary';

const MAX_CARD_TEXT = 2500;
const MAX_NAME_DISTANCE = 400;
const HIDDEN_MARK = 'data-agent-hidden';
const BILLED_YEARLY = /^\D{0,40}(billed|paid) (annual|year)/i;

interface Card {
  name: string;
  box: PageElement;
  /** The element that holds the name. */
  title: PageElement;
}

/** Reads prices that have a billing period and stand under a short heading. */
export function readPlans(
  page: Page,
  prices: VisiblePrice[],
): { plans: Offer[]; hiddenPlans: string[] } {
  const found = prices
    .filter(
      ({ period, role, isAside }) => period && role === 'current' && !isAside,
    )
    .slice(0, 200)
    .flatMap(price => {
      const card = findCard(page, price);
      if (!card) return [];
      const offer: Offer = {
        ...toOffer(card.name, price),
        period: price.period,
        terms: readPlanTerms(price.amount, readTextAround(page, price, card)),
      };
      const isShown = isReachable(card.title) || isReachable(price.element);
      return { offer, price, isShown };
    });
  const shown = found
    .filter(({ isShown }) => isShown)
    .map(({ offer }) => offer);
  const plans = new Map<string, { offer: Offer; isDiscounted: boolean }>();
  for (const { offer, price, isShown } of found) {
    if (!isShown && !isOtherBilling(offer, shown)) continue;
    const key = `${offer.name} ${price.period}`;
    // Of two monthly prices, the one without a yearly commitment is comparable between services.
    const isDiscounted = BILLED_YEARLY.test(
      page.text.slice(price.end, price.end + 60),
    );
    const known = plans.get(key);
    if (
      !known ||
      (known.isDiscounted &&
        !isDiscounted &&
        price.amount > (known.offer.price ?? 0))
    ) {
      plans.set(key, { offer, isDiscounted });
    }
  }
  const hidden = new Set(found.map(({ offer }) => offer.name));
  shown.forEach(({ name }) => hidden.delete(name));
  return {
    plans: [...plans.values()].map(({ offer }) => offer),
    hiddenPlans: [...hidden],
  };
}

/** The other side of a billing toggle counts, so that the result doesn't depend on which side is preselected. */
function isOtherBilling(hidden: Offer, shown: readonly Offer[]): boolean {
  const same = shown.filter(({ name }) => name === hidden.name);
  return same.length > 0 && !same.some(offer => haveSameBilling(offer, hidden));
}

/** Only the browser knows what a stylesheet hides, and marks those elements. */
function findHiddenAncestors(element: PageElement): PageElement[] {
  return ancestorsOf(element).filter(
    entry =>
      // A page may hide all of itself until it has loaded.
      !/^(html|body|main)$/.test(entry.tag) &&
      (isHidden(entry) || entry.attributes[HIDDEN_MARK] !== undefined),
  );
}

function isOutOfSight(element: PageElement): boolean {
  return findHiddenAncestors(element).length > 0;
}

/** A plan in a tab that visitors can open is on offer. */
function isReachable(element: PageElement): boolean {
  return findHiddenAncestors(element).every(
    ({ attributes }) => attributes[HIDDEN_MARK] === 'folded',
  );
}

/** Leaves out the text of the other side of a billing toggle. */
function readTextAround(
  { text, runs }: Page,
  price: VisiblePrice,
  { box, title }: Card,
): { before: string; after: string } {
  const isPriceHidden = isOutOfSight(price.element);
  const read = (from: number, to: number) => {
    const parts: string[] = [];
    for (let index = findRunAt(runs, from); ; index++) {
      const run = runs[index];
      if (!run || run.start >= to) return parts.join('');
      const end = Math.min(to, runs[index + 1]?.start ?? to);
      const part = text.slice(Math.max(from, run.start), end);
      const isSameSide = isOutOfSight(run.element) === isPriceHidden;
      parts.push(isSameSide ? part : part.replace(/.+/, ''));
    }
  };
  return {
    before: read(
      Math.max(title.start, price.start - MAX_TERMS_DISTANCE),
      price.start,
    ),
    after: read(
      price.end,
      Math.min(box.end, price.end + MAX_TERMS_DISTANCE),
    ).replace(/\n+/g, '\n'),
  };
}

function findRunAt(runs: Page['runs'], offset: number): number {
  let [low, high] = [0, runs.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((runs[middle]?.start ?? Infinity) <= offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

function hasPrice(text: string): boolean {
  return (
    locatePrices(text, 1).length > 0 || /^(free|custom|contact)\b/im.test(text)
  );
}

function isPlanName(name: string): boolean {
  return (
    /^\p{L}.{0,38}[^?:.]$/u.test(name) &&
    !FROM_BEFORE.test(name) &&
    !/^((most )?popular$|(per|billed) )/i.test(name) &&
    locatePrices(name, 1).length === 0
  );
}

function findCard(page: Page, price: VisiblePrice): Card | undefined {
  const line = page.text
    .slice(Math.max(0, price.start - 80), price.start)
    .replace(/^[^]*\n/, '');
  // A price deep inside a sentence is an example or an extra.
  if (line.length > 60) return undefined;
  const isName = (element: PageElement) =>
    element.end <= price.start &&
    price.start - element.end < MAX_NAME_DISTANCE &&
    (/^(h[2-6]|th)$/.test(element.tag) ||
      /(plan|tier|card|pricing)[-_]*(name|title)/i.test(labelOf(element)));
  for (const box of ancestorsOf(price.element, 8)) {
    const [name, previous] = subtreeOf(page, box, 400)
      .filter(element => isName(element) && isPlanName(textOf(page, element)))
      .reverse();
    if (name) {
      // A grid lists all names before all prices, so the nearest name may be another plan's.
      const isGrid =
        previous?.tag === name.tag &&
        previous.attributes.class === name.attributes.class &&
        !hasPrice(page.text.slice(previous.end, name.start));
      return isGrid
        ? undefined
        : { name: textOf(page, name), box, title: name };
    }
    // Without a heading, the name is the first line of the card.
    const [first = '', next] = page.text
      .slice(box.start, Math.min(price.start, box.start + 200))
      .trim()
      .split('\n');
    const isCard =
      price.start - box.start < 60 && (next !== undefined || line === '');
    if (isCard && isPlanName(first))
      return { name: cleanText(first, 40), box, title: box };
    if (box.end - box.start > MAX_CARD_TEXT) break;
  }
  return undefined;
}
