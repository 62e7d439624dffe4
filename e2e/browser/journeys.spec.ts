import { expect, type Page } from '@playwright/test';
import { applyLaunchableRefunds } from './asking';
import { freshName } from './freshName';
import { open, openTab, step, test } from './portal';
import { applyRefunds, harmless, pageOf, runRefunds } from './refunds';
import { pick } from './templates';

/** Confirms what a button asks. */
async function confirm(page: Page, action: string): Promise<void> {
  const dialog = page.getByRole('dialog', { name: new RegExp(`^${action}`) });
  await dialog.getByRole('button', { name: action, exact: true }).click();
  await expect(dialog).toBeHidden();
}

test('an approver comes from a notification and rejects, and the requester learns why', async ({
  rita,
  adam,
}) => {
  const pipeline = await applyLaunchableRefunds(harmless);
  const name = freshName('reject-me');
  const objective = `Refund the complaints of ${name}.`;
  await open(rita, '/agent-workloads');
  // An empty list has another one.
  await rita.getByRole('link', { name: 'Launch a run' }).first().click();
  await pick(rita, /^Pipeline/, pipeline);
  await rita.getByRole('button', { name: 'Advanced' }).click();
  await rita.getByRole('textbox', { name: /^Name/ }).fill(name);
  await rita.getByRole('textbox', { name: /^Objective/ }).fill(objective);
  await rita.getByRole('button', { name: /Approval rules/ }).click();
  // No run reaches this confidence, so people have to decide.
  await rita
    .getByRole('textbox', { name: /Confidence threshold/ })
    .fill('1.00');
  await expect(rita.getByText(/^Needs 1 approval from/)).toBeVisible();
  await rita.getByRole('button', { name: 'Launch', exact: true }).click();
  await expect(rita).toHaveURL(new RegExp(pageOf(name)));

  await open(adam, '/notifications');
  await adam
    .getByRole('link', { name: `Rita Reyes asks: ${objective}` })
    .click();
  await adam
    .getByRole('textbox', { name: /Comment/ })
    .fill('Two complaints are missing.');
  await adam.getByRole('button', { name: 'Reject' }).click();

  await expect(step(rita, 'Approval Rejected')).toBeVisible();
  await openTab(rita, 'Gate');
  await expect(
    rita.getByText('Two complaints are missing.').first(),
  ).toBeVisible();
  await open(rita, '/notifications');
  await expect(
    rita.getByRole('link', { name: `Rejected: ${objective}` }),
  ).toBeVisible();
  await expect(
    rita
      .getByText('Rejected by Adam Osei: Two complaints are missing.')
      .first(),
  ).toBeVisible();
});

test('the log of a step grows until a person stops the run, and its last lines stay', async ({
  rita,
}) => {
  const pipeline = await applyRefunds(file =>
    file.replace(
      "const fs = require('fs');",
      "let n = 0; setInterval(() => console.log('Read complaint', (n += 1)), 200); return;",
    ),
  );
  await open(rita, `${pageOf(await runRefunds(pipeline))}/overview`);
  const log = rita.getByRole('log');
  await expect(log).toContainText('Read complaint 1');
  await expect(rita.getByRole('button', { name: 'Pause' })).toBeVisible();
  const before = (await log.innerText()).length;
  await expect
    .poll(async () => (await log.innerText()).length)
    .toBeGreaterThan(before);

  await rita.getByRole('button', { name: 'Stop', exact: true }).click();
  await confirm(rita, 'Stop');
  await expect(rita.getByText(/^Stopped by/).first()).toBeVisible();
  await expect(step(rita, 'Propose refunds Stopped')).toBeVisible();
  await expect(
    rita.getByRole('log', { name: 'Log of Propose refunds' }),
  ).toContainText('Read complaint');
});

test('people run an ended workload again, may not approve that themselves, and delete it', async ({
  rita,
  petra,
}) => {
  const name = await runRefunds(await applyRefunds(), {
    approval: { approvers: ['group:default/platform'] },
  });
  await open(rita, pageOf(name));
  await expect(step(rita, 'Approval Waiting')).toBeVisible();
  await rita.getByRole('button', { name: 'Stop', exact: true }).click();
  await confirm(rita, 'Stop');

  await open(petra, `/agent-workloads?q=${name}`);
  await petra.getByRole('row').getByRole('link').first().click();
  await petra.getByRole('button', { name: 'Run again', exact: true }).click();
  await confirm(petra, 'Run again');
  await expect(step(petra, 'Approval Waiting')).toBeVisible();
  await openTab(petra, 'Gate');
  await expect(
    petra.getByText('You can’t approve your own request.'),
  ).toBeVisible();

  await rita.getByRole('button', { name: 'More actions' }).click();
  await rita.getByRole('menuitem', { name: /^Delete/ }).click();
  await confirm(rita, 'Delete');
  await open(rita, `/agent-workloads?q=${name}`);
  await expect(rita.getByText('No matching results')).toBeVisible();
});
