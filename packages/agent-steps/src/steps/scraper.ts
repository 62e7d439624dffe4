import { createHash, randomUUID } from 'node:crypto';
import { pagesPrefix } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import canonicalize from 'canonicalize';
import type pg from 'pg';
import { CrawlLedger } from '../adapters/CrawlLedger';
import { openCheckpoints, openPool } from '../adapters/PostgresCheckpoints';
import { ProxiedFetcher } from '../adapters/ProxiedFetcher';
import { S3ObjectStore } from '../adapters/S3ObjectStore';
import { EgressGuard } from '../egress/EgressGuard';
import { startEgressProxy } from '../egress/EgressProxy';
import { MAX_HTML_BYTES } from '../extract/extractPage';
import { type CrawlResult, runCrawl } from '../graphs/crawl';
import { countPages, type Page, type PagesFile } from '../model/pages';
import {
  companyProxy,
  scopeOf,
  storeAccess,
  type ScraperOptions,
} from '../options';
import type { Log } from '../ports';
import { holdCrawl } from '../scrape/holdCrawl';
import { PageStore } from '../scrape/PageStore';
import { Robots } from '../scrape/Robots';
import { describeError, StepError } from '../StepError';
import type { WorkFolder } from '../WorkFolder';
import { count } from '../count';

const LIMITS = {
  maxBytes: MAX_HTML_BYTES,
  timeoutMs: 20_000,
  totalMs: 60_000,
};

/** Crawls the sites and writes the list of pages. */
export async function scrape(
  options: ScraperOptions,
  { folder, log, stop }: { folder: WorkFolder; log: Log; stop: AbortSignal },
): Promise<void> {
  const guard = new EgressGuard({
    allowedHosts: options.ALLOWED_HOSTS,
    proxy: companyProxy(options),
  });
  const egress = await startEgressProxy({
    guard,
    listenHost: '127.0.0.1',
    log,
  });
  const fetcher = new ProxiedFetcher(egress, LIMITS);
  const pool = openPool(options, 'scraper', log);
  try {
    await crawlOnce(options, { pool, fetcher, folder, log, stop });
  } finally {
    await Promise.allSettled([pool.end(), fetcher.close(), egress.close()]);
  }
}

interface Parts {
  pool: pg.Pool;
  fetcher: ProxiedFetcher;
  folder: WorkFolder;
  log: Log;
  stop: AbortSignal;
}

async function crawlOnce(options: ScraperOptions, parts: Parts): Promise<void> {
  const { pool, fetcher, folder, log, stop } = parts;
  const patienceSeconds = options.POSTGRES_PATIENCE_SECONDS;
  const inputsDigest = digestOf(options);
  const thread = `${options.NAMESPACE}/${options.WORKLOAD_UID}/${options.JOB_ID}/scraper/${inputsDigest}`;
  const ledger = new CrawlLedger(
    pool,
    `${options.POD_NAME}/${randomUUID()}`,
    options.LEASE_SECONDS,
  );
  await ledger.setup(patienceSeconds);
  const checkpoints = await openCheckpoints(pool, patienceSeconds);
  await ledger
    .forgetOld(threadId => checkpoints.deleteThread(threadId))
    .catch((error: unknown) =>
      log.warn('checkpoints of old crawls could not be deleted', {
        message: describeError(error),
      }),
    );
  await holdCrawl(
    {
      ledger,
      thread,
      workflowUid: options.WORKFLOW_UID,
      continues: options.CONTINUES,
      leaseSeconds: options.LEASE_SECONDS,
      patienceSeconds,
      stop,
      log,
    },
    async ({ generation, signal }) => {
      const pages = openPages(
        options,
        `${inputsDigest.slice(0, 16)}-${generation}`,
        { log, signal },
      );
      const ports = { pages, fetcher, robots: new Robots(fetcher), log };
      if (generation > 1) {
        // The last crawl has finished. Its pages stay, but nobody needs its checkpoints.
        await checkpoints.deleteThread(`${thread}/${generation - 1}`);
      }
      const crawl = {
        threadId: `${thread}/${generation}`,
        run: options.WORKFLOW_UID,
        seeds: options.TARGET_URLS,
        maxPages: options.MAX_PAGES,
        followLinks: options.FOLLOW_LINKS,
      };
      const result = await runCrawl(crawl, ports, checkpoints, signal);
      if (!result.pages.some(page => page.outcome === 'fetched')) {
        throw nothingRead(result);
      }
      const file = await describeCrawl(options, inputsDigest, result, pages);
      await writeOutputs(folder, file);
      log.info('scraping finished', countPages(file.pages));
    },
  );
}

/** Identifies the crawl. Other inputs start a separate crawl. */
function digestOf(options: ScraperOptions): string {
  const inputs = {
    targetUrls: options.TARGET_URLS,
    maxPages: options.MAX_PAGES,
    // Left out by default, so that crawls of earlier versions keep their digest.
    ...(!options.FOLLOW_LINKS && { followLinks: false }),
    bucket: options.BUCKET,
    prefix: options.PREFIX,
    // Version of the stored data. Since 2, only usable pages are stored.
    version: 2,
  };
  return createHash('sha256')
    .update(canonicalize(inputs) ?? '')
    .digest('hex');
}

function openPages(
  options: ScraperOptions,
  crawl: string,
  { log, signal }: { log: Log; signal: AbortSignal },
): PageStore {
  const store = new S3ObjectStore({ ...storeAccess(options), log, signal });
  return new PageStore(store, `${pagesPrefix(scopeOf(options))}${crawl}/`);
}

async function describeCrawl(
  options: ScraperOptions,
  inputsDigest: string,
  result: CrawlResult,
  store: PageStore,
): Promise<PagesFile> {
  const pages: Page[] = [];
  for (const ref of result.pages) {
    const stored =
      ref.key === undefined ? undefined : await store.find(ref.url);
    pages.push({ ...ref, ...stored });
  }
  return {
    version: 1,
    targetUrls: options.TARGET_URLS,
    maxPages: options.MAX_PAGES,
    inputsDigest,
    ...countPages(pages),
    notFollowed:
      result.frontier.filter(
        entry => !pages.some(page => page.url === entry.url),
      ).length + result.dropped,
    pages,
  };
}

function nothingRead({ pages }: CrawlResult): StepError {
  const first = pages.find(page => page.message !== undefined);
  return new StepError(
    `${
      pages.length === 1
        ? 'The page could not'
        : `None of the ${pages.length} pages could`
    } be read. ${first?.url ?? 'The first page'}: ${
      first?.message ?? 'no answer'
    }`,
  );
}

async function writeOutputs(
  folder: WorkFolder,
  file: PagesFile,
): Promise<void> {
  const title = `${count(file.pagesTotal, 'page')}, ${
    file.pagesFailed
  } not fetched`;
  await folder.writeJsonArtifact(
    { artifact: 'pages', title },
    'pages.json',
    file,
  );
  await folder.writeParameter('pages_total', String(file.pagesTotal));
  await folder.writeParameter('pages_failed', String(file.pagesFailed));
  await folder.writeManifest();
}
