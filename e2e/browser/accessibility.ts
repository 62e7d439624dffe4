import axe from 'axe-core';
import type { Page } from '@playwright/test';

declare global {
  interface Window {
    /** axe's script adds this to the page. */
    axe: typeof axe;
  }
}

/** WCAG 2.2 AA. */
const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Returns axe's findings in a part of the page, one line each. */
export async function findViolations(
  page: Page,
  selector: string,
): Promise<string[]> {
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axe.source);
  return page.evaluate(
    async ([where, rules]) => {
      const { violations } = await window.axe.run(where, {
        runOnly: { type: 'tag', values: [...rules] },
        // Otherwise most of its time goes into a list of what is right.
        resultTypes: ['violations'],
      });
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(({ html, target }) => `${id}: ${html} (${target})`),
      );
    },
    [selector, RULES] as const,
  );
}

/** Parts that load, and the pixel in the place of a picture that loads. */
export const LOADING =
  '[aria-busy=true], .MuiSkeleton-root, img[src^="data:image/gif"]';

/** Lets the page adapt to its size, and ends transitions, during which axe would measure the wrong colors. */
export async function settle(page: Page): Promise<void> {
  await page.evaluate(async () => {
    await document.fonts.ready;
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    for (const animation of document.getAnimations())
      if (animation.effect?.getComputedTiming().endTime !== Infinity)
        animation.finish();
  });
}
