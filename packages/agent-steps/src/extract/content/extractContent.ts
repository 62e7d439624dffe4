import type { PageContent } from '../../model/facts';
import { decodeHtml } from '../../scrape/html';
import { MAX_HTML_BYTES } from '../extractPage';
import { simplifyPage } from './simplify';
import { toMarkdown } from './toMarkdown';
import { parseTree } from './tree';

export interface ContentInput {
  /** The browser's snapshot, or the page as it was fetched. */
  html: Uint8Array;
  contentType: string;
  source: PageContent['source'];
  maxLength: number;
}

/** Converts a page to Markdown, in reading order. */
export function extractContent({
  html,
  contentType,
  source,
  maxLength,
}: ContentInput): PageContent {
  const tree = parseTree(
    decodeHtml(html.subarray(0, MAX_HTML_BYTES), contentType),
  );
  const { markdown, isCut } = toMarkdown(simplifyPage(tree.root), maxLength);
  return {
    markdown,
    source,
    isCut: isCut || tree.isCut || html.length > MAX_HTML_BYTES || undefined,
  };
}
