import { sayFindings } from '../dom/sayFindings';
import type { NothingFound } from '../model/facts';
import {
  escapeMarkdown,
  link,
  MAX_ROWS,
  pageName,
  quote,
  table,
} from './markdown';
import { renderComparison } from './renderComparison';
import type { ReportInput } from './ReportInput';

/** The report for people. Its tables come from the data. Only the quoted summary comes from the model. */
export function renderReport(input: ReportInput): string {
  return `${[
    `# ${escapeMarkdown(titleOf(input))}`,
    // The overview of a run shows the first paragraph, so only quotations stand before the answer.
    quote(input.objective),
    ...(input.feedback
      ? [quote(`A reviewer asked for this revision: ${input.feedback}`)]
      : []),
    ...(input.facts.nothingFound
      ? renderReasons(input, input.facts.nothingFound)
      : renderFindings(input)),
    '## Provenance',
    renderProvenance(input),
  ].join('\n\n')}\n`;
}

/** The first line of the report, and its name in lists of files. */
export function titleOf({
  jobId,
  facts,
}: Pick<ReportInput, 'jobId' | 'facts'>): string {
  return `${facts.nothingFound ? 'Nothing found' : 'Report'}: ${jobId}`;
}

function renderFindings(input: ReportInput): string[] {
  return [
    '## Summary',
    ...renderSummary(input),
    '## Products and prices',
    ...renderComparison(input.facts.listings),
    '## Screenshots',
    ...renderScreenshots(input),
    '## Pages that could not be used',
    renderFailures(input),
    '## Approved actions',
    renderActions(input),
  ];
}

function renderReasons(
  input: ReportInput,
  { pages, limits }: NothingFound,
): string[] {
  const rows = pages
    .slice(0, MAX_ROWS)
    .map(({ url, reason }) => [
      link(pageName(url), url),
      escapeMarkdown(reason),
    ]);
  return [
    '## Why',
    table(['Page', 'Why it gave nothing'], rows),
    ...limits.map(limit => `${escapeMarkdown(limit)}.`),
    '## Screenshots',
    ...renderScreenshots(input),
  ];
}

function renderSummary({ summary, model, facts }: ReportInput): string[] {
  const findings = sayFindings(facts);
  if (summary.kind === 'none') {
    return [
      `${findings} **Without a summary:** ${escapeMarkdown(
        summary.reason,
      )}. The report comes from the data alone.`,
    ];
  }
  return [
    `${findings} The model ${escapeMarkdown(model)} wrote, from these facts${
      summary.cut ? ' (not complete: its end is missing)' : ''
    }:`,
    quote(summary.text),
  ];
}

function renderScreenshots({ captures }: ReportInput): string[] {
  if (captures.captures.length === 0) {
    return ['None were taken.'];
  }
  return captures.captures.map(({ url, viewport, fullPage, message }) => {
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
  });
}

function renderFailures({ crawl, facts }: ReportInput): string {
  const rows = [
    ...crawl.pages
      .filter(page => page.outcome !== 'fetched')
      .map(page => [
        link(pageName(page.url), page.url),
        page.outcome,
        escapeMarkdown(page.message ?? ''),
      ]),
    ...facts.pages
      .filter(page => !page.facts)
      .map(page => [
        link(pageName(page.url), page.url),
        'not parsed',
        escapeMarkdown(page.message ?? ''),
      ]),
  ];
  const notFollowed =
    crawl.notFollowed > 0
      ? `\n\n${crawl.notFollowed} known links were not followed: the limit is ${crawl.maxPages} pages.`
      : '';
  return rows.length === 0
    ? `Every page that was asked for could be used.${notFollowed}`
    : `${table(
        ['Page', 'Outcome', 'Why'],
        rows.slice(0, MAX_ROWS),
      )}${notFollowed}`;
}

function renderActions({ approval }: ReportInput): string {
  const { actions = [] } = approval ?? {};
  if (actions.length === 0) {
    return 'None were approved.';
  }
  const rows = actions.map(action => [
    escapeMarkdown(action.title),
    escapeMarkdown(action.description ?? ''),
    action.destructive ? 'yes' : 'no',
  ]);
  return `${table(
    ['Action', 'Details', 'Destructive'],
    rows,
  )}\n\nThis pipeline only records approved actions here. It changes nothing outside this report.`;
}

function renderProvenance({
  approval,
  model,
  summary,
  facts,
  workflowUid,
  imagesShown,
  digests,
}: ReportInput): string {
  const decision = approval
    ? `Approved by ${escapeMarkdown(approval.by.join(', '))}`
    : 'Nobody approved anything';
  return [
    `- ${decision}`,
    ...(approval?.comment
      ? [`- Comment: ${escapeMarkdown(approval.comment)}`]
      : []),
    facts.nothingFound
      ? '- No model was asked'
      : `- Model: ${escapeMarkdown(model)}${
          summary.kind === 'none' ? ' (its answer was not used)' : ''
        }, shown ${imagesShown.length} screenshots`,
    `- Confidence ${facts.confidence.value}: ${facts.confidence.terms
      .map(term => `${term.name} ${term.value.toFixed(2)} × ${term.weight}`)
      .join(', ')}`,
    `- Workflow: ${escapeMarkdown(workflowUid)}`,
    ...Object.entries(digests).map(
      ([name, digest]) => `- sha256 of ${name}: \`${digest}\``,
    ),
  ].join('\n');
}
