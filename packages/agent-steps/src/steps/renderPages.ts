import type { DomWorker } from '../adapters/DomWorker';
import { formatPrice } from '../analysis/format';
import { MAX_HTML_BYTES } from '../extract/extractPage';
import type { FactsPage } from '../model/facts';
import type { ContentReader } from './ContentReader';
import type { PageRenderer } from './PageRenderer';

const LATE_PRICE_MS = 3_000;

interface Parts {
  renderer: Pick<PageRenderer, 'render'>;
  worker: DomWorker;
  /** Only if the run is likely to need the pages' text. */
  reader?: ContentReader;
}

/**
 * Reads pages again in the browser if their scripts may add a price or change that of a product that is a target, or if
 * a stylesheet may hide some of their plans.
 */
export async function renderPages(
  pages: readonly FactsPage[],
  parts: Parts,
): Promise<FactsPage[]> {
  const queue = pages
    .filter(page => mayGainPrice(page) || needsConfirmation(page))
    .sort((a, b) => priorityOf(b) - priorityOf(a));
  const results = new Map<FactsPage, FactsPage>();
  for (const page of queue) results.set(page, await renderPage(page, parts));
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

function needsConfirmation({ url, site, facts }: FactsPage): boolean {
  if (facts?.kind === 'plans') return true;
  return url === site && facts?.kind === 'product' && facts.scripts > 0;
}

/** Likely misses first, then prices to confirm, then the rest. */
function priorityOf(page: FactsPage): number {
  return isLikelyMiss(page) ? 2 : Number(needsConfirmation(page));
}

function isLikelyMiss({ url, site, facts }: FactsPage): boolean {
  return (
    facts?.offers.length === 0 &&
    (url === site || facts.kind !== 'other' || facts.scriptOnly)
  );
}

async function renderPage(
  page: FactsPage,
  { renderer, worker, reader }: Parts,
): Promise<FactsPage> {
  const result = await renderer.render(page, {
    waitMs: isLikelyMiss(page) ? LATE_PRICE_MS : 0,
    withSnapshot: reader !== undefined,
  });
  await reader?.remember(page, result);
  if (result.kind === 'failure') return notRendered(page, result.message);
  const extracted = await worker.extract({
    html: Buffer.from(result.html).subarray(0, MAX_HTML_BYTES),
    contentType: 'text/html; charset=utf-8',
    url: page.finalUrl,
  });
  if (!('facts' in extracted)) return notRendered(page, extracted.message);
  const { facts } = extracted;
  const [before] = page.facts?.offers ?? [];
  const hasPlans = page.facts?.kind === 'plans' && facts.kind === 'plans';
  if (!before || hasPlans) return { ...page, facts, rendered: true };
  if (page.facts?.kind === 'plans') return page;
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
