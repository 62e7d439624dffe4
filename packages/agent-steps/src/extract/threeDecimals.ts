import type { Offer, Price } from '../model/pageFacts';

const ONE_GROUP = /(?<![\d.,]|\d\s)\d{1,3}([.,])\d{3}(?![.,]?\d)/;
/** Nobody groups thousands with a point in these. */
const WITH_DECIMAL_POINT = ['GBP', 'USD'];

/**
 * Three digits after a mark are read as thousands, but parts and fuel have prices such as £3.355. If the mark is the
 * decimal mark of the page's language, a person has to check.
 */
export function doubtThreeDecimals(
  offer: Offer,
  prices: readonly Price[],
  language: string,
): Offer {
  const { price = 0 } = offer;
  const shown = prices.find(({ amount }) => amount === price);
  const [digits, mark] = ONE_GROUP.exec(shown?.text ?? '') ?? [];
  if (!digits || price < 1000) return offer;
  const isPointOnly =
    mark === '.' && WITH_DECIMAL_POINT.includes(offer.currency ?? '');
  const decimalMark = findDecimalMark(language);
  const isDecimalMark = mark === decimalMark;
  // Many shops keep the language of their template, so a round amount such as Rp 150.000 is no reason to ask.
  const isRound = price % (price < 10_000 ? 1000 : 10) === 0;
  if (!isPointOnly && (isRound || mark !== (decimalMark ?? '.'))) return offer;
  const doubt = `The page shows ${digits}. Its last three digits can be decimals, or part of ${price}.`;
  // Three zeros are more likely thousands, as in $25.000.
  return isPointOnly && isDecimalMark && price % 1000 !== 0
    ? {
        ...offer,
        price: price / 1000,
        listPrice: undefined,
        maxPrice: undefined,
        doubt,
      }
    : { ...offer, doubt };
}

function findDecimalMark(language: string): string | undefined {
  try {
    return new Intl.NumberFormat(language.replace('_', '-'))
      .formatToParts(1.5)
      .find(({ type }) => type === 'decimal')?.value;
  } catch {
    // The page names no language, or an invalid one.
    return undefined;
  }
}
