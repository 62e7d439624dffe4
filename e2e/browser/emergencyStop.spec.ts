import { expect, type Locator, type Page } from '@playwright/test';
import { Person } from '../Person';
import { PORTAL } from './asking';
import { open, step, test } from './portal';
import { applyRefunds, pageOf, runRefunds } from './refunds';

const button = (parent: Page | Locator, name: string) =>
  parent.getByRole('button', { name, exact: true });

/** Other journeys run beside this one, so it stops only a pipeline of its own. */
test('an administrator stops a pipeline, releases it, and runs the ended run again', async ({
  petra,
  adam,
  rita,
}) => {
  const pipeline = await applyRefunds();
  const waiting = await runRefunds(pipeline);
  await open(adam, `${pageOf(waiting)}/gate`);
  await expect(button(adam, 'Reject')).toBeEnabled();

  await open(petra, '/agent-workloads');
  await button(petra, 'Emergency stop').click();
  const dialog = petra.getByRole('dialog');
  await dialog.getByLabel('One pipeline').check();
  await dialog.getByRole('textbox', { name: 'Pipeline' }).fill(pipeline);
  await petra.getByRole('option', { name: pipeline }).click();
  await dialog.getByLabel('Reason').fill('It pays twice');
  await button(dialog, 'Stop pipeline').click();
  try {
    const banner = petra.getByRole('region', { name: pipeline });
    await expect(banner).toContainText(/Petra Lind stopped it .*It pays twice/);

    const ended = await runRefunds(pipeline);
    await open(rita, pageOf(ended));
    await expect(rita.getByText('Stopped', { exact: true })).toBeVisible();
    await expect(rita.getByRole('region', { name: pipeline })).toContainText(
      'It pays twice',
    );
    await open(adam, `${pageOf(waiting)}/gate`);
    await expect(adam.getByText('You can still reject.')).toBeVisible();
    await expect(adam.getByRole('button', { name: /^Approve/ })).toBeDisabled();

    await button(banner, 'Release').click();
    await button(dialog, 'Release').click();
    await expect(banner).toContainText('Nothing was restarted');
    await expect(petra.getByRole('row', { name: ended })).toBeVisible();
    await button(petra, 'Run again (1)').click();
    await button(dialog, 'Run again').click();
    await button(dialog, 'Close').click();
    await open(petra, `${pageOf(ended)}/overview`);
    await expect(step(petra, 'Approval Waiting')).toBeVisible();
  } finally {
    // After a failure, the banner must not stay on the lists of other journeys.
    const { client } = await Person.signIn(PORTAL, 'petra');
    const { items } = await client.listEmergencyStops();
    const own = items.find(({ scope }) => scope.pipeline === pipeline);
    if (own) await client.releaseEmergencyStop(own.id);
  }
});
