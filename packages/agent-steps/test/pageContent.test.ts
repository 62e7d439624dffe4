import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DomWorker } from '../src/adapters/DomWorker';
import { openBrowser } from '../src/adapters/openBrowser';
import { listReadablePages } from '../src/analysis/readablePages';
import type { FactsPage } from '../src/model/facts';
import type { PageBrowser } from '../src/ports';
import { ContentReader } from '../src/steps/ContentReader';
import type { PageRenderer } from '../src/steps/PageRenderer';
import { renderPages } from '../src/steps/renderPages';
import { openChrome, tempFolder } from './support/services';
import { html, openSite, type Site } from './support/site';

const draw = (path: string) =>
  `<svg width="16" viewBox="0 0 24 24" fill="none" stroke="red"><path d="${path}"/></svg>`;
const RING = 'M2 12a10 10 0 1 0 20 0a10 10 0 1 0 -20 0';
const toCells = (...cells: string[]) =>
  cells.map(cell => `<div>${cell}</div>`).join('');
const toPlan = (name: string, price: number) =>
  `<div class="plan"><h3>${name}</h3><p>$${price} per month</p></div>`;
const STYLE = `<!doctype html><style>
  .off { display: none }
  .has::before { content: "\\2713" }
  .drawn::after { content: ""; display: block; width: 4px; height: 9px; border: solid; border-width: 0 2px 2px 0; transform: rotate(45deg) }
  .reader { position: absolute; width: 1px; height: 1px; overflow: hidden }
</style>`;
const PAGES: Record<string, string> = {
  '/text': `<nav>Menu</nav><h1>Boards</h1>
    <p class="off">Hidden</p><p style="opacity: 0">Clear</p><p style="font-size: 0">Tiny</p>
    <p style="position: absolute; left: -9999px">Far away</p>
    <div style="position: fixed; bottom: 0">We use cookies</div>
    <p style="opacity: 0; transition: opacity 1s">Fades in</p>
    <p><span style="text-decoration: line-through">20</span> 15</p>
    <div style="display: flex">${draw('M4 12l5 6L20 6')} Backups</div>
    <div style="display: flex; flex-direction: column-reverse"><p>Free</p><h2>Solo</h2></div>
    <details><summary>Refunds?</summary>Within a week</details>
    <button aria-controls="year">Yearly</button><div id="year" role="tabpanel" class="off">Two months free</div>
    <div><template shadowrootmode="open">In a <slot></slot></template>component</div>`,
  '/grid': `<div style="display: grid; grid-template-columns: repeat(4, 1fr)">${toCells(
    '',
    'Solo',
    'Team',
    'Firm',

    'Drawn',
    draw('M5 5L19 19M5 19L19 5'),
    draw('M4 12l5 6L20 6'),
    draw(`${RING}M8 12l3 3l5 -6`),
    'Styled',
    '',
    '<b class="has"></b>',
    '<b class="drawn"></b>',

    'Other',
    draw('M5 9l7 7l7 -7'),
    draw(RING),
    `${draw(RING)}<span class="reader">Soon</span>`,
  )}</div>`,
  '/plans': `<h1>Plans</h1>${toPlan('Solo', 5)}${toPlan(
    'Team',
    9,
  )}<div class="off">${toPlan('Firm', 50)}</div>`,
  '/parts': `<div style="position: fixed; top: 0; width: 100%"><b>Prices rise</b> in March</div>
    <div style="position: fixed; inset: 30%">Join our newsletter</div>
    <div style="position: fixed; top: 0; left: 100%; width: 300px">Your cart is empty</div>
    <h1>Boards for teams of every size</h1>
    <iframe title="Plans" src="/loading?id=7"></iframe><iframe width="1" height="1"></iframe>`,
  '/rotating': `<h1>Boards for <span id="who">bakers</span></h1><p>Every team gets its own board, with cards.</p>
    <p id="quote">We love it</p><p id="same"><span>It is <b>free</b> to try</span></p>
    <script>
      setTimeout(() => (who.textContent = 'florists'), 9000);
      setTimeout(() => (quote.hidden = true), 9000);
      setTimeout(() => (same.innerHTML += ''), 9000);
    </script>`,
  '/loading': '<p>Loading your workspace and all its boards…</p>',
};
const ENCODED: Record<string, Buffer> = {
  '/utf-8': Buffer.from('<meta charset="utf-8"><p>料金のご案内'),
  '/windows-1252': Buffer.from(
    '<p>Größere Teams zahlen für Prüfpfade',
    'latin1',
  ),
  '/shift-jis': Buffer.from(
    '<meta charset="Shift_JIS"><p>\x97\xbf\x8b\xe0',
    'latin1',
  ),
};

const worker = new DomWorker({
  script: join(__dirname, '../dist/dom-worker.js'),
  timeoutMs: 60_000,
  maxHeapMb: 512,
});
const cleanups: Array<() => Promise<unknown>> = [() => worker.stop()];
let site: Site;
let browser: PageBrowser;

beforeAll(async () => {
  const folder = await tempFolder('page-content');
  cleanups.push(folder.remove);
  const chrome = await openChrome(folder.path);
  cleanups.push(() => chrome.stop());
  site = await openSite((path, response) =>
    path in ENCODED
      ? response
          .writeHead(200, { 'content-type': 'text/html' })
          .end(ENCODED[path])
      : html(response, STYLE + PAGES[path]),
  );
  cleanups.push(site.close);
  browser = await openBrowser(
    {
      BROWSERLESS_URL: chrome.endpoint,
      BROWSERLESS_TOKEN: '',
      BROWSER_PATIENCE_SECONDS: 60,
      ALLOWED_HOSTS: [site.host],
      NO_PROXY: '',
      POD_IP: '127.0.0.1',
    },
    { info: () => {}, warn: () => {} },
  );
  cleanups.push(browser.close);
});

afterAll(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
});

const inChrome: PageRenderer['render'] = ({ url }, options) =>
  browser.render(url, { ...options, maxLength: 100_000 });
const withoutBrowser: PageRenderer['render'] = async () => ({
  kind: 'failure',
  message: 'No browser',
});

async function read(path: string, render = inChrome): Promise<FactsPage[]> {
  const url = site.origin + path;
  const input = {
    html: Buffer.from(STYLE + PAGES[path]),
    contentType: 'text/html',
  };
  const renderer = { render };
  const reader = new ContentReader({
    renderer,
    worker,
    loadHtml: async () => input,
  });
  const extracted = await worker.extract({ ...input, url });
  const page = {
    url,
    finalUrl: url,
    site: url,
    sha256: '',
    fetchedAt: '',
    truncated: false,
    ...extracted,
  };
  return reader.addContent(
    await renderPages([page], { renderer, worker, reader }),
  );
}

it('reads what a visitor sees or can unfold', async () => {
  const [page] = await read('/text');
  expect(page?.content?.markdown.split('\n\n')).toEqual([
    '# Boards',
    'Fades in',
    '~~20~~ 15',
    '✓ Backups',
    '## Solo',
    'Free',
    'Refunds?',
    'Within a week',
    'Yearly',
    '[tab: Yearly]',
    'Two months free',
    'In a component',
  ]);
});

it('reads a grid as a table, and guesses no mark', async () => {
  const [page] = await read('/grid');
  expect(
    page?.content?.markdown.replace(/: shape-\w+/g, '').split('\n'),
  ).toEqual([
    '|  | Solo | Team | Firm |',
    '| --- | --- | --- | --- |',
    '| Drawn | ✗ | ✓ | ✓ |',
    '| Styled |  | ✓ | ✓ |',
    '| Other | [icon] | [icon] | Soon |',
  ]);
});

it('keeps fixed bars but no popups, and names frames', async () => {
  const [page] = await read('/parts');
  expect(page?.content).toMatchObject({
    markdown:
      '[fixed bar: Prices rise in March]\n\n# Boards for teams of every size',
    text: 'Prices rise in March\n\n# Boards for teams of every size',
    frames: ['Plans, /loading'],
  });
});

it('marks the text that changes during the visit', async () => {
  const [page] = await read('/rotating');
  expect(page?.content?.text?.match(/(?<=\ue000).*?(?=\ue001)/g)).toEqual([
    'bakers',
    'We love it',
  ]);
});

it('leaves a hidden plan out of the offers and the text, in one visit', async () => {
  const [page] = await read('/plans');
  expect(page?.facts?.offers.map(({ name }) => name)).toEqual(['Solo', 'Team']);
  expect(page?.content).toMatchObject({
    source: 'browser',
    markdown: '# Plans\n\n### Solo\n\n$5 per month\n\n### Team\n\n$9 per month',
  });
  expect(site.requests.filter(path => path === '/plans')).toHaveLength(1);
});

it.each([
  ['/utf-8', '料金のご案内'],
  ['/windows-1252', 'Größere Teams zahlen für Prüfpfade'],
  ['/shift-jis', '料金'],
])('decodes %s without a charset in the header', async (path, text) => {
  expect(
    await browser.render(site.origin + path, { maxLength: 1000, waitMs: 0 }),
  ).toMatchObject({ html: expect.stringContaining(text) });
});

it('says so if the text comes from the HTML', async () => {
  const [page] = await read('/plans', withoutBrowser);
  expect(page?.content).toMatchObject({
    source: 'html',
    markdown: expect.stringContaining('### Team'),
  });
});

it('counts a page with next to no content as unread', async () => {
  const pages = await read('/loading', withoutBrowser);
  expect(pages[0]?.unreadReason).toBe('The page shows almost no text');
  expect(listReadablePages({ pages })).toEqual([]);
});
