import type { Fetcher, FetchResult, Log } from '../ports';
import type { Entry } from './frontier';
import { decodeHtml, isHtml } from './html';
import { extractLinks, siteAfterRedirect } from './links';
import type { PageStore, StoredPage } from './PageStore';
import type { Robots } from './Robots';
import type { Outcome } from '../model/pages';
import { shorten } from '../shorten';

/** The part of a page that a checkpoint stores: its key, not its content. */
export interface PageRef extends Entry {
  outcome: Outcome;
  key?: string;
  message?: string;
}

export interface ObtainPorts {
  pages: PageStore;
  fetcher: Fetcher;
  robots: Robots;
  log: Log;
}

/** What reading a page gave. */
interface Obtained {
  page: PageRef;
  links: string[];
  /** Where the site of a target URL lives, if it redirects. */
  site?: string;
}

/**
 * Reads one page from the object store, or else from the site. Stores a usable page before it returns, so a restarted
 * process does not fetch it again. Stores nothing else: the next try may get a better answer.
 */
export async function obtainPage(
  entry: Entry,
  sites: readonly string[],
  ports: ObtainPorts,
  signal: AbortSignal,
): Promise<Obtained> {
  const { url } = entry;
  const fetched = (page: StoredPage, body: Buffer) => {
    const { key, contentType, finalUrl } = page;
    const site = entry.depth === 0 ? siteAfterRedirect(url, finalUrl) : '';
    const known =
      site === '' || sites.includes(site) ? sites : [...sites, site];
    return {
      page: { ...entry, outcome: 'fetched' as const, key },
      links: extractLinks(decodeHtml(body, contentType), finalUrl, known),
      ...(known !== sites && { site }),
    };
  };
  const without = ({ outcome, message }: Reason) => {
    ports.log.warn('page not obtained', { url, outcome, message });
    const page = { ...entry, outcome, message: shorten(message, 500) };
    return { page, links: [] };
  };

  const stored = await ports.pages.find(url);
  if (stored) {
    ports.log.info('page found in the store', { url });
    return fetched(stored, await ports.pages.read(stored.key));
  }
  const robots = await ports.robots.check(url, signal);
  if (!robots.allowed) {
    return without(
      robots.problem === undefined
        ? skipped('robots.txt of the site disallows it')
        : failed(robots.problem),
    );
  }
  const answer = await ports.fetcher.fetch(url, signal);
  if (answer.kind === 'failure') {
    return without(failed(answer.message));
  }
  const reason = whyUseless(answer, entry, sites);
  if (reason) {
    return without(reason);
  }
  if (answer.finalUrl !== url) {
    const there = await ports.robots.check(answer.finalUrl, signal);
    if (!there.allowed && there.problem === undefined)
      return without(
        skipped(`robots.txt disallows ${answer.finalUrl}, to which it leads`),
      );
  }
  const saved = await ports.pages.save(url, answer);
  ports.log.info('page fetched', {
    url,
    bytes: saved.bytes,
    progress: `Read ${url}`,
  });
  return fetched(saved, answer.body);
}

interface Reason {
  outcome: Exclude<Outcome, 'fetched'>;
  message: string;
}

function failed(message: string): Reason {
  return { outcome: 'failed', message };
}

function skipped(message: string): Reason {
  return { outcome: 'skipped', message };
}

function whyUseless(
  { status, contentType, finalUrl }: FetchResult & { kind: 'response' },
  { depth }: Entry,
  sites: readonly string[],
): Reason | undefined {
  if (status === 404 || status === 410) {
    return { outcome: 'missing', message: `The site answered ${status}` };
  }
  if (status === 403) {
    return failed('The site answered 403. It may block automated visitors');
  }
  if (status < 200 || status >= 300) {
    return failed(`The site answered ${status}`);
  }
  if (!isHtml(contentType)) {
    return skipped(`Not an HTML page (${contentType || 'no content type'})`);
  }
  if (depth > 0 && !sites.some(site => finalUrl.startsWith(site))) {
    return skipped(`Leads off the site, to ${finalUrl}`);
  }
  return undefined;
}
