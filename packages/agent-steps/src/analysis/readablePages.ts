import type { FactsFile, FactsPage, PageWithoutRow } from '../model/facts';
import type { PageFacts } from '../model/pageFacts';

export type ReadablePage = FactsPage & { facts: PageFacts };

/** The pages whose own content the run has seen. Their order gives them the numbers that an answer cites. */
export function listReadablePages({
  pages,
}: Pick<FactsFile, 'pages'>): ReadablePage[] {
  return pages.filter(
    (page): page is ReadablePage =>
      page.facts !== undefined &&
      page.facts.kind !== 'bot-check' &&
      page.facts.text.words > 0 &&
      (!page.facts.scriptOnly || page.rendered === true),
  );
}

/** The requested pages that the run hasn't seen. A dead link is among them, but it is no miss. */
export function listUnreadPages(facts: FactsFile): PageWithoutRow[] {
  const read = new Set(listReadablePages(facts).map(({ url }) => url));
  return (facts.pagesWithoutRow ?? []).filter(({ url }) => !read.has(url));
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
