import { decodeHTMLStrict } from 'entities';
import type { Offer } from '../model/pageFacts';
import { toCurrencyCode } from './currencies';
import { findPrices, parseAmount } from './prices';
import { cleanText } from './text';

type Node = Record<string, unknown>;

export interface MarkedOffer extends Omit<Offer, 'name' | 'price'> {
  price: number;
  /** The other reading of an amount such as "140.000". */
  alternative?: number;
}

export interface MarkedProduct extends Omit<Offer, 'price'> {
  /** One for each variant or seller. */
  offers: MarkedOffer[];
  /** A recommendation, or an entry of a list. */
  isListed: boolean;
}

const MAX_DEPTH = 12;
const MAX_NODES = 20_000;
const MAX_ENTRIES = 200;
const PRODUCT = /^(Product(Group|Model)?|IndividualProduct|SomeProducts)$/i;
/** These are products only if they have offers. */
const SELLABLE =
  /^(Book|Car|Vehicle|Course|VideoGame|\w*Event|\w+Application)$/;
const LIST_PROPERTY =
  /^(is(Related|Similar|Accessory|Consumable)|itemListElement)/;
const USED = /Used|Refurbished|Damaged/i;
const LIST_PRICE = /ListPrice|Strikethrough|MSRP|SRP|RegularPrice/i;

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const toList = (value: unknown): unknown[] =>
  Array.isArray(value)
    ? value.slice(0, MAX_ENTRIES).flat().slice(0, MAX_ENTRIES)
    : [value];
const typesOf = (node: Node): string[] =>
  toList(node['@type'])
    .filter(type => typeof type === 'string')
    .slice(0, 5)
    .map(type => type.slice(0, 80));

/** Finds the schema.org products in JSON-LD, or in microdata of the same shape. */
export function readSchemaProducts(
  values: unknown[],
  source: Offer['source'],
): { products: MarkedProduct[]; types: string[] } {
  const found: Array<{ node: Node; isListed: boolean }> = [];
  const byId = new Map<unknown, Node>();
  const visit = (value: unknown, depth: number, isListed: boolean): void => {
    if (depth > MAX_DEPTH || found.length >= MAX_NODES) return;
    if (Array.isArray(value)) {
      value.forEach(entry => visit(entry, depth + 1, isListed));
    } else if (isNode(value)) {
      found.push({ node: value, isListed });
      const entries = Object.entries(value);
      if (value['@id'] && entries.length > 2) byId.set(value['@id'], value);
      for (const [key, entry] of entries) {
        visit(entry, depth + 1, isListed || LIST_PROPERTY.test(key));
      }
    }
  };
  values.forEach(value => visit(value, 0, false));

  // References can form cycles and multiply, so following them has a budget.
  let budget = MAX_NODES;
  const follow = (value: unknown): Node[] =>
    toList(budget > 0 ? value : undefined)
      .filter(isNode)
      .map(node => {
        budget -= 1;
        return Object.keys(node).length > 2
          ? node
          : (byId.get(node['@id']) ?? node);
      });
  const offersOf = (node: Node, identity = readIdentity(node)): MarkedOffer[] =>
    follow(node.offers ?? node.Offers ?? node.offer).flatMap(offer => {
      const read = (entry: Node) =>
        readOffer(entry, follow(entry.priceSpecification), {
          ...identity,
          source,
        });
      const parts = follow(offer.offers).flatMap(read);
      return parts.length > 0 ? parts : read(offer);
    });

  const variants = new Set(
    found.flatMap(({ node }) => follow(node.hasVariant)),
  );
  const products = found
    .filter(({ node }) => isProduct(node))
    .slice(0, MAX_ENTRIES)
    .map(({ node, isListed }): MarkedProduct => {
      const offers = [node, ...follow(node.hasVariant)].flatMap(entry =>
        offersOf(entry),
      );
      return {
        name: readText(node.name) ?? '',
        ...readIdentity(node),
        size: readText(node.size, 40),
        availability: readAvailability(follow(node.offers)[0]),
        link: readText(node.url ?? follow(node.offers)[0]?.url, 2000),
        // Microdata often has the price on the product itself.
        offers: offers.length > 0 ? offers : readOffer(node, [], { source }),
        isListed: isListed || variants.has(node),
      };
    });
  const types = new Set(found.flatMap(({ node }) => typesOf(node)));
  return { products, types: [...types].slice(0, 50) };
}

function isProduct(node: Node): boolean {
  return typesOf(node)
    .map(type => type.replace(/^.*[/:]/, ''))
    .some(type => PRODUCT.test(type) || (SELLABLE.test(type) && node.offers));
}

/** Returns no offer for a price of 0, which shops use as a placeholder. */
export function readOffer(
  node: Node,
  specifications: Node[],
  inherited: Pick<Offer, 'gtin' | 'sku' | 'source'>,
): MarkedOffer[] {
  const isList = (entry: Node) =>
    LIST_PRICE.test(readText(entry.priceType) ?? '');
  const current = specifications.filter(
    entry => !isList(entry) && !entry.validForMemberTier,
  );
  for (const entry of [node, ...current]) {
    const [price, alternative] =
      [entry.price ?? entry.Price, entry.lowPrice, entry.minPrice]
        .map(readAmounts)
        .find(amounts => amounts.length > 0) ?? [];
    if (price === undefined) continue;
    const [maxPrice = 0] = readAmounts(entry.highPrice ?? entry.maxPrice);
    const [listPrice = 0] = readAmounts(specifications.find(isList)?.price);
    const { gtin = inherited.gtin, sku = inherited.sku } = readIdentity(node);
    const currency =
      entry.priceCurrency ??
      node.priceCurrency ??
      current[0]?.priceCurrency ??
      node.currency;
    return [
      {
        price,
        alternative,
        maxPrice: maxPrice > price ? maxPrice : undefined,
        listPrice: listPrice > price ? listPrice : undefined,
        currency: toCurrencyCode(readText(currency)),
        availability: readAvailability(node),
        isUsed: USED.test(readText(node.itemCondition) ?? '') || undefined,
        gtin,
        sku,
        source: inherited.source,
      },
    ];
  }
  return [];
}

/** In schema.org a point is a decimal point, but some shops write thousands with it. Both readings are returned. */
function readAmounts(value: unknown): number[] {
  const text = readText(value, 60) ?? '';
  const amounts = /^\d+(\.\d+)?$/.test(text)
    ? [Number(text), /^[1-9]\d{0,2}\.\d{3}$/.test(text) ? parseAmount(text) : 0]
    : [parseAmount(text) ?? findPrices(text, 1)[0]?.amount];
  return amounts
    .map(amount => Number((amount ?? 0).toFixed(4)))
    .filter(amount => amount > 0 && amount < 1e12);
}

function readIdentity(node: Node): Pick<Offer, 'gtin' | 'sku'> {
  const gtin = [node.gtin13, node.gtin, node.gtin14, node.gtin12, node.gtin8]
    .map(value => readText(value)?.replace(/[ -]/g, '') ?? '')
    .find(isGtin);
  return { gtin, sku: readText(node.sku) };
}

/** Rejects placeholders: a wrong check digit, one repeated digit, or counting up. */
function isGtin(code: string): boolean {
  if (!/^\d{8,14}$/.test(code) || /^0*(\d)\1*\d$|^0*1234567/.test(code)) {
    return false;
  }
  const sum = [...code.padStart(14, '0')].reduce(
    (total, digit, index) => total + Number(digit) * (index % 2 ? 1 : 3),
    0,
  );
  return sum % 10 === 0;
}

function readAvailability(offer: Node | undefined): string | undefined {
  return readText(offer?.availability, 60)
    ?.replace(/^.*[/:]/, '')
    .replace(/(?:^|[ _])(\w)/g, (_, letter: string) => letter.toUpperCase())
    .replace(/^(In|Out)(of)?stock$/i, word =>
      /^in/i.test(word) ? 'InStock' : 'OutOfStock',
    );
}

function readText(value: unknown, limit = 200): string | undefined {
  const [first] = toList(value);
  const plain = isNode(first) ? first['@value'] : first;
  if (typeof plain !== 'string' && typeof plain !== 'number') return undefined;
  // Templates escape JSON-LD as if it were HTML, some of them twice.
  const decoded = decodeHTMLStrict(
    decodeHTMLStrict(String(plain).slice(0, limit * 3)),
  );
  return (
    cleanText(decoded.replace(/<\/?[a-z][^<>]*>/gi, ' '), limit) || undefined
  );
}
