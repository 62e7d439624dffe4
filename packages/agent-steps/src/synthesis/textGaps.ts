import { listReadablePages } from '../analysis/readablePages';
import { count } from '../count';
import type { FactsFile } from '../model/facts';
import {
  escapeMarkdown,
  escapePageText,
  limitedTable,
  link,
  pageName,
} from './markdown';
import type { PageText, TextSelection } from './textBudget';

const MAX_FRAME_ROWS = 20;

// The gate, the model and the report are told in the same words which text is missing.

const isCut = ({ text, fullText, page }: PageText): boolean =>
  text !== undefined && (text !== fullText || page.content?.isCut === true);

/** Undefined if the model gets all that a visitor sees on the page. */
export function describePageGaps({
  page: { content },
  text,
  fullText,
}: PageText): string | undefined {
  if (text === undefined) return 'Left out.';
  const [sent, total] = [text, fullText].map(({ length }) =>
    length.toLocaleString('en-US'),
  );
  const gaps = [
    text !== fullText && `Cut after ${sent} of ${total} characters.`,
    content?.isCut && 'The page is too long to be read to its end.',
    content?.source === 'html' &&
      'Read without a browser, so it may include hidden text, and lack text that scripts add.',
  ];
  return gaps.filter(Boolean).join(' ') || undefined;
}

/** One sentence without words of the pages. Undefined if nothing is cut. */
export function describeCuts({ pages }: TextSelection): string | undefined {
  const cut = pages.filter(isCut).length;
  const omitted = pages.filter(({ text }) => text === undefined).length;
  const parts = [
    cut > 0 && `the end of ${count(cut, 'page')}`,
    omitted > 0 && count(omitted, 'whole page'),
  ].filter(Boolean);
  return parts.length > 0
    ? `The text for the model lacks ${parts.join(' and ')}.`
    : undefined;
}

function listFrames(facts: FactsFile): Array<{ url: string; name: string }> {
  return listReadablePages(facts).flatMap(({ finalUrl, content }) =>
    (content?.frames ?? []).map(name => ({ url: finalUrl, name })),
  );
}

/** One sentence without words of the pages. Undefined if they have no frames. */
export function describeUnreadFrames(facts: FactsFile): string | undefined {
  const { length } = listFrames(facts);
  return length > 0
    ? `The content of ${count(length, 'frame')} was not read.`
    : undefined;
}

export function renderUnreadFrames(facts: FactsFile): string[] {
  const rows = listFrames(facts).map(({ url, name }) => [
    link(pageName(url), url),
    escapePageText(name),
  ]);
  if (rows.length === 0) return [];
  return [
    '## Frames that were not read',
    'To read and watch a frame, add its address to the target URLs.',
    ...limitedTable(['Page', 'Frame'], rows, MAX_FRAME_ROWS),
  ];
}

export function renderTextGaps(
  { pages }: TextSelection,
  isSizeRefused: boolean = false,
): string[] {
  const items = pages.flatMap(each => {
    const gaps = describePageGaps(each);
    const name = escapeMarkdown(pageName(each.page.finalUrl));
    return gaps ? `- Page ${each.number}, ${name}: ${gaps}` : [];
  });
  if (items.length === 0) return [];
  const advice = isSizeRefused
    ? 'The model refused a longer request, so it got less text than the gate announced, and may have got fewer listings. Use a model with a larger context, or analyze fewer pages.'
    : 'To send more, raise **Max text characters**, or analyze fewer pages.';
  return [
    '## Gaps in the text for the model',
    ...(pages.some(({ text, fullText }) => text !== fullText) ? [advice] : []),
    // A table with hundreds of links would make the UI show the whole report as plain text.
    items.join('\n'),
  ];
}
