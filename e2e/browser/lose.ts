import { expect, type Locator, type Page, type Route } from '@playwright/test';

export const API = '**/api/agent-workloads/**';
export const FALSE_CLAIM =
  /wasn’t (saved|submitted)|Couldn’t|Can’t reach|outcome is unknown/;
const LOSSES: Array<(route: Route) => Promise<void>> = [
  route => route.abort('connectionreset'),
  ...[502, 503, 504].map(
    status => (route: Route) => route.fulfill({ status, body: '<html>' }),
  ),
];

let losses = 0;

/** Lets a write reach the backend, and drops its first response, each time in another way. The page must then show `result`. */
export async function lose(
  page: Page,
  write: () => Promise<unknown>,
  result: Locator,
): Promise<void> {
  const ids: string[] = [];
  await page.route(API, async route => {
    const id = route.request().headers()['write-id'];
    if (!id || ids.push(id) > 1) return route.fallback();
    await route.fetch();
    return LOSSES[losses++ % LOSSES.length]?.(route);
  });
  await write();
  await expect.poll(() => ids).toHaveLength(2);
  expect(ids[1]).toBe(ids[0]);
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(result.first()).toBeVisible();
  await expect(page.getByText(FALSE_CLAIM)).toBeHidden();
  await page.unrouteAll({ behavior: 'wait' });
}
