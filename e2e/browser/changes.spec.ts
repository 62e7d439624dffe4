import { expect, type Page } from '@playwright/test';
import { freshName } from './freshName';
import { open, test } from './portal';
import { pick } from './templates';

/** Three steps run before the gate. */
const RUN = { timeout: 90_000 };

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true });

async function describeChange(page: Page, component: string): Promise<void> {
  await open(page, `/catalog/default/component/${component}`);
  await page.getByRole('link', { name: 'Change with an agent' }).click();
  await page
    .getByRole('textbox', { name: /^Objective/ })
    .fill(`Upgrade to Node.js 24 (${freshName('change')})`);
}

test('a batch tries one component, launches the rest, and stops them', async ({
  rita,
  adam,
}) => {
  await describeChange(rita, 'design-tokens');
  await pick(rita, 'System', 'online-shop');
  await button(rita, 'Add 2').click();
  await button(rita, 'Try one first').click();
  await expect(button(rita, 'Nothing to change 1')).toBeVisible(RUN);
  await expect(button(rita, 'Not launched 2')).toBeVisible();

  await button(rita, 'Launch the rest').click();
  await expect(button(rita, 'Needs approval 2')).toBeVisible(RUN);
  await open(adam, new URL(rita.url()).pathname);
  await expect(button(adam, 'Waiting for you 1')).toBeVisible();

  await button(rita, 'Stop the rest').click();
  await rita
    .getByRole('dialog')
    .getByRole('button', { name: 'Stop the rest' })
    .click();
  await expect(button(rita, 'Stopped 2')).toBeVisible();
});
