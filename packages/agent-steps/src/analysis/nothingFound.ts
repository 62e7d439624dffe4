import type { FactsFile, NothingFound } from '../model/facts';
import { pageName } from '../synthesis/markdown';
import { shorten } from '../shorten';

/** The portal keeps no longer text. */
const MAX_TEXT = 1000;

/** Explains why no page gave anything to propose. */
export function explainNothingFound(
  { pagesWithoutRow, warnings }: FactsFile,
  maxCaptures: number | undefined,
): NothingFound {
  return {
    pages: pagesWithoutRow,
    limits: [
      ...warnings.map(warning => warning.replace(/\.$/, '')),
      ...(maxCaptures === 0
        ? ['No screenshots were wanted, because max_captures is 0']
        : []),
    ],
  };
}

/** Names each reason once, with as many of its pages as there is room for. */
export function describeNothingFound({ pages, limits }: NothingFound): string {
  const reasons = [...Map.groupBy(pages, ({ reason }) => reason)];
  const say = (most: number) =>
    [
      ...reasons.map(
        ([reason, group]) => `${reason}: ${describePages(group, most)}`,
      ),
      ...limits,
    ]
      .map(sentence => `${sentence}.`)
      .join('\n');
  const texts = [pages.length, 10, 5, 2, 1].map(say);
  const text = texts.find(({ length }) => length <= MAX_TEXT) ?? say(1);
  return shorten(text, MAX_TEXT);
}

function describePages(pages: NothingFound['pages'], most: number): string {
  return [...Map.groupBy(pages, ({ site }) => site)]
    .map(([site, group]) => {
      const count = group.length === 1 ? '1 page' : `${group.length} pages`;
      const names = group.slice(0, most).map(({ url }) => nameIn(site, url));
      const rest = group.length > most ? ', …' : '';
      return `${count} of ${pageName(site)} (${names.join(', ')}${rest})`;
    })
    .join(', ');
}

function nameIn(site: string, url: string): string {
  const folder = new URL('.', site).href;
  if (url === site) {
    return 'start page';
  }
  return url.startsWith(folder) ? url.slice(folder.length) : pageName(url);
}
