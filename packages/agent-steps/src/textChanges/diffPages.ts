import type { PublishedPage, TextBaseline } from '../model/baseline';
import type { PageChange, TextChanges } from '../model/textChanges';
import { diffSections } from './diffSections';
import {
  type CrawledText,
  findComparable,
  findGoneUrls,
  limitPages,
  listWholePages,
} from './nextTextBaseline';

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
  const isNew = ({ site }: PublishedPage) =>
    baseline.inputsDigest === crawl.inputsDigest &&
    baseline.completeSites.includes(site);
  const watched = [
    ...run.pages.filter(({ content }) => content),
    ...earlier.filter(({ site }) => crawl.targetUrls.includes(site)),
  ];
  const compared: PageChange[] = [];
  const notCompared: TextChanges['notCompared'] = [];
  for (const url of new Set(watched.map(page => page.url))) {
    const after = read.find(page => page.url === url);
    const known = earlier.find(page => page.url === url);
    const before = after && findComparable(earlier, after);
    if (before) compared.push(toChange('changed', url, { before, after }));
    else if (known && gone.has(url))
      compared.push(toChange('removed', url, { before: known }));
    else if (after && !known && isNew(after))
      compared.push(toChange('added', url, { after }));
    else if (after) notCompared.push({ url, reason: explainMismatch(known) });
    else notCompared.push({ url, reason: explainUnread(url, run) });
  }
  const pages = compared.filter(({ sections }) => sections.length > 0);
  const unchanged = compared.length - pages.length;
  return { since: baseline.observedAt, unchanged, pages, notCompared };
}

function toChange(
  kind: PageChange['kind'],
  url: string,
  { before, after }: { before?: PublishedPage; after?: PublishedPage },
): PageChange {
  return {
    kind,
    url,
    since: before?.seenAt,
    hasPrices: Boolean(before?.hasPrices || after?.hasPrices),
    sections: diffSections(before?.markdown ?? '', after?.markdown ?? ''),
  };
}

function explainMismatch(known: PublishedPage | undefined): string {
  if (!known) return 'The baseline has no text of this page';
  return known.source === 'browser'
    ? 'It was read without the browser this time'
    : 'It was read without the browser last time';
}

function explainUnread(url: string, { crawl, pages }: CrawledText): string {
  if (pages.some(page => page.url === url && page.content))
    return 'Its text exceeds the size limit';
  return crawl.pages.some(page => page.url === url)
    ? 'It could not be read'
    : 'The crawl did not reach it';
}
