/**
 * Scores the extraction on a folder of saved pages, and compares its CPU time with that of building a tree with
 * htmlparser2. The folder's `expected.json` lists the pages with their right answers.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { extractPage } from '../../packages/agent-steps/src/extract/extractPage';
import { findPrices } from '../../packages/agent-steps/src/extract/prices';
import { shareOfWords } from '../../packages/agent-steps/src/extract/text';
import type {
  Offer,
  PageFacts,
} from '../../packages/agent-steps/src/model/pageFacts';

interface Expected {
  file: string;
  url?: string;
  /** Each of them counts as right. Empty if the page shows no price. */
  prices?: number[];
  currencies?: string[];
  name?: string;
  /** A sample of the offers of a category or pricing page. */
  offers?: Array<{ name: string; prices: number[] }>;
}

type Grade = 'right' | 'wrong' | 'missed';

const ROUNDS = 3;
/** The version that the extraction itself uses. */
const { parseDocument }: { parseDocument(html: string): unknown } =
  createRequire(join(__dirname, '../../packages/agent-steps/package.json'))(
    'htmlparser2',
  );

const folder = process.argv[2] ?? '.';
const readJson = (name: string) =>
  JSON.parse(readFileSync(join(folder, name), 'utf8'));

function readPage({ file }: Expected): Buffer {
  const stored = readFileSync(join(folder, file));
  return file.endsWith('.gz') ? gunzipSync(stored) : stored;
}

/** A page that can't be read has no offers, as in the step. */
function extract(
  { url = 'http://127.0.0.1/page' }: Expected,
  html: Buffer,
): { kind: string; offers: PageFacts['offers'] } {
  try {
    return extractPage({ html, contentType: 'text/html; charset=utf-8', url });
  } catch (error) {
    return { kind: `unreadable (${error})`, offers: [] };
  }
}

function gradePrice(
  { prices = [], currencies }: Expected,
  offer: Offer | undefined,
): Grade {
  if (offer?.price === undefined)
    return prices.length === 0 ? 'right' : 'missed';
  if (!prices.includes(offer.price)) return 'wrong';
  if (!currencies?.length) return 'right';
  if (!offer.currency) return 'missed';
  return currencies.includes(offer.currency) ? 'right' : 'wrong';
}

const isSameName = (a: string, b: string): boolean =>
  Math.max(shareOfWords(a, b), shareOfWords(b, a)) >= 0.7;

function gradeSample(
  sample: { name: string; prices: number[] },
  offers: Offer[],
): Grade {
  const exact = offers.filter(
    ({ name }) => name.toLowerCase() === sample.name.toLowerCase(),
  );
  const named =
    exact.length > 0
      ? exact
      : offers.filter(({ name }) => isSameName(name, sample.name));
  if (named.length === 0) return 'missed';
  return named.some(({ price = NaN }) => sample.prices.includes(price))
    ? 'right'
    : 'wrong';
}

function formatOffer({
  name,
  price,
  currency,
  currencySign,
  period,
  source,
}: Offer): string {
  return `${name.slice(0, 60)}: ${price} ${currency ?? currencySign ?? '?'}${
    period ? `/${period}` : ''
  } (${source})`;
}

function formatGrades(grades: Grade[]): string {
  return ['right', 'wrong', 'missed']
    .map(grade => `${grades.filter(entry => entry === grade).length} ${grade}`)
    .join(', ');
}

function measureCpuMs(work: () => void): number {
  const started = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(started);
  return (user + system) / 1000;
}

function scorePriceStrings(): void {
  const strings: Array<{
    text: string;
    amount: number | null;
    hasCurrency: boolean;
  }> = readJson('price-strings.json').strings;
  const grades = strings
    .filter(({ amount, hasCurrency }) => hasCurrency && amount !== null)
    .map(({ text, amount }): Grade => {
      const [found] = findPrices(text.replace(/\s+/g, ' '));
      if (!found) return 'missed';
      return found.amount === amount ? 'right' : 'wrong';
    });
  console.log(`Price strings with a currency: ${formatGrades(grades)}`);
}

function main(): void {
  const pages = (readJson('expected.json').pages as Expected[]).map(want => ({
    want,
    html: readPage(want),
  }));
  const grades: Grade[] = [];
  const samples: Grade[] = [];
  const names: Grade[] = [];
  let doubts = 0;
  let silent = 0;
  for (const { want, html } of pages) {
    const { kind, offers } = extract(want, html);
    const [offer] = offers;
    if (want.offers) {
      const sampled = want.offers.map(sample => gradeSample(sample, offers));
      samples.push(...sampled);
      console.log(
        `${want.file}: ${kind}, ${
          offers.length
        } offers, of the sample ${formatGrades(sampled)}`,
      );
      offers
        .slice(0, 8)
        .forEach(entry => console.log(`    ${formatOffer(entry)}`));
    }
    if (!want.prices) continue;
    const grade = gradePrice(want, offer);
    grades.push(grade);
    if (offer?.doubt) doubts += 1;
    else if (grade === 'wrong') silent += 1;
    if (offer && want.name)
      names.push(isSameName(offer.name, want.name) ? 'right' : 'wrong');
    if (grade !== 'right' || offer?.doubt) {
      const expected = `${want.prices.join(' or ') || 'no price'} ${
        want.currencies ?? ''
      }`.trim();
      const found = offer ? formatOffer(offer) : 'no offer';
      console.log(
        `${grade}${offer?.doubt ? ' with a doubt' : ''}: ${
          want.file
        }: expected ${expected}, found ${kind}, ${found}`,
      );
    }
  }
  if (samples.length > 0)
    console.log(
      `Offers of category and pricing pages: ${formatGrades(samples)}`,
    );
  if (names.length > 0) console.log(`Names: ${formatGrades(names)}`);
  if (existsSync(join(folder, 'price-strings.json'))) scorePriceStrings();

  const timed = pages.filter(({ want }) => want.prices);
  if (timed.length === 0)
    throw new Error('No page in expected.json has `prices`.');
  let ownMs = 0;
  let referenceMs = 0;
  // The scoring has warmed up the extraction, so the reference gets a warm-up too.
  timed.forEach(({ html }) => parseDocument(html.toString()));
  for (let round = 0; round < ROUNDS; round++) {
    referenceMs += measureCpuMs(() =>
      timed.forEach(({ html }) => parseDocument(html.toString())),
    );
    ownMs += measureCpuMs(() =>
      timed.forEach(({ want, html }) => extract(want, html)),
    );
  }
  const withoutPrice = timed.filter(
    ({ want }) => want.prices?.length === 0,
  ).length;
  console.log(
    `Pages that show no price: ${withoutPrice}. They count as right without an offer, and as wrong with one.`,
  );
  console.log(
    'A right amount counts as missed if its labelled currency stays unresolved, and as wrong with another currency.',
  );
  console.log(`${silent} wrong without a doubt, ${doubts} doubtful`);
  const perPage = (ownMs / ROUNDS / timed.length).toFixed(0);
  console.log(
    `${formatGrades(grades)}, ${perPage} ms per page, ${(
      ownMs / referenceMs
    ).toFixed(1)} x htmlparser2`,
  );
}

try {
  main();
} catch (error) {
  console.error(
    `Can't score ${folder}: ${error instanceof Error ? error.message : error}`,
  );
  process.exitCode = 1;
}
