import type { Notification } from '../baseline/notification';
import { count } from '../count';
import type { FactsFile } from '../model/facts';
import type { PageChange, Passage } from '../model/textChanges';
import { shorten } from '../shorten';
import { pageName } from '../synthesis/markdown';
import { countTextChanges } from './describeTextChanges';

/** The portal sends at most 2,000 characters. */
const MAX_LINES = 4;
const MAX_QUOTATION = 160;

/** A new price changes its page's text too, but only the threshold decides whether the owner hears of it. */
export function listNotablePages({
  textChanges,
  changes,
}: Pick<FactsFile, 'textChanges' | 'changes'>): PageChange[] {
  return (textChanges?.pages ?? []).filter(
    ({ hasPrices }) => !hasPrices || !changes?.entries.length,
  );
}

/** A run sends one notification, so the one about prices only gets another line. */
export function buildTextNotification(
  pages: readonly PageChange[],
  aboutPrices?: Notification,
): Notification {
  const title = `Text changes: ${countTextChanges(pages)}`;
  if (aboutPrices)
    return { ...aboutPrices, text: `${aboutPrices.text}\n${title}.` };
  const edits = pages.flatMap(({ url, sections }) =>
    sections.flatMap(({ heading, passages }) =>
      (passages.length > 0
        ? passages.map(describePassage)
        : [`moved ${quote(heading)}`]
      ).map(edit => `${pageName(url)}: ${edit}`),
    ),
  );
  const rest = edits.length - MAX_LINES;
  const more =
    rest > 0 ? [`The report has ${count(rest, 'more change')}.`] : [];
  return { title, text: [...edits.slice(0, MAX_LINES), ...more].join('\n') };
}

function describePassage({ removed, added }: Passage): string {
  if (removed && added) return `now ${quote(added)}, was ${quote(removed)}`;
  return added ? `added ${quote(added)}` : `removed ${quote(removed)}`;
}

function quote(text: string): string {
  return `“${shorten(text.trim(), MAX_QUOTATION)}”`;
}
