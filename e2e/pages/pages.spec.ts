import { join } from 'node:path';
import { expect, test, type Page, type Route } from '@playwright/test';
import { findViolations, LOADING, settle } from '../browser/accessibility';
import { USERS, open, windowOf } from '../browser/portal';
import { PAGES, type Shown } from './pages';

const PICTURES = '.agent-workloads/screenshots';
/** SCREENSHOTS=1 saves every checked page. Without it, only failed tests take screenshots. */
const { SCREENSHOTS } = process.env;
const THEMES = ['light', 'dark'] as const;
type Theme = (typeof THEMES)[number];
const SCREENS = {
  desktop: { width: 1440, height: 900 },
  phone: { width: 390, height: 844 },
};
/** Contrast depends on the theme, and layout on the screen. So CI checks each of them once, not each pair. */
const SCREENS_BY_THEME = process.env.AGENT_WORKLOADS_FEWER_VARIANTS
  ? { light: { desktop: SCREENS.desktop }, dark: { phone: SCREENS.phone } }
  : { light: SCREENS, dark: SCREENS };

const LISTS = /\/api\/agent-workloads\/(workloads|workloads\/by-entity|jobs)\?/;

/** Chooses a theme as the settings do. */
async function paint(page: Page, theme: Theme): Promise<void> {
  await page.evaluate(chosen => {
    localStorage.setItem('theme', chosen);
    window.dispatchEvent(new StorageEvent('storage', { key: 'theme' }));
  }, theme);
  await expect(page.locator('body')).toHaveAttribute('data-theme-mode', theme);
}

/** All pages of a user share a window, and it keeps policies that nobody has saved. */
async function dropDrafts(page: Page): Promise<void> {
  await page.evaluate(() =>
    Object.keys(localStorage)
      .filter(name => name.startsWith('agent-workloads.policy/'))
      .forEach(name => localStorage.removeItem(name)),
  );
}

/** Takes all entries out of a list. */
async function empty(route: Route): Promise<void> {
  const response = await route.fetch();
  const { counts = {}, ...list } = await response.json();
  const none = Object.keys(counts).map(name => [name, 0]);
  const json = {
    ...list,
    counts: Object.fromEntries(none),
    items: [],
    total: 0,
    problemCount: 0,
    nextCursor: undefined,
  };
  await route.fulfill({ response, json });
}

/** Waits until the page has loaded and shows what it should. */
async function untilShown(page: Page, shown: Shown): Promise<void> {
  await shown.act?.(page);
  const content = page.getByRole(shown.part ?? 'main');
  await expect(content.getByText(shown.says).first()).toBeVisible();
  await expect(content.locator(LOADING)).toHaveCount(0);
}

async function check(page: Page, shown: Shown, theme: Theme): Promise<void> {
  const { part = 'main' } = shown;
  for (const [screen, size] of Object.entries(SCREENS_BY_THEME[theme])) {
    await page.setViewportSize(size);
    await settle(page);
    if (SCREENSHOTS)
      await page.screenshot({
        path: join(PICTURES, `${shown.name}-${screen}-${theme}.png`),
        fullPage: !shown.part,
        animations: 'disabled',
      });
    const problems = await findViolations(
      page,
      part === 'main' ? part : `[role=${part}]`,
    );
    expect.soft(problems, `${theme}, ${screen}`).toEqual([]);
  }
}

// One worker takes all pages of a user in a theme. So it signs in once, and does not change the theme.
for (const theme of THEMES) {
  for (const user of Object.values(USERS)) {
    test.describe(`${user}, ${theme}`, () => {
      test.describe.configure({ mode: 'default' });
      for (const shown of PAGES.filter(each => each.user === user)) {
        test(shown.name, async ({ browser }) => {
          const page = await windowOf(browser, user);
          await page.setViewportSize(SCREENS.desktop);
          await paint(page, theme);
          await dropDrafts(page);
          if (shown.empty) await page.route(LISTS, empty);
          for (const answer of [shown.answer ?? []].flat())
            await page.route(`**/api/agent-workloads${answer.path}`, route =>
              route.fulfill({ json: answer.json }),
            );
          await open(page, shown.path);
          await untilShown(page, shown);
          await check(page, shown, theme);
          await page.unrouteAll({ behavior: 'wait' });
        });
      }
    });
  }
}
