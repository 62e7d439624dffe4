import { join } from 'node:path';
import {
  isSafeKey,
  pagesPrefix,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DomWorker } from '../adapters/DomWorker';
import { S3ObjectStore } from '../adapters/S3ObjectStore';
import { confidenceOf } from '../dom/confidence';
import { listingsOf, measure } from '../dom/listings';
import { proposeActions } from '../dom/proposeActions';
import { sayFindings } from '../dom/sayFindings';
import { sayNothing, whyNothing } from '../dom/whyNothing';
import type { FactsFile, FactsPage } from '../model/facts';
import { type Page, type PagesFile, pagesFileSchema } from '../model/pages';
import { type DomOptions, scopeOf, storeAccess } from '../options';
import type { Log, ObjectStore } from '../ports';
import { StepError } from '../StepError';
import { renderComparison } from '../synthesis/renderComparison';
import type { WorkFolder } from '../WorkFolder';

/** jsdom's time grows faster than the size of the page. The step cuts larger pages and counts them. */
const MAX_HTML_BYTES = 1024 * 1024;
const WORKER_LIMITS = { timeoutMs: 15_000, maxHeapMb: 512 };
/** Relative to the bundle, because that is the file that runs. */
// eslint-disable-next-line no-restricted-syntax
export const WORKER_SCRIPT = join(__dirname, 'dom-worker.js');

/** Extracts facts from every stored page, computes the confidence and proposes actions. */
export async function extractFacts(
  options: DomOptions,
  folder: WorkFolder,
  log: Log,
): Promise<void> {
  const crawl = await folder.readInput('pages.json', pagesFileSchema);
  const store = new S3ObjectStore({ ...storeAccess(options), log });
  const prefix = pagesPrefix(scopeOf(options));
  const fetched = crawl.pages.filter(({ outcome }) => outcome === 'fetched');
  // Check all pages before reading the first: never use a part of a manipulated list.
  fetched.forEach(page => assertOurs(page, prefix));
  const worker = new DomWorker({ script: WORKER_SCRIPT, ...WORKER_LIMITS });
  const pages: FactsPage[] = [];
  try {
    for (const page of fetched) {
      pages.push(await readPage(page, { store, worker, log }));
    }
  } finally {
    await worker.stop();
  }
  if (pages.length > 0 && !pages.some(page => page.facts)) {
    throw new StepError(
      `No facts could be extracted from any of the ${pages.length} pages. ${pages[0]?.url}: ${pages[0]?.message}`,
    );
  }
  const facts = judge(crawl, pages);
  const confidence = Number(facts.confidence.value);
  const actions = proposeActions({
    pages: crawl.pages,
    listings: facts.listings,
    confidence,
    proposeCleanup: options.PROPOSE_CLEANUP,
  });
  const nothingFound =
    actions.length === 0
      ? whyNothing(crawl, pages, options.MAX_CAPTURES)
      : undefined;
  await folder.writeAgentFile('proposal.json', {
    summary: nothingFound ? sayNothing(nothingFound) : sayFindings(facts),
    confidence,
    actions,
  });
  await writeFacts({ ...facts, nothingFound }, folder, log);
}

function assertOurs(page: Page, prefix: string): void {
  const key = page.key ?? '';
  if (!isSafeKey(key, prefix)) {
    throw new StepError(
      `The page ${page.url} claims to lie at ${JSON.stringify(
        key.slice(0, 200),
      )}, outside this job's pages. The list of pages was tampered with.`,
    );
  }
}

async function readPage(
  page: Page,
  parts: { store: ObjectStore; worker: DomWorker; log: Log },
): Promise<FactsPage> {
  const { store, worker, log } = parts;
  const html = await store.get(page.key ?? '');
  const finalUrl = page.finalUrl ?? page.url;
  const result = await worker.extract({
    html: html.subarray(0, MAX_HTML_BYTES),
    contentType: page.contentType ?? '',
    url: finalUrl,
  });
  if ('message' in result) {
    log.warn('no facts from this page', {
      url: page.url,
      message: result.message,
    });
  }
  return {
    url: page.url,
    finalUrl,
    site: page.seed,
    sha256: page.sha256 ?? '',
    fetchedAt: page.fetchedAt ?? '',
    truncated: (page.truncated ?? false) || html.length > MAX_HTML_BYTES,
    ...result,
  };
}

function judge(crawl: PagesFile, pages: FactsPage[]): FactsFile {
  const { pagesTotal, pagesFailed, notFollowed } = crawl;
  const listings = listingsOf(pages);
  const confidence = confidenceOf(
    measure(pages, { pagesTotal, pagesFailed, notFollowed }),
  );
  return {
    version: 1,
    pagesTotal,
    pagesFailed,
    confidence,
    listings,
    pages,
  };
}

async function writeFacts(
  facts: FactsFile,
  folder: WorkFolder,
  log: Log,
): Promise<void> {
  await folder.writeArtifact(
    {
      artifact: 'facts',
      contentType: 'application/json',
      title: 'The facts as data',
    },
    'facts.json',
    `${JSON.stringify(facts, null, 2)}\n`,
  );
  if (facts.listings.length > 0)
    await folder.writeArtifact(
      {
        artifact: 'evidence',
        contentType: 'text/markdown',
        title: 'Products and prices',
      },
      'comparison.md',
      `${renderComparison(facts.listings).join('\n\n')}\n`,
    );
  await folder.writeParameter('pages_total', String(facts.pagesTotal));
  await folder.writeParameter('pages_failed', String(facts.pagesFailed));
  await folder.writeManifest();
  log.info('facts extracted', {
    listings: facts.listings.length,
    confidence: facts.confidence.value,
  });
}
