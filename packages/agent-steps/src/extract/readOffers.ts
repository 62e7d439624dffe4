import type { Offer, PageFacts } from '../model/pageFacts';
import { isBotCheck } from './botCheck';
import { chooseName, type Heading } from './heading';
import { type RankedPrice, rankPrices, TRUSTED_SCORE } from './mainPrice';
import { type Markup, selectOwnProducts } from './markup';
import { ancestorsOf, type Page, subtreeOf } from './parsePage';
import { readPlans } from './plans';
import { readTermsAfter } from './planTerms';
import { chooseProductOffer } from './productOffer';
import type { MarkedOffer, MarkedProduct } from './schemaProducts';
import {
  findTiles,
  followsLink,
  type Tile,
  toLink,
  toTileOffers,
} from './tiles';
import { readVisiblePrices, type VisiblePrice } from './visiblePrices';
import * as words from './vocabulary';

type Result = Pick<PageFacts, 'kind' | 'offers' | 'hiddenPlans'>;

/** What the readers have found, before anything is decided. */
interface Evidence {
  page: Page;
  markup: Markup;
  heading: Heading;
  headingAt: number;
  own: MarkedProduct[];
  marked: MarkedOffer[];
  prices: VisiblePrice[];
  /** The prices outside of tiles. */
  visible: VisiblePrice[];
  ranked: RankedPrice[];
  tiles: Tile[];
  listed: Offer[];
  /** Where the first tile below the heading starts. */
  listAt: number;
  /** A buy button stands between the heading and the tiles. */
  hasBuyBox: boolean;
}

const MAX_OFFERS = 200;
/** How far below the heading the buy button of the page's own product can be, in characters. */
const BUY_BOX_LENGTH = 2500;

/** Decides what kind of page this is, and reads what it sells. */
export function readOffers(
  page: Page,
  markup: Markup,
  heading: Heading,
  url: string,
): Result {
  const evidence = gatherEvidence(page, markup, heading, url);
  const { plans, hiddenPlans } = readPlans(page, evidence.prices);
  if (isPricingPage(evidence, plans))
    return { kind: 'plans', offers: plans, hiddenPlans };

  const { own, listed } = evidence;
  const isProduct = isProductPage(evidence);
  const name = chooseName(
    page,
    heading,
    own.find(product => product.name)?.name,
  );
  const offer = chooseProductOffer({ ...evidence, name });
  // When a product becomes unavailable, its price and button go, and an advertisement's price moves up.
  const [best] = evidence.ranked;
  const isUnconfirmed = evidence.marked.length === 0 && !evidence.hasBuyBox;
  if (
    offer &&
    best &&
    isUnconfirmed &&
    listed.length === 0 &&
    followsLink(page, best, heading, url)
  )
    return { kind: 'product', offers: [] };
  if (offer && name && (isProduct || isPlainProductPage(evidence))) {
    const gtin =
      offer.gtin ?? own.find(({ offers }) => offers.length === 0)?.gtin;
    const size = own.length === 1 ? own[0]?.size : undefined;
    const price = evidence.visible.find(({ amount }) => amount === offer.price);
    const terms = offer.period && readTermsAfter(page.text, price);
    return { kind: 'product', offers: [{ ...offer, gtin, size, terms }] };
  }
  if (isBotCheck(page, heading.name)) return { kind: 'bot-check', offers: [] };
  if (isProduct || hasUnreadPrice(evidence))
    return { kind: 'product', offers: [] };

  const offers = listed.length > 0 ? listed : listMarkedProducts(markup, url);
  return offers.length > 0 && !isArticleWithLinks(evidence)
    ? { kind: 'category', offers: offers.slice(0, MAX_OFFERS) }
    : { kind: 'other', offers: [] };
}

function gatherEvidence(
  page: Page,
  markup: Markup,
  heading: Heading,
  url: string,
): Evidence {
  const prices = readVisiblePrices(page, heading);
  const tiles = findTiles(page, prices, heading, url);
  const inTiles = new Set(tiles.flatMap(tile => tile.prices));
  const visible = prices.filter(price => !inTiles.has(price));
  const buttons = findBuyButtons(page).filter(
    at =>
      !tiles.some(
        ({ element }) => at >= element.start && at <= element.end + 30,
      ),
  );
  const shown = new Set(
    visible.filter(({ isAside }) => !isAside).map(({ amount }) => amount),
  );
  const own = selectOwnProducts(
    markup.products,
    [heading.name, page.title],
    shown,
  );
  const headingAt = heading.element?.start ?? 0;
  const listAt =
    tiles.find(({ element }) => element.start > headingAt)?.element.start ??
    Infinity;
  const buyBoxEnd = Math.min(listAt, headingAt + BUY_BOX_LENGTH);
  return {
    page,
    markup,
    heading,
    headingAt,
    own,
    marked: [...own.flatMap(({ offers }) => offers), ...markup.pageOffers],
    prices,
    visible,
    ranked: rankPrices(page, visible, heading, buttons),
    tiles,
    listed: toTileOffers(tiles),
    listAt,
    hasBuyBox: buttons.some(
      at => at >= (heading.element?.end ?? 0) && at < buyBoxEnd,
    ),
  };
}

function isPricingPage(
  { page, heading, marked, ranked, hasBuyBox }: Evidence,
  plans: Offer[],
): boolean {
  const count = new Set(plans.map(({ name }) => name)).size;
  if (words.PRICING_TITLE.test(`${page.title} ${heading.name}`))
    return count > (hasBuyBox ? 1 : 0);
  // On a product page, monthly amounts are instalments or extras.
  const hasOwnPrice =
    marked.length > 0 || (ranked[0]?.score ?? 0) >= TRUSTED_SCORE;
  return count > 1 && !hasOwnPrice && !hasBuyBox;
}

function isProductPage(evidence: Evidence): boolean {
  const { page, markup, own, marked, listed, headingAt, listAt } = evidence;
  const aboveList = page.text.slice(headingAt, listAt).slice(-100);
  if (
    evidence.hasBuyBox ||
    (listed.length > 0 && words.RECOMMENDATIONS.test(aboveList))
  )
    return true;
  // For search engines, some shops mark a whole category as one product.
  const [first] = marked;
  const describesList =
    own.length > 0
      ? first?.maxPrice !== undefined && !first.sku && !first.gtin
      : !first || markup.products.length >= 3;
  if (describesList && listed.length >= 6 && !findPriceAboveList(evidence))
    return false;
  return (
    own.length > 0 ||
    marked.length > 0 ||
    /^(og:)?product(\.item)?$/i.test(page.meta.get('og:type') ?? '')
  );
}

/** A page without markup or a known buy button, where only the price suggests a product. */
function isPlainProductPage(evidence: Evidence): boolean {
  const { page, heading, ranked, listed } = evidence;
  const isInformation =
    (heading.name.length < 30 && words.INFORMATION_TITLE.test(heading.name)) ||
    (page.meta.get('og:type') === 'article' &&
      !words.PRICE_CLASS.test(ranked[0]?.label ?? ''));
  return (
    !isInformation &&
    (listed.length < 2 || findPriceAboveList(evidence) !== undefined)
  );
}

/** Price filters stand above a list too, but as links, labels or ranges. */
function findPriceAboveList({
  ranked: [best],
  headingAt,
  listAt,
}: Evidence): RankedPrice | undefined {
  if (!best || best.score < TRUSTED_SCORE - 1 || best.maxPrice)
    return undefined;
  const isFilter = ancestorsOf(best.element, 3).some(({ tag }) =>
    /^(a|label|button)$/.test(tag),
  );
  return !isFilter &&
    best.start < listAt &&
    Math.abs(best.start - headingAt) < 800
    ? best
    : undefined;
}

/** Right at the heading is a place for a price, or an amount that is not trusted. Any tiles are then recommendations. */
function hasUnreadPrice(evidence: Evidence): boolean {
  const { page, headingAt, listAt, listed } = evidence;
  const priceAt = findPriceAboveList(evidence)?.start ?? Infinity;
  if (listed.length > 1 && Math.abs(priceAt - headingAt) < 60) return true;
  return page.elements.some(
    ({ start, end, attributes }) =>
      start === end &&
      start >= headingAt &&
      start < Math.min(headingAt + 300, listAt) &&
      /^(product-?)?price$/.test(attributes.id ?? attributes.class ?? ''),
  );
}

/** Some shops also call their categories articles, but their tiles have images. */
function isArticleWithLinks({ page, tiles }: Evidence): boolean {
  return (
    page.meta.get('og:type') === 'article' &&
    !tiles.some(({ element }) =>
      subtreeOf(page, element.parent ?? element, 100).some(
        ({ tag }) => tag === 'img',
      ),
    )
  );
}

function findBuyButtons({ text, elements }: Page): number[] {
  const inputs = elements.filter(
    ({ tag, attributes }) =>
      tag === 'input' &&
      (attributes.value ?? '').search(words.BUY_BUTTON) === 0,
  );
  // In a sentence, these words are not a button.
  const labels = [...text.matchAll(words.BUY_BUTTON)]
    .slice(0, 300)
    .filter(
      ({ index }) =>
        /[\n\t]/.test(text.slice(Math.max(0, index - 40), index)) &&
        /^.{0,40}([\n\t]|$)/.test(text.slice(index, index + 60)),
    );
  return [
    ...labels.map(({ index }) => index),
    ...inputs.slice(0, 300).map(({ start }) => start),
  ];
}

/** For category pages whose tiles only a script draws. */
function listMarkedProducts({ products }: Markup, url: string): Offer[] {
  return products.flatMap(({ name, link, offers }) => {
    const offer = chooseProductOffer({
      name,
      marked: offers,
      visible: [],
      ranked: [],
    });
    return offer && name ? [{ ...offer, link: toLink(link, url) }] : [];
  });
}
