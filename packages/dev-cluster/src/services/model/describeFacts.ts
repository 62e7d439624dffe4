/** A product in the facts that the steps send. */
interface Product {
  name: string;
  price: number;
  currency: string;
  /** Host and first folder of its page. */
  site: string;
}

const MAX_SITES = 3;
const NOTICE =
  'This summary comes from a stand-in that only repeats the facts; for a real model, run `npm start -- --model <name>`.';

function formatPrice({ price, currency }: Product): string {
  const cents = price.toFixed(2);
  return `${Number(cents) === price ? cents : price} ${currency}`.trim();
}

/**
 * Writes sentences about the facts of the shipped pipeline (`products`, `pages_failed`).
 */
export function describeFacts(texts: string[]): string {
  // A request without images is one string, with the facts on a line of their own.
  const { products: found, pages_failed: failed } =
    texts
      .flatMap(text => [...text.split('\n'), text])
      .flatMap(parse)
      .filter(value => Array.isArray(value.products))
      .at(-1) ?? {};
  const products = Array.isArray(found) ? found.flatMap(productOf) : [];
  return [
    NOTICE,
    ...(products.length > 0 ? [] : ['The facts name no prices.']),
    ...findPriceRanges(products, ({ site }) => site)
      .slice(0, MAX_SITES)
      .map(describeSite),
    ...describeLargestDifference(products),
    ...(typeof failed === 'number' && failed > 0
      ? [`${failed} ${failed === 1 ? 'page' : 'pages'} could not be read.`]
      : []),
  ].join('\n\n');
}

function parse(text: string): Record<string, unknown>[] {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? [{ ...value }] : [];
  } catch {
    return []; // This text is an instruction. The model does not follow instructions.
  }
}

function productOf(value: Record<string, unknown> | null): Product[] {
  const { name, price, currency, url } = value ?? {};
  if (typeof name !== 'string' || typeof price !== 'number') return [];
  return [{ name, price, currency: String(currency ?? ''), site: siteOf(url) }];
}

function siteOf(url: unknown): string {
  if (typeof url !== 'string' || !URL.canParse(url)) return 'the site';
  const { host, pathname } = new URL(url);
  return [host, pathname.split('/')[1]].filter(Boolean).join('/');
}

interface PriceRange {
  low: Product;
  high: Product;
}

/** The cheapest and the most expensive product for each key and currency. */
function findPriceRanges(
  products: Product[],
  getKey: (product: Product) => string,
): PriceRange[] {
  const ranges = new Map<string, PriceRange>();
  for (const product of [...products].sort((a, b) => a.price - b.price)) {
    const key = `${product.currency} ${getKey(product)}`;
    ranges.set(key, { low: ranges.get(key)?.low ?? product, high: product });
  }
  return [...ranges.values()];
}

function describeSite({ low, high }: PriceRange): string {
  const describe = (one: Product) => `${formatPrice(one)} (${one.name})`;
  return low === high
    ? `On ${low.site}, the only price is ${describe(low)}.`
    : `On ${low.site}, prices go from ${describe(low)} to ${describe(high)}.`;
}

function describeLargestDifference(products: Product[]): string[] {
  const [widest] = findPriceRanges(products, ({ name }) => name.toLowerCase())
    .filter(({ low, high }) => low.currency && low.price < high.price)
    .sort((a, b) => b.high.price - b.low.price - (a.high.price - a.low.price));
  if (!widest) return [];
  const { low, high } = widest;
  return [
    `The largest difference is ${low.name}: ${formatPrice(low)} on ${
      low.site
    } and ${formatPrice(high)} on ${high.site}.`,
  ];
}
