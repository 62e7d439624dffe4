import { setTimeout as sleep } from 'node:timers/promises';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { chromium, type Locator, type Page } from '@playwright/test';
import config from '../../browser/playwright.config';
import { leave, open, signIn, USERS } from '../../browser/portal';
import { addGate } from './clusterObjects';
import { type DataSet, ENVIRONMENT, TEAM } from './dataSet';
import {
  type Bench,
  type Cost,
  type Costs,
  measureOnce,
  measureRounds,
  newName,
  untilQuiet,
} from './measure';

export const CATALOG_PAGE = 'Page: the catalog';
const PATIENCE = { timeout: 30_000 };
/** A page has loaded when it has made no request for this long. */
const SETTLED_MS = 600;
const KEYSTROKES = 'Prices of the shops';

interface PageCase {
  as?: keyof typeof USERS;
  path: string;
  /** Once this is visible, the page can be used. */
  ready(page: Page): Locator;
  /** If set, this is measured instead of the visit. It returns how many times it has acted. */
  act?(page: Page, bench: Bench): Promise<number>;
}

const text = (words: string | RegExp) => (page: Page) => page.getByText(words);
const css = (selector: string) => (page: Page) => page.locator(selector);
const button = (name: string) => css(`button:enabled:has-text("${name}")`);
const ROW = css('table tbody tr a');

function listPageCases(data: DataSet): Record<string, PageCase> {
  const own = '/agent-workloads';
  const run = ({ namespace, name }: { namespace: string; name: string }) =>
    `${own}/embedded/${namespace}/${name}`;
  const form = {
    path: '/create/templates/default/pipeline-environment',
    ready: css('#root_title'),
  };
  const inbox = {
    as: 'approver',
    path: `${own}/approvals`,
    ready: text('Refunds 0'),
  } as const;
  const openDialog = (name: string) => async (page: Page) => {
    await button(name)(page).first().click();
    await page
      .locator(`[role=dialog] button:enabled:has-text("${name}")`)
      .waitFor(PATIENCE);
    return 1;
  };
  const repeated = { path: run(data.repeated), ready: button('Retry') };
  return {
    [CATALOG_PAGE]: { path: '/catalog', ready: ROW },
    'Page: Runs': { as: 'approver', path: own, ready: ROW },
    'Page: History': { path: `${own}?archived=true`, ready: ROW },
    'Page: Approvals': inbox,
    'Page: Decided': {
      path: `${own}/approvals?view=decided`,
      ready: text('Refund the open complaints'),
    },
    'Page: Jobs': { path: `${own}/schedules`, ready: ROW },
    'Page: Pipelines': { path: `${own}/pipelines`, ready: ROW },
    'Page: Update all': {
      path: `${own}/pipelines/update`,
      ready: text('Environment team-copy-1'),
    },
    'Page: Insights': { path: `${own}/insights`, ready: text('By pipeline') },
    'Page: Setup': { path: `${own}/setup`, ready: text('The cluster answers') },
    'Page: Launch': {
      as: 'requester',
      path: `${own}/launch`,
      ready: button('Launch'),
    },
    'Page: a run': {
      path: `${run(data.approved)}/overview`,
      ready: text('Pay refunds'),
    },
    'Page: a large gate': {
      as: 'approver',
      path: `${run(data.largeGate)}/gate`,
      ready: button('Approve'),
    },
    'Page: a long timeline': {
      path: `${run(data.long)}/timeline`,
      ready: text(/^t0$/),
    },
    'Page: the environment form': form,
    'Page: the pipeline form': {
      path: `/create/templates/default/new-pipeline?formData=${encodeURIComponent(JSON.stringify(ENVIRONMENT))}`,
      ready: css('#root_title'),
    },
    'Page: the dialog of Retry': { ...repeated, act: openDialog('Retry') },
    'Page: the dialog of Run again': {
      ...repeated,
      act: openDialog('Run again'),
    },
    'Page: a keystroke in the environment form': {
      ...form,
      async act(page) {
        await form.ready(page).pressSequentially(KEYSTROKES, { delay: 100 });
        // The form takes the text after a pause.
        await page.waitForFunction(
          "document.querySelector('#root_namespace').value.endsWith('shops')",
        );
        return KEYSTROKES.length;
      },
    },
    'Page: from a new gate to the open inbox': {
      ...inbox,
      path: `${own}/approvals?q=fresh`,
      ready: text(/^No matching|^fresh/),
      async act(page, { store }) {
        const name = newName('fresh');
        await addGate(store, { namespace: TEAM.namespace, name }, name);
        await page.waitForFunction(
          `document.body.textContent.includes('${name}')`,
          undefined,
          { polling: 20 },
        );
        return 1;
      },
    },
  };
}

/** A signed-in window that reports its CPU time and its responses. */
async function watchWindow(page: Page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await session.send('Network.enable');
  const pending = new Set<string>();
  const seen = { bytes: 0, at: 0 };
  session.on('Network.requestWillBeSent', ({ requestId, request }) => {
    if (request.url.includes('/api/')) pending.add(requestId);
  });
  session.on('Network.dataReceived', ({ requestId, dataLength }) => {
    if (pending.has(requestId)) seen.bytes += dataLength;
  });
  const end = ({ requestId }: { requestId: string }) => {
    if (pending.delete(requestId)) seen.at = performance.now();
  };
  session.on('Network.loadingFinished', end).on('Network.loadingFailed', end);
  // A cached response would hide its bytes.
  await session.send('Network.setCacheDisabled', { cacheDisabled: true });
  return {
    page,
    seen,
    async readCpu(): Promise<number> {
      const { metrics } = await session.send('Performance.getMetrics');
      const { value = NaN } =
        metrics.find(m => m.name === 'TaskDuration') ?? {};
      return value * 1000;
    },
    async untilSettled(): Promise<void> {
      seen.at = performance.now();
      while (pending.size > 0 || performance.now() - seen.at < SETTLED_MS)
        await sleep(50);
    },
  };
}

/** Chrome's figure ends when the page can be used. The others include what it loads afterwards. */
async function measureVisit(
  bench: Bench,
  window: Awaited<ReturnType<typeof watchWindow>>,
  { path, ready, act }: PageCase,
): Promise<Cost> {
  const { page, seen } = window;
  const visit = async () => {
    await open(page, path);
    await ready(page).first().waitFor(PATIENCE);
    return 1;
  };
  await leave(page);
  if (act) await visit().then(window.untilSettled);
  await untilQuiet(bench.backend);
  const [cpu, bytes] = [await window.readCpu(), seen.bytes];
  const usable = { chrome: NaN, wall: NaN };
  const cost = await measureOnce(bench, async () => {
    const since = performance.now();
    const times = await (act ? act(page, bench) : visit());
    usable.wall = (performance.now() - since) / times;
    usable.chrome = ((await window.readCpu()) - cpu) / times;
    await window.untilSettled();
  });
  return { ...cost, ...usable, bytes: seen.bytes - bytes };
}

/** Measures each page in Chrome, as a user reaches it by a link. */
export async function measurePages(bench: Bench, costs: Costs): Promise<void> {
  const cases = Object.entries(listPageCases(bench.data));
  if (!cases.some(([name]) => bench.isSelected(name))) return;
  const browser = await chromium.launch({
    ...config.use?.launchOptions,
    executablePath: await requireChrome(),
  });
  try {
    for (const [user, own] of Map.groupBy(
      cases.filter(([name]) => name === CATALOG_PAGE || bench.isSelected(name)),
      ([, { as = 'platform' }]) => as,
    )) {
      const page = await signIn(browser, USERS[user], {
        baseURL: bench.portal.url.replace('127.0.0.1', 'localhost'),
        viewport: config.use?.viewport,
        reducedMotion: 'reduce',
      });
      const window = await watchWindow(page);
      for (const [name, each] of own)
        costs.set(
          name,
          await measureRounds(3, () => measureVisit(bench, window, each)),
        );
      await page.close();
    }
  } finally {
    await browser.close();
  }
}
