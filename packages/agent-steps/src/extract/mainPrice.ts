import type { Heading } from './heading';
import type { Page } from './parsePage';
import type { VisiblePrice } from './visiblePrices';
import * as words from './vocabulary';

export interface RankedPrice extends VisiblePrice {
  score: number;
}

/** From this score on, a price is trusted without markup. */
export const TRUSTED_SCORE = 5;
/** A price must lead every other amount by this much to be more than a guess. */
const CLEAR_LEAD = 2.5;

/** Orders prices by how much they look like the price of the page's product, best first. */
export function rankPrices(
  page: Page,
  prices: VisiblePrice[],
  heading: Heading,
  buyButtons: number[],
): RankedPrice[] {
  const candidates = prices.filter(
    ({ role, isAside, period }) => role === 'current' && !isAside && !period,
  );
  const first = candidates.find(
    ({ end, isHidden }) =>
      !isHidden && end > (heading.element?.start ?? 0) - 15,
  );
  return candidates
    .map(price => {
      const isLabelled =
        words.PRICE_CLASS.test(price.label) ||
        words.PRICE_BEFORE.test(price.before);
      const isAtButton = buyButtons.some(
        at => at > price.start - 60 && at < price.end + 400,
      );
      const score =
        scoreDistance(price, heading) +
        scoreLine(page, price) +
        (price === first ? 1 : 0) +
        (isLabelled ? 2 : 0) +
        (isAtButton ? 1.5 : 0) +
        (price.listPrice || words.CURRENT_PRICE_CLASS.test(price.label)
          ? 0.5
          : 0) -
        (price.isHidden ? 3 : 0);
      return { ...price, score };
    })
    .sort((a, b) => b.score - a.score);
}

/** Another amount that may be the price as well as the best one. `all` includes those that were not ranked. */
export function findRival(
  [best, ...others]: readonly RankedPrice[],
  all: readonly VisiblePrice[],
): VisiblePrice | undefined {
  if (!best) return undefined;
  const differs = ({ amount }: VisiblePrice) =>
    amount !== best.amount && amount !== best.maxPrice;
  const close = others.find(
    price =>
      differs(price) &&
      price.amount !== best.listPrice &&
      best.score - price.score < CLEAR_LEAD,
  );
  // What set the other amounts aside is a guess too, so it counts for little against weak or unclear evidence.
  const hasUnknownLabel =
    /\p{L}{2}/u.test(best.before) &&
    ![words.PRICE_BEFORE, words.FROM_BEFORE].some(known =>
      known.test(best.before),
    ) &&
    !words.CURRENT_PRICE_CLASS.test(best.label);
  // After "from", other amounts are to be expected.
  const isWeak =
    best.score < TRUSTED_SCORE + 1 && !words.FROM_BEFORE.test(best.before);
  return (
    close ??
    all.find(
      price =>
        differs(price) &&
        (price.role === 'list' && Math.abs(price.start - best.start) < 100
          ? hasUnknownLabel && !price.isShownAsList
          : isWeak && price.role === 'current'),
    )
  );
}

/** 3 right below the heading, and 1 less each time the distance triples. Above the heading, it drops faster. */
function scoreDistance(
  { start, end }: VisiblePrice,
  { element }: Heading,
): number {
  if (!element) return 0.5 - start / 20_000;
  const distance =
    start >= element.start
      ? Math.max(0, start - element.end)
      : 100 + 5 * (element.start - end);
  return 3 - Math.log(1 + Math.max(0, distance) / 100) / Math.log(3);
}

/** A price stands alone on its line, while other amounts are part of a sentence. */
function scoreLine({ text }: Page, { start, end }: VisiblePrice): number {
  const before = text
    .slice(Math.max(0, start - 100), start)
    .replace(/^[^]*\n/, '');
  const after = text.slice(end, end + 100).replace(/\n[^]*/, '');
  const letters = (part: string) => part.match(/\p{L}/gu)?.length ?? 0;
  const isMidSentence =
    /\p{L} \p{L}+ $/u.test(before) &&
    /^ \p{Ll}{3}/u.test(after) &&
    !words.PRICE_BEFORE.test(before);
  if (isMidSentence) return -2;
  if (letters(before + after) <= 20) return 2;
  const sameElement = before.replace(/^.*\t/, '') + after.replace(/\t.*/, '');
  if (letters(sameElement) > 25) return -2;
  return letters(before + after) <= 60 ? 1.5 : 0;
}
