import { buildRows, comparePrices } from '../analysis/compare';
import type { ReportInput } from './ReportInput';

/** The report as JSON, for programs. */
export function reportJson(input: ReportInput): Record<string, unknown> {
  const { facts, crawl, summary } = input;
  return {
    version: 1,
    jobId: input.jobId,
    workflowUid: input.workflowUid,
    objective: input.objective,
    revisionFeedback: input.feedback,
    summary: summary.kind === 'model' ? summary.text : null,
    summaryUnverified:
      summary.kind === 'model'
        ? summary.quotations.filter(({ url }) => !url).map(({ text }) => text)
        : undefined,
    summaryQuotations:
      summary.kind === 'model' ? summary.quotations : undefined,
    summaryMissing: summary.kind === 'none' ? summary.reason : undefined,
    model: facts.nothingFound ? undefined : input.model,
    modelUsage: input.usage,
    modelReading: facts.modelReading,
    nothingFound: facts.nothingFound,
    observedAt: facts.observedAt,
    pagesTotal: facts.pagesTotal,
    pagesFailed: facts.pagesFailed,
    confidence: facts.confidence,
    changes: facts.changes,
    textChanges: facts.textChanges,
    products: buildRows(facts.listings).map(row => {
      const verdict = comparePrices(row);
      return {
        name: row.name,
        comparison: verdict.kind,
        difference: verdict.kind === 'cheaper' ? verdict.difference : undefined,
        matchedByModel: row.matchedByModel || undefined,
        listings: row.listings,
      };
    }),
    pagesWithoutRow: facts.pagesWithoutRow,
    warnings: facts.warnings,
    screenshots: input.captures.captures,
    screenshotsShownToModel: input.imagesShown,
    textShownToModel: input.selection?.pages.map(
      ({ number, page, text = '', fullText }) => ({
        number,
        url: page.finalUrl,
        characters: text.length,
        totalCharacters: fullText.length,
      }),
    ),
    failures: crawl.pages
      .filter(page => page.outcome !== 'fetched')
      .map(({ url, outcome, message }) => ({ url, outcome, message })),
    approval: input.approval,
    digests: input.digests,
  };
}
