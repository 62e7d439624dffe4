import { analyze } from '../../src/analysis/analyze';
import { extractPage } from '../../src/extract/extractPage';
import type { Baseline } from '../../src/model/baseline';
import type { FactsPage } from '../../src/model/facts';
import { countPages, type Page, type PagesFile } from '../../src/model/pages';

export const A = 'https://a.example/';
export const B = 'https://b.example/';
export const FILLER = `<p>${'We pack every order by hand and ship it on the next working day. '.repeat(
  4,
)}</p>`;

export const jsonLd = (data: object) =>
  `<script type="application/ld+json">${JSON.stringify(data)}</script>`;

export const page = (title: string, body: string) =>
  `<!doctype html><title>${title}</title><h1>${title}</h1>${body}${FILLER}`;

/** A product page. `data` replaces parts of its JSON-LD, and `shown` the price that people see. */
export function product(
  name: string,
  price: string,
  { data = {}, shown = price }: { data?: object; shown?: string } = {},
) {
  const [amount, priceCurrency] = price.split(' ');
  const offers = { '@type': 'Offer', price: amount, priceCurrency };
  const markup = jsonLd({ '@type': 'Product', name, offers, ...data });
  return page(name, `${markup}<p>${shown}</p>`);
}

/** The facts of a crawl that got this HTML, or this HTTP status, for each URL. */
export function aRun(
  found: Record<string, string | number>,
  options: {
    targets?: string[];
    notFollowed?: number;
    day?: number;
    baseline?: Baseline;
    analyzesSite?: boolean;
  } = {},
) {
  const { notFollowed = 0, day = 1, baseline } = options;
  const urls = Object.keys(found);
  const targetUrls = options.targets ?? [
    ...new Set(urls.map(url => new URL('/', url).href)),
  ];
  const fetchedAt = new Date(Date.UTC(2026, 2, day, 6)).toISOString();
  const requested = Object.entries(found).map(([url, answer]): Page => {
    const seed = targetUrls.find(target => url.startsWith(target)) ?? url;
    const entry = { url, seed, depth: url === seed ? 0 : 1 };
    if (typeof answer === 'string')
      return { ...entry, outcome: 'fetched', fetchedAt };
    const outcome = answer === 404 ? 'missing' : 'failed';
    return { ...entry, outcome, message: `The site answered ${answer}` };
  });
  const pages = requested
    .filter(({ outcome }) => outcome === 'fetched')
    .map(({ url, seed }): FactsPage => ({
      url,
      finalUrl: url,
      site: seed,
      sha256: '',
      fetchedAt,
      truncated: false,
      ...(options.analyzesSite && {
        content: { markdown: String(found[url]), source: 'html' },
      }),
      facts: extractPage({
        html: Buffer.from(String(found[url])),
        contentType: 'text/html; charset=utf-8',
        url,
      }),
    }));
  const crawl: PagesFile = {
    version: 1,
    targetUrls,
    maxPages: 12,
    inputsDigest: '',
    ...countPages(requested),
    notFollowed,
    pages: requested,
  };
  const analyzeSite = options.analyzesSite ? 'always' : undefined;
  return analyze({ crawl, pages, baseline, analyzeSite });
}

/** The rows of Markdown tables as people read them, without links and escapes. */
export function rowsOf(markdown: string): string[] {
  return markdown
    .split('\n')
    .filter(line => line.startsWith('| ') && !line.startsWith('| ---'))
    .map(line =>
      line
        .slice(2, -2)
        .replace(/\[([^\]]*)\]\(<[^>]*>\)/g, '$1')
        .replace(/\\|\*\*/g, ''),
    );
}
