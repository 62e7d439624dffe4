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
    .fill(`Upgrade to Node.js 26 (${freshName('change')})`);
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
  await expect(button(rita, 'Waiting 2')).toBeVisible(RUN);
  await open(adam, new URL(rita.url()).pathname);
  await expect(button(adam, 'Waiting for you 1')).toBeVisible();

  await button(rita, 'Stop the rest').click();
  await rita
    .getByRole('dialog')
    .getByRole('button', { name: 'Stop the rest' })
    .click();
  await expect(button(rita, 'Stopped 2')).toBeVisible();
});

test('a failed check is red everywhere, and a plain command is not sent back', async ({
  rita,
  adam,
}) => {
  await describeChange(rita, 'orders-api');
  await rita
    .getByRole('textbox', { name: /^check/ })
    .fill('echo "$((1 + 1)) tests failed"; exit 1');
  await pick(rita, 'System', 'online-shop');
  await button(rita, 'Add 2').click();
  await button(rita, 'Try one first').click();
  await expect(button(rita, 'Check failed 1')).toBeVisible(RUN);

  await open(adam, '/agent-workloads/approvals');
  await adam
    .getByRole('textbox', { name: /^Search/ })
    .or(adam.getByRole('searchbox'))
    .fill(await rita.getByRole('heading', { name: /^Upgrade/ }).innerText());
  // The rows move when the search applies, which could swallow a click.
  await expect(adam.getByText('1 approval', { exact: true })).toBeVisible();
  await adam
    .getByRole('listitem')
    .filter({ hasText: 'Check failed' })
    .getByRole('link')
    .click();
  await expect(
    adam.getByRole('alert').filter({ hasText: 'The check failed' }),
  ).toBeVisible();
  await expect(adam.getByText('2 tests failed')).toBeVisible();
  await expect(adam.getByText('Made by this command')).toBeVisible();
  await expect(button(adam, 'Approve anyway')).toBeEnabled();
  await expect(button(adam, 'Send back')).toBeHidden();
  await expect(adam.getByText(/manipulated|^[0-9a-f]{40,64}$/)).toHaveCount(0);
  await adam.getByText('Rules and details').click();
  await expect(adam.getByText(/^[0-9a-f]{40}$/).first()).toBeVisible();
  await adam.getByRole('textbox', { name: /^Comment/ }).fill('Fix the tests');
  await button(adam, 'Reject').click();
  await expect(button(rita, 'Rejected 1')).toBeVisible(RUN);
});
