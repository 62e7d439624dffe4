import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { open, openTab, test } from './portal';
import { choose, pick } from './templates';

test('a job without a gate says why it failed, and then what it produced', async ({
  rita,
}) => {
  await open(rita, '/agent-workloads/launch');
  await pick(rita, /^Pipeline/, 'Publish the sales report');
  await choose(rita, /^Fail first try/i, 'true');
  await expect(rita.getByRole('main')).not.toContainText(/approv|agent\b/i);
  await rita.getByRole('button', { name: 'Launch', exact: true }).click();

  const failure = rita.getByRole('region', { name: 'publish failed' });
  const error = failure.getByText('answered 503 Service Unavailable');
  await expect(error).toBeInViewport({ ratio: 1 });
  await failure.getByRole('link', { name: 'Open the log' }).click();
  await openTab(rita, 'Overview');
  const linkToFailure = new URL(rita.url());

  await rita.getByRole('button', { name: 'Run again' }).click();
  await rita
    .getByRole('dialog')
    .getByRole('button', { name: 'Run again' })
    .click();
  const result = rita.getByRole('region', { name: 'Result' });
  await expect(result.getByText('2171750 EUR')).toBeInViewport();
  await expect(
    result.getByRole('link', { name: /reports\.example\.com/ }),
  ).toHaveAttribute(
    'href',
    'https://reports.example.com/staging/sales/2026-12',
  );

  await openTab(rita, 'Artifacts');
  const saving = rita.waitForEvent('download');
  await rita.getByRole('button', { name: /^Download .*sales\.csv/ }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe('sales.csv');
  expect(await readFile(await file.path(), 'utf8')).toMatch(
    /^month,region,revenue\n2026-12,Americas,912400\n/,
  );
  await rita.getByRole('button', { name: /^View .*sales\.csv/ }).click();
  await expect(rita.getByRole('cell', { name: 'Asia Pacific' })).toBeVisible();

  await open(rita, linkToFailure.pathname + linkToFailure.search);
  await expect(error).toBeInViewport();
  await expect(rita.getByText('Attempt 2 is the latest')).toBeVisible();
});
