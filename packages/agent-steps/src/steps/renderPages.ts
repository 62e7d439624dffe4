import type { DomWorker } from '../adapters/DomWorker';
import { formatPrice } from '../analysis/format';
import { MAX_HTML_BYTES } from '../extract/extractPage';
import type { FactsPage } from '../model/facts';
import type { DomOptions } from '../options';
import type { Log, PageBrowser } from '../ports';
import { describeError } from '../StepError';

/** Leaves time for the rest of the step, whose deadline is 600 s. */
const TIME_LIMIT_MS = 240_000;
const LATE_PRICE_MS = 3_000;
/** A missing browser costs only these prices, and the screenshot step reports it. */
const MAX_PATIENCE_SECONDS = 15;

/** Reads pages again in the browser if their scripts may add a price, or change that of a product that is a target. */
export async function renderPages(
  pages: readonly FactsPage[],
  parts: { options: DomOptions; worker: DomWorker; log: Log },
): Promise<FactsPage[]> {
  const { options, worker, log } = parts;
  const { BROWSERLESS_URL } = options;
  const queue = pages
    .filter(page => mayGainPrice(page) || isWatchedProduct(page))
    .sort((a, b) => priorityOf(b) - priorityOf(a));
  if (queue.length === 0) return [...pages];
  if (BROWSERLESS_URL === undefined)
    return pages.map(page =>
      queue.includes(page)
        ? notRendered(page, "this environment's pipeline needs an update")
        : page,
    );
  // Loading the browser's client takes a while, and most runs don't need it.
  const { openBrowser } = await import('../adapters/openBrowser');
  const browser = await openBrowser(
    {
      ...options,
      BROWSERLESS_URL,
      BROWSER_PATIENCE_SECONDS: Math.min(
        options.BROWSER_PATIENCE_SECONDS,
        MAX_PATIENCE_SECONDS,
      ),
    },
    log,
  );
  const deadline = Date.now() + TIME_LIMIT_MS;
  const results = new Map<FactsPage, FactsPage>();
  try {
    for (const page of queue) {
      log.info('rendering page', { progress: `Rendering ${page.url}` });
      results.set(
        page,
        Date.now() < deadline
          ? await renderPage(page, browser, worker)
          : notRendered(page, 'the time for rendering was used up'),
      );
    }
  } finally {
    await browser.close();
  }
  return pages.map(page => results.get(page) ?? page);
}

/** A bot check says that the site wants no automated visitors, so the browser doesn't try to pass it. */
function mayGainPrice({ facts }: FactsPage): boolean {
  return (
    facts !== undefined &&
    facts.offers.length === 0 &&
    facts.scripts > 0 &&
    facts.kind !== 'bot-check'
  );
}

function isWatchedProduct({ url, site, facts }: FactsPage): boolean {
  return url === site && facts?.kind === 'product' && facts.scripts > 0;
}

/** Likely misses first, then prices to confirm, then the rest. */
function priorityOf(page: FactsPage): number {
  return isLikelyMiss(page) ? 2 : Number(isWatchedProduct(page));
}

function isLikelyMiss({ url, site, facts }: FactsPage): boolean {
  return (
    facts?.offers.length === 0 &&
    (url === site || facts.kind !== 'other' || facts.scriptOnly)
  );
}

async function renderPage(
  page: FactsPage,
  browser: PageBrowser,
  worker: DomWorker,
): Promise<FactsPage> {
  const result = await browser
    .render(page.finalUrl, {
      maxLength: MAX_HTML_BYTES,
      waitMs: isLikelyMiss(page) ? LATE_PRICE_MS : 0,
    })
    .catch((error: unknown) => ({
      kind: 'failure' as const,
      message: describeError(error),
    }));
  if (result.kind === 'failure') return notRendered(page, result.message);
  const extracted = await worker.extract({
    html: Buffer.from(result.html).subarray(0, MAX_HTML_BYTES),
    contentType: 'text/html; charset=utf-8',
    url: page.finalUrl,
  });
  if (!('facts' in extracted)) return notRendered(page, extracted.message);
  const { facts } = extracted;
  const [before] = page.facts?.offers ?? [];
  if (!before) return { ...page, facts, rendered: true };
  const [after] = facts.offers;
  if (facts.kind !== 'product' || !after || after.price === before.price)
    return page;
  // The script may show a discount, or a price for the region that the browser seems to be in.
  const doubt = `A script changed the price from ${formatPrice(before)}.`;
  const offers = [{ ...after, doubt }];
  return { ...page, facts: { ...facts, offers }, rendered: true };
}

function notRendered(page: FactsPage, reason: string): FactsPage {
  const cause = reason.slice(0, 300).replace(/\.$/, '');
  return { ...page, message: `The browser didn't render it: ${cause}` };
}
