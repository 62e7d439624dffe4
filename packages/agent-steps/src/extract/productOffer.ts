import { formatAmount } from '../analysis/format';
import type { Offer } from '../model/pageFacts';
import { currenciesOf } from './currencies';
import { findRival, type RankedPrice, TRUSTED_SCORE } from './mainPrice';
import type { MarkedOffer } from './schemaProducts';
import { toOffer, type VisiblePrice } from './visiblePrices';
import { USED_BEFORE } from './vocabulary';

export interface PriceEvidence {
  name: string;
  /** From the page's markup, the most reliable format first. */
  marked: MarkedOffer[];
  /** All amounts in the text that don't belong to another product. */
  visible: VisiblePrice[];
  ranked: RankedPrice[];
  /** Also those that seem to belong to other products. */
  prices?: VisiblePrice[];
}

/** Overruling the markup takes more evidence than standing in for it. */
const OVERRULING_SCORE = TRUSTED_SCORE + 2;
const NOT_SHOWN =
  'The price comes from the markup, but the page shows another one.';

const isSame = (a: number | undefined, b: number): boolean =>
  a !== undefined && Math.abs(a - b) < 0.011;
const hasAmount = (
  { price, alternative }: MarkedOffer,
  amount: number,
): boolean => isSame(price, amount) || isSame(alternative, amount);

const mayHaveCurrency = (
  { currency, sign }: VisiblePrice,
  code?: string,
): boolean =>
  !code || code === currency || currenciesOf(sign ?? '').includes(code);

/** Decides between the markup and the visible text. Returns nothing if neither can be trusted. */
export function chooseProductOffer(evidence: PriceEvidence): Offer | undefined {
  const { name, marked, visible, ranked } = preferNew(evidence);
  const [best] = ranked;
  const [first] = marked;
  if (!first) {
    if (!best || best.score < TRUSTED_SCORE) return undefined;
    const rival = findRival(ranked, evidence.prices ?? visible);
    const doubt =
      rival &&
      // With the direction, an approved doubt returns when the two amounts change places.
      `The page also shows a ${
        rival.amount > best.amount ? 'higher' : 'lower'
      } amount, ${formatAmount(rival.amount)}, which may be the price.`;
    return { ...toOffer(name, best), doubt };
  }
  const confirmed = ranked.find(
    price =>
      price.score >= (best?.score ?? 0) - 3.5 &&
      marked.some(
        offer =>
          hasAmount(offer, price.amount) &&
          (price === best || mayHaveCurrency(price, offer.currency)),
      ),
  );
  if (confirmed) return fromMarkup(name, marked, confirmed);

  const sale = ranked.find(
    ({ listPrice }) =>
      listPrice && marked.some(offer => hasAmount(offer, listPrice)),
  );
  const shown = sale ?? best;
  const isShownElsewhere = visible.some(
    price =>
      price.role === 'current' &&
      hasAmount(first, price.amount) &&
      mayHaveCurrency(price, first.currency),
  );
  if (
    !shown ||
    (!sale && (shown.score < OVERRULING_SCORE || isShownElsewhere))
  ) {
    const offer = fromMarkup(name, marked);
    const period = visible.find(
      ({ amount }) => amount === offer?.price,
    )?.period;
    const isContradicted =
      !isShownElsewhere && (shown?.score ?? 0) >= TRUSTED_SCORE;
    return (
      offer && { ...offer, period, ...(isContradicted && { doubt: NOT_SHOWN }) }
    );
  }
  const isInRange =
    shown.amount > first.price && shown.amount <= (first.maxPrice ?? 0);
  return {
    ...toOffer(name, shown),
    gtin: first.gtin,
    sku: first.sku,
    availability: first.availability,
    doubt:
      sale || isInRange
        ? undefined
        : `The price in the markup differs from the visible price, which was used. The markup has ${formatAmount(
            first.price,
          )}.`,
  };
}

/** Leaves out used offers if the page also has a new one. */
function preferNew(evidence: PriceEvidence): PriceEvidence {
  const marked = evidence.marked.filter(({ isUsed }) => !isUsed);
  const ranked = evidence.ranked.filter(
    ({ before }) => !USED_BEFORE.test(before),
  );
  return {
    ...evidence,
    ...(marked.length > 0 && { marked }),
    ...((ranked[0]?.score ?? 0) >= TRUSTED_SCORE && { ranked }),
  };
}

/** Variants make a range, unless the page shows a particular one that is not the cheapest. */
function fromMarkup(
  name: string,
  marked: MarkedOffer[],
  shown?: VisiblePrice,
): Offer | undefined {
  const matching = marked.filter(
    offer => !shown || hasAmount(offer, shown.amount),
  );
  const lead =
    matching.find(
      ({ currency }) => shown && currency && mayHaveCurrency(shown, currency),
    ) ?? matching[0];
  if (!lead) return undefined;
  const variants = marked
    .filter(
      ({ source, currency }) =>
        source === lead.source && currency === lead.currency,
    )
    .sort((a, b) => a.price - b.price);
  const isCheapest = !shown || lead.price === variants[0]?.price;
  const range = isCheapest
    ? variants
    : variants.filter(({ price }) => price === lead.price);
  const { alternative, ...offer } = range[0] ?? lead;
  // Without a visible price, "1.299" is more likely 1299 than a price with three decimals.
  if (!shown && alternative !== undefined && alternative % 10 !== 0)
    return undefined;
  const price = shown?.amount ?? offer.price;
  const highest = Math.max(
    shown?.maxPrice ?? 0,
    ...range.map(entry => entry.maxPrice ?? entry.price),
  );
  const text = shown && toOffer(name, shown);
  // Markup often keeps the default currency of the shop's software.
  const isCurrencyWrong = shown && !mayHaveCurrency(shown, offer.currency);
  const currency = isCurrencyWrong
    ? shown.currency
    : (offer.currency ?? shown?.currency);
  return {
    ...offer,
    name,
    price,
    currency,
    currencySign: currency ? undefined : shown?.sign,
    listPrice: shown?.listPrice ?? offer.listPrice,
    maxPrice: highest > price + 0.011 ? highest : undefined,
    isFromPrice: text?.isFromPrice,
    isUsed: offer.isUsed ?? text?.isUsed,
    // A GTIN identifies one variant, so it doesn't stand for several.
    gtin:
      new Set(range.map(({ gtin }) => gtin)).size === 1
        ? offer.gtin
        : undefined,
    availability:
      range.find(entry => entry.availability === 'InStock')?.availability ??
      offer.availability,
    doubt: isCurrencyWrong
      ? 'The currency in the markup differs from the visible one, which was used.'
      : undefined,
  };
}
