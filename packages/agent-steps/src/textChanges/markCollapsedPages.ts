import { hasCollapsed } from '../analysis/readablePages';
import type { TextBaseline } from '../model/baseline';
import type { FactsPage } from '../model/facts';
import { shorten } from '../shorten';
import { findComparable } from './nextTextBaseline';
import { splitSections } from './splitSections';

const MAX_NOTICE_LENGTH = 200;

/** Marks a page as unread if only a short notice is left of its published text. The reason quotes it, because it may be news. */
export function markCollapsedPages(
  baseline: TextBaseline | undefined,
  pages: readonly FactsPage[],
): FactsPage[] {
  return pages.map(page => {
    const { content, ...rest } = page;
    if (!baseline || !content || page.facts?.offers.length) return page;
    const before = findComparable(baseline.pages, {
      ...content,
      url: page.url,
    });
    if (!before || !hasCollapsed(before.markdown, content.markdown))
      return page;
    const notice = splitSections(content.markdown)
      .map(({ text }) => text)
      .join(' ');
    return {
      ...rest,
      unreadReason: `The page lost most of its text, and shows only "${shorten(
        notice,
        MAX_NOTICE_LENGTH,
      )}"`,
    };
  });
}
