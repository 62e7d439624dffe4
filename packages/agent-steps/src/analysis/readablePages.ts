import type { FactsFile, FactsPage, PageWithoutRow } from '../model/facts';
import type { PageFacts } from '../model/pageFacts';
import { toPageKey } from '../scrape/links';

export type ReadablePage = FactsPage & { facts: PageFacts };

const MIN_LETTERS = 25;
const MAX_PLACEHOLDER_LETTERS = 150;
const PLACEHOLDER =
  /\bloading\b[^.\n]{0,40}(…|\.{3})|^\W*loading\W*$|please wait|(enable|requires?|without) javascript/im;

/** True for a page that shows only a few words, or asks the visitor to wait. */
export function isNearlyEmpty(markdown: string): boolean {
  const text = markdown.slice(0, 5000);
  const letters = countLetters(text);
  return (
    letters < MIN_LETTERS ||
    (letters < MAX_PLACEHOLDER_LETTERS && PLACEHOLDER.test(text))
  );
}

/** True if a page lost most of its text, and only a notice's worth is left. Error pages with status 200 do that, in any language. */
export function hasCollapsed(before: string, after: string): boolean {
  const letters = countLetters(after);
  return (
    letters < MAX_PLACEHOLDER_LETTERS && letters * 2 < countLetters(before)
  );
}

function countLetters(text: string): number {
  // A Chinese character says about as much as three letters.
  return text.replace(/\p{sc=Han}/gu, '$&$&$&').replace(/[^\p{L}\p{N}]/gu, '')
    .length;
}

/** The same for a page that the crawl reached at several addresses: by a redirect, or as `/` and `/index.html`. */
export function identifyPage({ finalUrl, content }: FactsPage): string {
  // Similar addresses may still be different pages.
  return `${toPageKey(finalUrl)} ${content?.markdown.length}`;
}

/** The pages whose own content the run has seen, each once. Their order gives them the numbers that an answer cites. */
export function listReadablePages({
  pages,
}: Pick<FactsFile, 'pages'>): ReadablePage[] {
  return [
    ...Map.groupBy(pages.filter(isReadable), identifyPage).values(),
  ].flatMap(same => same.slice(0, 1));
}

function isReadable(page: FactsPage): page is ReadablePage {
  return (
    page.facts !== undefined &&
    page.facts.kind !== 'bot-check' &&
    page.unreadReason === undefined &&
    (page.content !== undefined ||
      (page.facts.text.words > 0 &&
        (!page.facts.scriptOnly || page.rendered === true)))
  );
}

/** The requested pages that the run hasn't seen. A dead link is among them, but it is no miss. */
export function listUnreadPages(facts: FactsFile): PageWithoutRow[] {
  const read = new Set(facts.pages.filter(isReadable).map(({ url }) => url));
  return facts.pagesWithoutRow.filter(({ url }) => !read.has(url));
}

/** A site without prices is as complete as the share of its pages that were read. */
export function measureShareRead(facts: FactsFile): FactsFile['confidence'] {
  const read = listReadablePages(facts).length;
  const fetched = new Set(facts.pages.map(({ url }) => url));
  const missed = listUnreadPages(facts).filter(
    ({ url, isMiss }) => isMiss || fetched.has(url),
  );
  const value = read / (read + missed.length);
  return {
    value: (Math.floor(value * 100 + 1e-9) / 100).toFixed(2),
    terms: [{ name: 'pages read', weight: 1, value }],
    penalties: [],
  };
}

/** True if the report is about the pages, and has no prices. */
export function isSiteReport(facts: FactsFile): boolean {
  return facts.analyzesSite === true && facts.listings.length === 0;
}
