import { describeFindings } from '../analysis/describeFindings';
import {
  describeUnknownTerms,
  formatPrice,
  formatTime,
} from '../analysis/format';
import { isSiteReport } from '../analysis/readablePages';
import { shopName, shopUrl } from '../analysis/shops';
import { withoutPlans } from '../analysis/siteAnalysis';
import { count } from '../count';
import type { CapturesFile } from '../model/captures';
import type { NothingFound } from '../model/facts';
import type { ModelUsage } from '../ports';
import { renderTextChanges } from '../textChanges/renderTextChanges';
import { escapeMarkdown, link, pageName, quote, table } from './markdown';
import type { Quotation } from './QuotationChecker';
import {
  renderChanges,
  renderPagesWithoutRow,
  renderPrices,
} from './renderFindings';
import { CHART_FILE, CSV_FILE, type ReportInput } from './ReportInput';
import { renderPageOutlines, renderUnreadPages } from './renderSite';
import { renderDoubts } from './renderTable';
import { findReasonNotToAsk } from './summary';
import {
  describeCuts,
  describeUnreadFrames,
  renderTextGaps,
  renderUnreadFrames,
} from './textGaps';
import { describeAdjustedBudget } from './textBudget';

const ADD_A_MODEL =
  'To add a model, open the environment in the catalog and select **Change this environment**, or start a local portal with `npm start -- --model NAME`.';

/** The report for people. Whatever comes from a model is marked as such. */
export function renderReport(input: ReportInput): string {
  const { observedAt } = input.facts;
  return `${[
    `# ${escapeMarkdown(titleOf(input))}`,
    // The overview of a run shows the first paragraph, so only quotations stand before the answer.
    quote(
      observedAt
        ? `${input.objective}\n\nAs of ${formatTime(observedAt)}`
        : input.objective,
    ),
    ...(input.feedback
      ? [quote(`A reviewer asked for this revision: ${input.feedback}`)]
      : []),
    ...(input.facts.nothingFound
      ? renderNothingFound(input, input.facts.nothingFound)
      : renderResults(input)),
    '## Provenance',
    renderProvenance(input),
  ].join('\n\n')}\n`;
}

/** The first line of the report, and its name in lists of files. */
export function titleOf({ facts }: Pick<ReportInput, 'facts'>): string {
  if (facts.nothingFound) return 'Nothing found';
  return facts.analyzesSite ? 'Site analysis' : 'Price analysis';
}

function renderResults(input: ReportInput): string[] {
  const { hasAttachments } = input;
  const facts = withoutPlans(input.facts);
  if (isSiteReport(facts)) return renderSite(input);
  return [
    ...renderLead(input),
    '## Products and prices',
    ...renderPrices(facts),
    ...(hasAttachments ? [`[The table as CSV](attachments/${CSV_FILE})`] : []),
    ...renderHistory(input),
    ...renderPagesWithoutRow(facts.pagesWithoutRow),
    '## Screenshots',
    ...renderScreenshots(input),
    '## Approved actions',
    renderActions(input),
  ];
}

/** The first paragraph must be the answer. In a price watch, or without a model, the changes are the answer. */
function renderLead(input: ReportInput): string[] {
  const { facts, selection } = input;
  const summary = ['## Summary', ...renderSummary(input)];
  const changes = [
    ...renderChanges(facts),
    ...renderTextChanges(facts.textChanges, input.captures),
  ];
  const hasAnalysis = facts.analyzesSite && input.summary.kind === 'model';
  return [
    ...(hasAnalysis || !(facts.changes || facts.textChanges?.since)
      ? [...summary, ...changes, ...renderDoubts(facts)]
      : [...changes, ...renderDoubts(facts), ...summary]),
    ...renderUnreadFrames(facts),
    ...describeAdjustedBudget(facts),
    ...(selection ? renderTextGaps(selection, input.isSizeRefused) : []),
  ];
}

function renderSite(input: ReportInput): string[] {
  const { facts, captures } = input;
  return [
    ...renderLead(input),
    '## Pages',
    ...renderPageOutlines(facts, page =>
      captures.captures
        .filter(({ url }) => url === page.url || url === page.finalUrl)
        .map(renderScreenshot),
    ),
    ...renderUnreadPages(facts),
    '## Approved actions',
    renderActions(input),
  ];
}

function renderNothingFound(
  input: ReportInput,
  { pages, limits }: NothingFound,
): string[] {
  return [
    ...renderPagesWithoutRow(pages),
    ...[...limits, ...(input.facts.modelReading?.problems ?? [])].map(
      sentence => escapeMarkdown(sentence.replace(/\.?$/, '.')),
    ),
    '## Screenshots',
    ...renderScreenshots(input),
  ];
}

function renderSummary(input: ReportInput): string[] {
  const { summary, facts } = input;
  const findings = describeFindings(facts);
  if (summary.kind === 'none') {
    const lacksModel =
      isSiteReport(withoutPlans(facts)) &&
      !findReasonNotToAsk(input) &&
      !summary.reason.includes('budget');
    return [
      `${findings} **Without a summary:** ${escapeMarkdown(
        summary.reason.replace(/\.$/, ''),
      )}. The report comes from the data alone.${
        lacksModel ? ` ${ADD_A_MODEL}` : ''
      }`,
    ];
  }
  const { markdown, cut, quotations, citesFacts } = summary;
  // The overview of a run shows only this paragraph and the answer, so the cautions must stand here.
  const introduction = [
    !facts.analyzesSite && findings,
    describeUnreadFrames(facts),
    'A model wrote the following answer.',
    describeChecks(quotations),
    !citesFacts &&
      !facts.analyzesSite &&
      '**It names no product, shop or price of this run.**',
    cut && 'Its end is missing.',
    input.selection && describeCuts(input.selection),
  ].filter(Boolean);
  return [
    introduction.join(' ').replace(/\.(\*\*)?$/, '$1:'),
    markdown,
    ...(facts.analyzesSite ? [findings] : []),
  ];
}

function describeChecks(quotations: readonly Quotation[]): string {
  const missing = quotations.filter(({ url }) => !url).length;
  const checked =
    missing < quotations.length
      ? 'Linked quotations were found on their pages, and nothing else was checked.'
      : 'None of it is verified.';
  return missing > 0
    ? `${checked} **${count(missing, 'quotation')} could not be found.**`
    : checked;
}

function renderHistory({ history, hasAttachments }: ReportInput): string[] {
  if (!history || !hasAttachments) return [];
  const rows = history.lines.map(({ first, last }, index) => [
    String(index + 1),
    [link(last.name, last.url), describeUnknownTerms(first, last)]
      .filter(Boolean)
      .join(', '),
    escapeMarkdown(shopName(shopUrl(last))),
    ...[first, last].map(
      listing =>
        `${escapeMarkdown(formatPrice(listing))} on ${listing.seenAt?.slice(
          0,
          10,
        )}`,
    ),
  ]);
  return [
    '## Price history',
    `![Chart of price changes over ${count(
      history.runs,
      'published run',
    )}](attachments/${CHART_FILE})`,
    table(['Line', 'Product', 'Shop', 'First price', 'Last price'], rows),
    ...(history.omitted > 0
      ? [
          `The chart leaves out ${count(
            history.omitted,
            'listing',
          )} that moved less or not at all.`,
        ]
      : []),
  ];
}

function renderScreenshots({ captures }: ReportInput): string[] {
  if (captures.captures.length === 0) {
    return ['None were taken.'];
  }
  return captures.captures.map(renderScreenshot);
}

function renderScreenshot({
  url,
  viewport,
  fullPage,
  message,
}: CapturesFile['captures'][number]): string {
  const picture = viewport ?? fullPage;
  if (!picture) {
    return `- ${link(pageName(url), url)}: not captured. ${escapeMarkdown(
      message ?? 'No reason is known',
    )}`;
  }
  const more =
    viewport && fullPage
      ? ` [whole page](../screenshot/screenshots/${fullPage.file})${
          fullPage.cut ? ' (its upper part)' : ''
        }`
      : '';
  return `**${link(
    pageName(url),
    url,
  )}**${more}\n\n![Screenshot of ${escapeMarkdown(
    url,
  )}](../screenshot/screenshots/${picture.file})`;
}

function renderActions({ approval, result }: ReportInput): string {
  const { actions = [] } = approval ?? {};
  if (actions.length === 0) {
    return 'None were approved.';
  }
  return table(
    ['Action', 'Result'],
    actions.map(({ id, title }) => [
      escapeMarkdown(title),
      escapeMarkdown(result.done.find(one => one.id === id)?.message ?? ''),
    ]),
  );
}

function renderProvenance(input: ReportInput): string {
  const { approval, facts, workflowUid, digests } = input;
  const { modelReading, confidence } = facts;
  return [
    approval
      ? `Approved by ${approval.by.join(', ')}`
      : 'Nobody approved anything',
    ...(approval?.comment ? [`Comment: ${approval.comment}`] : []),
    ...(modelReading
      ? [
          `Model before the gate: ${describeUsage(
            modelReading.usage,
            input.model,
          )}, read ${count(modelReading.pagesRead, 'page')}`,
        ]
      : []),
    describeSummaryModel(input),
    `Data completeness ${confidence.value}: ${[
      ...confidence.terms.map(
        ({ name, value, weight }) => `${name} ${value.toFixed(2)} × ${weight}`,
      ),
      ...confidence.penalties
        .filter(({ factor }) => factor < 1)
        .map(({ name, factor }) => `all × ${factor.toFixed(2)} for ${name}`),
    ].join(', ')}`,
    `Workflow: ${workflowUid}, job ${input.jobId}`,
  ]
    .map(escapeMarkdown)
    .concat(
      Object.entries(digests).map(
        ([name, digest]) => `sha256 of ${name}: \`${digest}\``,
      ),
    )
    .map(line => `- ${line}`)
    .join('\n');
}

function describeSummaryModel(input: ReportInput): string {
  const { summary, usage = {}, imagesShown, imagesRefused } = input;
  if (findReasonNotToAsk(input)) return 'No model was asked for a summary';
  const model = `Model for the summary: ${describeUsage(usage, input.model)}`;
  if (summary.kind === 'none') return `${model}, no usable answer`;
  const refused = imagesRefused > 0 ? ' (it refused to take more)' : '';
  return `${model}, saw ${count(imagesShown.length, 'screenshot')}${refused}`;
}

function describeUsage(usage: ModelUsage, alias: string): string {
  const { model = alias, inputTokens, outputTokens } = usage;
  const tokens =
    inputTokens === undefined || outputTokens === undefined
      ? 'tokens not reported'
      : `${inputTokens} input and ${outputTokens} output tokens`;
  return `${model}, ${tokens}`;
}
