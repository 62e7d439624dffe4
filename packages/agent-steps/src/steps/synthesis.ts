import { createHash } from 'node:crypto';
import { jobPrefix } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CachedLlm } from '../adapters/CachedLlm';
import { OpenAiLlm } from '../adapters/OpenAiLlm';
import { readApproval } from '../adapters/readApproval';
import { S3ObjectStore } from '../adapters/S3ObjectStore';
import { type CapturesFile, capturesFileSchema } from '../model/captures';
import { factsFileSchema } from '../model/facts';
import { pagesFileSchema } from '../model/pages';
import {
  companyProxy,
  scopeOf,
  storeAccess,
  type SynthesisOptions,
} from '../options';
import type { Llm, Log } from '../ports';
import { chooseImages } from '../synthesis/chooseImages';
import { buildRequest } from '../synthesis/prompt';
import { renderReport, titleOf } from '../synthesis/renderReport';
import { reportJson } from '../synthesis/reportJson';
import type { ReportInput } from '../synthesis/ReportInput';
import { readSummary } from '../synthesis/summary';
import type { WorkFolder } from '../WorkFolder';

/** A summary of nothing is not worth its price. */
const NOT_ASKED: Pick<ReportInput, 'summary' | 'imagesShown'> = {
  summary: {
    kind: 'none',
    reason: 'nothing was found, so no model was asked',
  },
  imagesShown: [],
};

/** Writes the report from the facts, screenshots and approval. The model writes only the summary. */
export async function synthesise(
  options: SynthesisOptions,
  folder: WorkFolder,
  log: Log,
): Promise<void> {
  const report = await gather(options, folder, createLlm(options, log));
  await writeReport(report, folder);
  log.info('report written', {
    summary: report.summary.kind,
    actions: report.approval?.actions.length ?? 0,
  });
}

function createLlm(options: SynthesisOptions, log: Log): Llm {
  const store = new S3ObjectStore({ ...storeAccess(options), log });
  const llm = new OpenAiLlm({
    url: options.LITELLM_URL,
    apiKey: options.LITELLM_API_KEY,
    model: options.MODEL,
    requestsPerMinute: options.MODEL_REQUESTS_PER_MINUTE,
    log,
    proxy: companyProxy(options),
  });
  return new CachedLlm(llm, {
    store,
    prefix: `${jobPrefix(scopeOf(options))}model-cache/`,
    log,
  });
}

async function gather(
  options: SynthesisOptions,
  folder: WorkFolder,
  llm: Llm,
): Promise<ReportInput> {
  const approval = await readApproval(options.AGENT_DIR);
  const crawl = await folder.readInput('pages.json', pagesFileSchema);
  const facts = await folder.readInput('facts.json', factsFileSchema);
  const captures = await folder.readInput(
    'screenshots/captures.json',
    capturesFileSchema,
  );
  const task = {
    objective: options.OBJECTIVE,
    feedback: options.REVISION_FEEDBACK,
    facts,
  };
  return {
    ...task,
    jobId: options.JOB_ID,
    crawl,
    captures,
    ...(facts.nothingFound
      ? NOT_ASKED
      : await summarise(task, captures, folder, llm)),
    model: llm.model,
    approval,
    workflowUid: options.WORKFLOW_UID,
    digests: await digestInputs(folder, [
      'pages.json',
      'facts.json',
      'screenshots/captures.json',
    ]),
  };
}

async function summarise(
  task: Pick<ReportInput, 'objective' | 'feedback' | 'facts'>,
  captures: CapturesFile,
  folder: WorkFolder,
  llm: Llm,
): Promise<Pick<ReportInput, 'summary' | 'imagesShown'>> {
  const { files, images } = await chooseImages(
    file => folder.readInputBytes(`screenshots/${file}`),
    captures,
  );
  const answer = await llm.complete(buildRequest({ ...task, images }));
  return { summary: readSummary(answer), imagesShown: files };
}

async function digestInputs(
  folder: WorkFolder,
  files: string[],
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
  await folder.writeArtifact(
    {
      artifact: 'report-json',
      contentType: 'application/json',
      title: 'The report as data',
    },
    'report.json',
    `${JSON.stringify(reportJson(report), null, 2)}\n`,
  );
  // To do an action means only that the report records it. So the template may retry this step.
  const actions = report.approval?.actions ?? [];
  await folder.writeAgentFile('result.json', {
    done: actions.map(({ id }) => ({ id, ok: true, recorded: true })),
  });
  await folder.writeManifest();
}
