import type { Meter } from '@agent-workloads/model-meter';
import { createHash } from 'node:crypto';
import { readApproval } from '../adapters/agentInputs';
import { openBaselines } from '../adapters/openBaselines';
import { openModel } from '../adapters/openModel';
import { rasterize } from '../adapters/rasterize';
import { applyActions } from '../baseline/applyActions';
import { buildPriceHistory, MAX_HISTORY_RUNS } from '../baseline/priceHistory';
import { capturesFileSchema } from '../model/captures';
import { factsFileSchema } from '../model/facts';
import { pagesFileSchema } from '../model/pages';
import type { SynthesisOptions } from '../options';
import type { Llm, Log } from '../ports';
import { askModel } from '../synthesis/askModel';
import { chooseImages } from '../synthesis/chooseImages';
import { renderChart } from '../synthesis/renderChart';
import { renderCsv } from '../synthesis/renderCsv';
import { renderReport, titleOf } from '../synthesis/renderReport';
import {
  CHART_FILE,
  CSV_FILE,
  type ReportInput,
} from '../synthesis/ReportInput';
import { reportJson } from '../synthesis/reportJson';
import { findReasonNotToAsk, readSummary } from '../synthesis/summary';
import type { WorkFolder } from '../WorkFolder';
import { publishText } from './publishText';

/** Ends well before the step's deadline, so a slow model costs no report. */
const SUMMARY_MS = 360_000;

type Inputs = Pick<
  ReportInput,
  'objective' | 'feedback' | 'approval' | 'crawl' | 'facts' | 'captures'
>;

/** Runs the approved actions and writes the report. Both are safe to repeat, so the template may retry this step. */
export async function synthesise(
  options: SynthesisOptions,
  folder: WorkFolder,
  meter: Meter,
  log: Log,
): Promise<void> {
  const factsFile = options.USE_MODEL ? 'model-facts.json' : 'facts.json';
  const files = ['pages.json', factsFile, 'screenshots/captures.json'] as const;
  const inputs: Inputs = {
    objective: options.OBJECTIVE,
    feedback: options.REVISION_FEEDBACK,
    approval: await readApproval(options.AGENT_DIR),
    crawl: await folder.readInput(files[0], pagesFileSchema),
    facts: await folder.readInput(files[1], factsFileSchema),
    captures: await folder.readInput(files[2], capturesFileSchema),
  };
  const llm = openModel(options, meter, log);
  const report: ReportInput = {
    ...inputs,
    ...(await summarize(inputs, folder, llm)),
    // After the slow part: a run that is stopped between publishing and its result would lose its notification.
    ...(await runActions(inputs, options, folder, log)),
    jobId: options.JOB_ID,
    model: llm.model,
    hasAttachments:
      options.STORES_ATTACHMENTS && inputs.facts.listings.length > 0,
    workflowUid: options.WORKFLOW_UID,
    digests: await digestInputs(folder, files),
  };
  await folder.writeAgentFile('result.json', report.result);
  await writeReport(report, folder);
  log.info('report written', {
    summary: report.summary.kind,
    actions: report.result.done.length,
  });
}

async function runActions(
  inputs: Inputs,
  options: SynthesisOptions,
  folder: WorkFolder,
  log: Log,
): Promise<Pick<ReportInput, 'result' | 'history'>> {
  const { approval, crawl, facts } = inputs;
  const { actions = [] } = approval ?? {};
  const { observedAt } = facts;
  // No page was fetched, so nothing was proposed.
  if (observedAt === undefined) return { result: { done: [] } };
  const stores = await openBaselines(options, log);
  const text = await publishText(inputs, stores, folder);
  const earlier = await stores.prices.readBefore(
    observedAt,
    MAX_HISTORY_RUNS - 1,
  );
  const { result, baseline } = applyActions(
    actions,
    {
      ...facts,
      isTextSuperseded: text.isSuperseded,
      approvers: approval?.by,
      observedAt,
      targetUrls: crawl.targetUrls,
      thresholdPercent: options.NOTIFY_THRESHOLD,
    },
    earlier,
  );
  if (baseline) await stores.prices.write(observedAt, baseline);
  const published = [...(baseline ? [baseline] : []), ...earlier.baselines];
  return { result, history: buildPriceHistory(published) };
}

async function summarize(
  inputs: Inputs,
  folder: WorkFolder,
  llm: Llm,
): Promise<
  Pick<
    ReportInput,
    | 'summary'
    | 'usage'
    | 'imagesShown'
    | 'imagesRefused'
    | 'selection'
    | 'isSizeRefused'
  >
> {
  const reason = findReasonNotToAsk(inputs);
  if (reason) {
    return {
      summary: { kind: 'none', reason },
      imagesShown: [],
      imagesRefused: 0,
    };
  }
  const screenshots = await chooseImages(
    file => folder.readInputBytes(`screenshots/${file}`),
    inputs.captures,
  );
  const { answer, selection, imagesAccepted, isSizeRefused } = await askModel(
    llm,
    { ...inputs, screenshots },
    AbortSignal.timeout(SUMMARY_MS),
  );
  return {
    summary: readSummary(answer, inputs.facts, selection),
    usage: answer.usage,
    selection: answer.kind === 'text' ? selection : undefined,
    isSizeRefused,
    imagesShown: screenshots.slice(0, imagesAccepted).map(({ file }) => file),
    imagesRefused: screenshots.length - imagesAccepted,
  };
}

async function digestInputs(
  folder: WorkFolder,
  files: readonly string[],
): Promise<Record<string, string>> {
  const digests: Record<string, string> = {};
  for (const file of files) {
    const content = await folder.readInputBytes(file);
    digests[file] = createHash('sha256').update(content).digest('hex');
  }
  return digests;
}

async function writeReport(
  report: ReportInput,
  folder: WorkFolder,
): Promise<void> {
  await folder.writeArtifact(
    {
      artifact: 'report',
      contentType: 'text/markdown',
      title: titleOf(report),
    },
    'report.md',
    renderReport(report),
  );
  await folder.writeJsonArtifact(
    { artifact: 'report-json', title: 'The report as data' },
    'report.json',
    reportJson(report),
  );
  if (report.hasAttachments) await writeAttachments(report, folder);
  await folder.writeManifest();
}

async function writeAttachments(
  { facts, history }: ReportInput,
  folder: WorkFolder,
): Promise<void> {
  const artifact = 'attachments';
  await folder.writeArtifact(
    {
      artifact,
      file: CSV_FILE,
      contentType: 'text/csv',
      title: 'Prices as CSV',
    },
    `${artifact}/${CSV_FILE}`,
    renderCsv(facts),
  );
  if (!history) return;
  await folder.writeArtifact(
    {
      artifact,
      file: CHART_FILE,
      contentType: 'image/png',
      title: 'Price history',
    },
    `${artifact}/${CHART_FILE}`,
    await rasterize(renderChart(history)),
  );
}
