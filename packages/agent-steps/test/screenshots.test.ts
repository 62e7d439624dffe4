import { afterAll, beforeAll, expect, it } from 'vitest';
import { openBrowser } from '../src/adapters/openBrowser';
import type { PageBrowser } from '../src/ports';
import { openChrome, tempFolder } from './support/services';
import { html, openSite, type Site } from './support/site';

const HAT = '<!doctype html><h1>Sun hat</h1><div style="height: 2000px"></div>';
const COVER = 'position: fixed; inset: 0; background: #000c; color: white';
const ACCEPT = `<button onclick="fetch('/consent')">Alle akzeptieren</button>`;
const PAGES: Record<string, string> = {
  '/plain': `${HAT}<h2>Two for 30 EUR</h2>`,
  '/banner': `${HAT}<h2>Two for 30 EUR</h2><div style="${COVER}"></div>
    <div style="position: fixed; top: 40%; background: white">Wir nutzen Cookies ${ACCEPT}</div>`,
  '/shadow': `${HAT}<h2>Two for 30 EUR</h2><div><template shadowrootmode="open">
    <div style="${COVER}">We ask for your consent ${ACCEPT}</div></template></div>`,
  '/lazy': `${HAT}<h2>Loading</h2><script>
    const late = document.querySelector('h2');
    new IntersectionObserver(([{ isIntersecting }]) => {
      if (isIntersecting) setTimeout(() => (late.textContent = 'Two for 30 EUR'), 100);
    }).observe(late);
  </script>`,
};

const cleanups: Array<() => Promise<unknown>> = [];
let site: Site;
let client: PageBrowser;

beforeAll(async () => {
  const folder = await tempFolder('screenshots');
  cleanups.push(folder.remove);
  const chrome = await openChrome(folder.path);
  cleanups.push(() => chrome.stop());
  site = await openSite((path, response) => html(response, PAGES[path] ?? ''));
  cleanups.push(site.close);
  client = await openBrowser(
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
  cleanups.push(client.close);
});

afterAll(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
});

async function picturesOf(path: string) {
  const result = await client.capture(site.origin + path);
  if (result.kind === 'failure') throw new Error(result.message);
  return [result.viewport, result.fullPage].map(({ png }) =>
    png.toString('base64'),
  );
}

it.each([
  ['a cookie banner with a backdrop', '/banner'],
  ['a banner in a shadow tree', '/shadow'],
  ['content that loads on scrolling', '/lazy'],
])('shows a page with %s like the plain page', async (_, path) => {
  expect(await picturesOf(path)).toEqual(await picturesOf('/plain'));
  expect(site.requests).not.toContain('/consent');
});
