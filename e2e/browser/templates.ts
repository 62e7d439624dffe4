import { expect, type Page } from '@playwright/test';
import { open } from './portal';

/** A template task renders, applies and waits. */
export const TASK = { timeout: 120_000 };

export async function openTemplate(page: Page, name: string): Promise<void> {
  await open(page, `/create/templates/default/${name}`);
  await expect(
    page.getByRole('button', { name: /^(Next|Review)$/ }),
  ).toBeVisible();
}

export const next = (page: Page) =>
  page.getByRole('button', { name: 'Next', exact: true }).click();

export const findFold = (page: Page, title: string) =>
  page.locator(`details:has(> summary:text-is("${title}"))`);

export async function unfold(page: Page, title: string): Promise<void> {
  const fold = findFold(page, title);
  // A fold is open by itself while a required field waits for its value.
  await expect(fold).not.toHaveAttribute('open');
  await fold.locator('summary').click();
}

/** Selects the option with this text. */
export async function choose(
  page: Page,
  field: string | RegExp,
  option: string | RegExp,
): Promise<void> {
  await page.getByRole('button', { name: field }).first().click();
  await page.getByRole('option', { name: option }).first().click();
}

/** Selects an option of a field that needs typing, such as an entity or the launch page's pipeline. */
export async function pick(
  page: Page,
  field: string | RegExp,
  title: string,
): Promise<void> {
  await page.getByRole('textbox', { name: field }).fill(title);
  await page.getByRole('option', { name: title }).first().click();
}

/** Reviews the form, starts the task, and waits for the text that it ends with. */
export async function createFrom(
  page: Page,
  ending: string | RegExp,
  /** A text that the review must show. */
  inReview?: string | RegExp,
): Promise<void> {
  const review = page.getByRole('button', { name: 'Review', exact: true });
  await expect(review).toBeVisible();
  // The form first reads what it would change.
  await expect(page.getByLabel('Loading…')).toHaveCount(0);
  await review.click();
  // Until the form is validated, the Remove button of a list's item would match below.
  await expect(review).toBeHidden();
  if (inReview) {
    await expect(page.getByRole('table')).toContainText(inReview);
    await expect(page.getByRole('table')).not.toContainText('❌');
  }
  await page
    .getByRole('button', { name: /^(Apply|Create|Launch|Remove)$/ })
    .click();
  await expect(page).toHaveURL(/\/create\/tasks\//);
  await expect(page.getByText(ending).first()).toBeVisible(TASK);
}
