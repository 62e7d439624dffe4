import { describeChanges, labelChange } from '../analysis/describeFindings';
import {
  describeUnknownTerms,
  formatPercent,
  formatTime,
} from '../analysis/format';
import { isSiteReport } from '../analysis/readablePages';
import { shopName, shopUrl } from '../analysis/shops';
import { withoutPlans } from '../analysis/siteAnalysis';
import { percentChange } from '../baseline/diffBaseline';
import { count } from '../count';
import type {
  Change,
  FactsFile,
  Listing,
  PageWithoutRow,
} from '../model/facts';
import { renderTextChanges } from '../textChanges/renderTextChanges';
import { escapeMarkdown, limitedTable, link, pageName } from './markdown';
import { renderPageList } from './renderSite';
import { renderDoubts, renderPrice, renderTable } from './renderTable';
import { selectText } from './textBudget';
import { renderTextGaps, renderUnreadFrames } from './textGaps';

// The sections that the gate's evidence and the report have in common.

export function renderEvidence(facts: FactsFile): string {
  const first = [
    ...renderChanges(facts),
    ...renderDoubts(facts),
    ...renderTextChanges(facts.textChanges),
  ];
  const shown = withoutPlans(facts);
  const rest = isSiteReport(shown)
    ? renderPageList(facts)
    : [
        // The gate shows the title of the file above the first section.
        ...(first.length > 0 ? ['## Products and prices'] : []),
        ...renderPrices(shown),
        ...renderPagesWithoutRow(facts.pagesWithoutRow),
      ];
  const gaps = [
    ...renderUnreadFrames(facts),
    ...renderTextGaps(selectText(facts)),
  ];
  return `${[...first, ...rest, ...gaps].join('\n\n')}\n`;
}

export function renderChanges({ changes }: FactsFile): string[] {
  if (!changes) return [];
  const rows = [
    ...changes.entries.map(change =>
      renderChange(
        describeChange(change),
        change.kind === 'new' ? undefined : change.before,
        change.kind === 'gone' ? undefined : change.after,
      ),
    ),
    ...changes.unchecked.map(before => renderChange('not checked', before)),
  ];
  return [
    '## What changed',
    describeChanges(changes),
    ...(rows.length > 0
      ? limitedTable(['Product', 'Change', 'Now', 'Before', 'Shop'], rows)
      : []),
  ];
}

export function describeChange(change: Change): string {
  const percent = percentChange(change);
  const size = percent === undefined ? '' : `${formatPercent(percent)} `;
  const unknown =
    'before' in change &&
    'after' in change &&
    describeUnknownTerms(change.before, change.after);
  const note = unknown ? ` (${unknown})` : '';
  return {
    cheaper: `${size}cheaper${note}`,
    dearer: `${size}more expensive${note}`,
    'other-terms': 'different terms, not compared',
    'other-currency': 'other currency, not compared',
    gone: labelChange(change),
    back: 'back',
    new: 'new',
  }[change.kind];
}

function renderChange(
  change: string,
  before?: Listing,
  after?: Listing,
): string[] {
  const listing = after ?? before;
  return [
    escapeMarkdown(listing?.name ?? ''),
    change,
    after ? renderPrice(after) : '–',
    before ? `${renderPrice(before)} on ${before.seenAt?.slice(0, 10)}` : '–',
    listing ? escapeMarkdown(shopName(shopUrl(listing))) : '',
  ];
}

export function renderPrices(facts: FactsFile): string[] {
  const { observedAt, warnings, modelReading } = facts;
  const notes = [
    ...warnings,
    ...(modelReading?.problems ?? []),
    ...(modelReading?.discarded
      ? [
          `Discarded ${count(
            modelReading.discarded,
            'suggestion',
          )} of the model that the pages don't support.`,
        ]
      : []),
  ];
  return [
    ...renderTable(facts),
    ...notes.map(escapeMarkdown),
    `${
      observedAt ? `Prices as of ${formatTime(observedAt)}. ` : ''
    }The data is ${Math.round(
      Number(facts.confidence.value) * 100,
    )} % complete.`,
  ];
}

export function renderPagesWithoutRow(
  pages: readonly PageWithoutRow[],
): string[] {
  if (pages.length === 0) return [];
  const rows = [...pages]
    .sort((a, b) => Number(b.isMiss ?? false) - Number(a.isMiss ?? false))
    .map(({ url, reason, isMiss }) => [
      link(pageName(url), url),
      `${isMiss ? '**Price unknown.** ' : ''}${escapeMarkdown(reason)}`,
    ]);
  return [
    '## Pages where no price was read',
    // A crawl has at most 500 pages, and people must see all that are missing.
    ...limitedTable(['Page', 'Why'], rows, rows.length),
  ];
}
