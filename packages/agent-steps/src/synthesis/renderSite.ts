import {
  listReadablePages,
  listUnreadPages,
  type ReadablePage,
} from '../analysis/readablePages';
import { count } from '../count';
import type { FactsFile } from '../model/facts';
import { escapeMarkdown, limitedTable, link, pageName } from './markdown';

const MAX_HEADINGS = 15;

const linkPage = ({ finalUrl, facts }: ReadablePage) =>
  link(facts.title || pageName(finalUrl), finalUrl);

/** What approvers see of a site without prices. */
export function renderPageList(facts: FactsFile): string[] {
  const rows = listReadablePages(facts).map(page => [
    linkPage(page),
    escapeMarkdown(pageName(page.finalUrl)),
    count(page.facts.text.words, 'word'),
  ]);
  return [
    ...renderUnreadPages(facts),
    '## Pages that were read',
    ...limitedTable(['Page', 'Address', 'Length'], rows),
  ];
}

/** A section for each page. `renderScreenshot` returns nothing for a page without one. */
export function renderPageOutlines(
  facts: FactsFile,
  renderScreenshot: (page: ReadablePage) => string[],
): string[] {
  return listReadablePages(facts).flatMap((page, index) => {
    const list = [...new Set(listHeadings(page).filter(Boolean))]
      .slice(0, MAX_HEADINGS)
      .map(text => `- ${escapeMarkdown(text)}`)
      .join('\n');
    return [
      `### ${index + 1}. ${linkPage(page)}`,
      escapeMarkdown(page.facts.description),
      list,
      ...renderScreenshot(page),
    ].filter(Boolean);
  });
}

/** The page's text has no headings of menus and dialogs. */
function listHeadings({ content }: ReadablePage): string[] {
  const markdown = content?.markdown ?? '';
  return [...markdown.matchAll(/^#{1,6} (.{1,200})/gm)].map(([, text = '']) =>
    text.replaceAll('**', ''),
  );
}

export function renderUnreadPages(facts: FactsFile): string[] {
  const rows = listUnreadPages(facts).map(({ url, reason }) => [
    link(pageName(url), url),
    escapeMarkdown(reason),
  ]);
  const warnings = facts.warnings.map(escapeMarkdown);
  if (rows.length + warnings.length === 0) return [];
  return [
    '## Pages that were not read',
    ...(rows.length > 0
      ? limitedTable(['Page', 'Why'], rows, rows.length)
      : []),
    ...warnings,
  ];
}
