import { expect } from '@playwright/test';
import { open, test } from './portal';

test('the portal shows its documents and its API', async ({ rita }) => {
  await open(rita, '/agent-workloads');
  await rita.getByRole('link', { name: 'Docs', exact: true }).click();
  await rita
    .getByRole('article')
    .getByRole('link', { name: 'Run lifecycle' })
    .click();
  await expect(
    rita.getByRole('heading', { name: 'Run lifecycle' }),
  ).toBeVisible();
  await expect(
    rita.locator('figure').getByText('Suspended').first(),
  ).toBeVisible();

  await open(rita, '/catalog/default/api/agent-workloads/definition');
  await expect(rita.getByText('/gates/decided')).toBeVisible();
  await rita.getByText('/approvals', { exact: true }).click();
  await expect(rita.locator('rapi-doc textarea:visible')).toHaveValue(
    /Deploy shop 2.4.0 to production/,
  );
});
