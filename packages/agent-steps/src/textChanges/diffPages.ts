import { identifyPage } from '../analysis/readablePages';
import type { PublishedPage, TextBaseline } from '../model/baseline';
import type { FactsPage } from '../model/facts';
import type { PageChange, TextChanges } from '../model/textChanges';
import { toPageKey } from '../scrape/links';
import { diffLinks } from './diffLinks';
import { diffSections } from './diffSections';
import { diffText, removeMarks } from './diffText';
import {
  type CrawledText,
  findComparable,
  findGoneUrls,
  limitPages,
  listWholePages,
} from './nextTextBaseline';

type NotCompared = TextChanges['notCompared'][number];

/** Compares the text of a run with the published text. Pages of target URLs that the run no longer has are ignored. */
export function diffPages(
  baseline: TextBaseline | undefined,
  run: CrawledText,
): TextChanges {
  if (!baseline) return { unchanged: 0, pages: [], notCompared: [] };
  const { crawl } = run;
  const earlier = limitPages(baseline.pages);
  const read = limitPages(listWholePages(run.pages));
  const gone = findGoneUrls(crawl);
  const links = new Map(
    diffLinks(earlier, read).map(link => [toPageKey(link.url), link]),
  );
  const findEarlier = (url: string) =>
    earlier.find(page => toPageKey(page.url) === toPageKey(url));

  const compareRead = (page: FactsPage): PageChange | NotCompared => {
    const { url } = page;
    const after = read.find(one => one.url === url);
    if (!after) return { url, reason: 'Its text exceeds the size limit' };
    const before = findComparable(earlier, after);
    if (before)
      return {
        ...toChange('changed', url, { before, after }),
        ...diffText(before, page),
      };
    const known = findEarlier(url);
    if (known) return { url, reason: explainMismatch(known) };
    const wasComplete =
      baseline.inputsDigest === crawl.inputsDigest &&
      baseline.completeSites.includes(after.site);
    if (wasComplete || baseline.missingUrls?.includes(url))
      return toChange('added', url, { after });
    const { linkedFrom } = links.get(toPageKey(url)) ?? {};
    return linkedFrom
      ? { ...toChange('added', url, { after }), linkedFrom }
      : { url, reason: 'The baseline has no text of this page' };
  };
  const compareUnread = (before: PublishedPage): PageChange | NotCompared => {
    const { url } = before;
    if (gone.has(url)) return toChange('removed', url, { before });
    return crawl.pages.some(page => page.url === url)
      ? { url, reason: 'It could not be read' }
      : { url, reason: 'The crawl did not reach it' };
  };

  const withText = run.pages.filter(({ content }) => content);
  const seen = new Set(withText.map(({ url }) => toPageKey(url)));
  const unread = earlier.filter(
    page =>
      page === findEarlier(page.url) &&
      crawl.targetUrls.includes(page.site) &&
      !seen.has(toPageKey(page.url)) &&
      !links.has(toPageKey(page.url)),
  );
  const results = [
    // Of several addresses of one page, the one that the baseline knows stands for all.
    ...[...Map.groupBy(withText, identifyPage).values()]
      .flatMap(
        same => same.find(({ url }) => findEarlier(url)) ?? same[0] ?? [],
      )
      .map(compareRead),
    ...unread.map(compareUnread),
  ];
  const compared = results.flatMap(one => ('kind' in one ? one : []));
  const isNoise = (page: PageChange) => page.withoutNoise?.length === 0;
  // Only the first pages are shown in detail, and a new year in the footer changes all of them.
  const pages = compared
    .filter(({ sections }) => sections.length > 0)
    .sort((a, b) => Number(isNoise(a)) - Number(isNoise(b)));
  return {
    since: baseline.observedAt,
    unchanged: compared.length - pages.length,
    pages,
    links: [...links.values()].filter(
      ({ url }) => !read.some(page => page.url === url) && !gone.has(url),
    ),
    notCompared: results.flatMap(one => ('kind' in one ? [] : one)),
  };
}

function toChange(
  kind: PageChange['kind'],
  url: string,
  { before, after }: { before?: PublishedPage; after?: PublishedPage },
): PageChange {
  const [removed = '', added = ''] = [before, after].map(
    page => page && removeMarks(page.markdown),
  );
  return {
    kind,
    url,
    since: before?.seenAt,
    hasPrices: Boolean(before?.hasPrices || after?.hasPrices),
    sections: kind === 'changed' ? [] : diffSections(removed, added),
  };
}

function explainMismatch({ source }: PublishedPage): string {
  return source === 'browser'
    ? 'It was read without the browser this time'
    : 'It was read without the browser last time';
}
