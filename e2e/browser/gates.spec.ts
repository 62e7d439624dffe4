import { expect, type Page } from '@playwright/test';
import { USERS, open, test } from './portal';
import { applyRefunds, pageOf, runRefunds } from './refunds';

const APPROVERS = 'group:default/approvers';
const PLATFORM = 'group:default/platform';

const gateOf = async (spec: object): Promise<string> =>
  `${pageOf(await runRefunds(await applyRefunds(), spec))}/gate`;

async function approve(page: Page, actions: number) {
  // The page forgets an approval that was withdrawn.
  await expect(page.getByText('You approved.')).toBeHidden();
  const name = new RegExp(`^Approve ${actions} actions`);
  await page.getByRole('button', { name }).click();
  await expect(page.getByText('You approved.')).toBeVisible();
}

async function expectDone(page: Page, actions: number) {
  const outcome = page.getByRole('region', { name: 'Outputs' });
  await expect(outcome.getByText('Completed', { exact: true })).toHaveCount(
    actions,
  );
}

// It waits for the shortest deadline that a gate can have, so it starts before the others.
test('more people can decide after the first deadline', async ({
  adam,
  rita,
}) => {
  const gate = await gateOf({
    approval: {
      approvers: [PLATFORM],
      onTimeout: 'Escalate',
      escalateTo: [APPROVERS],
    },
    timeouts: { suspendGate: 30 },
  });
  await open(rita, gate);
  await expect(
    rita.getByText('You are not an approver of this gate.'),
  ).toBeVisible();
  await open(adam, gate);
  await expect(adam.getByText(/^There is no run “/)).toBeVisible();
  await expect(rita.getByText(/more people can decide now/)).toBeVisible({
    timeout: 60_000,
  });
  await open(adam, gate);
  await approve(adam, 5);
  await expectDone(adam, 5);
});

test('two people of different groups approve together, and one of them changes their mind', async ({
  adam,
  petra,
}) => {
  const gate = await gateOf({
    approval: {
      approvers: [APPROVERS],
      requiredApprovals: 2,
      mustInclude: [PLATFORM],
    },
  });
  await open(adam, gate);
  // The page above it still grows, so a click could miss it.
  await adam
    .locator('summary', { hasText: 'Rules and details' })
    .press('Enter');
  await expect(adam.getByText(/member of .* must approve/)).toBeVisible();
  await approve(adam, 5);
  await expect(adam.getByText(/^Waiting for 1 approval/)).toBeVisible();
  await adam.getByRole('button', { name: 'Withdraw my approval' }).click();
  await expect(adam.getByText('withdrew their approval')).toBeVisible();
  await approve(adam, 5);

  await open(petra, gate);
  await approve(petra, 5);
  await expectDone(petra, 5);
});

test('an approver asks another one, who sends the proposal back, and approves the next one', async ({
  petra,
  adam,
}) => {
  const gate = await gateOf({
    approval: { approvers: [APPROVERS, PLATFORM] },
  });
  await open(petra, gate);
  await petra.getByRole('button', { name: 'Assign someone else' }).click();
  await petra.getByRole('textbox', { name: 'Assignee' }).fill('adam');
  await petra.getByRole('option', { name: USERS.approver }).click();
  await expect(petra.getByText(/^Assigned to Adam Osei/)).toBeVisible();

  await open(adam, gate);
  await expect(adam.getByText('Assigned to you.')).toBeVisible();
  await adam
    .getByRole('textbox', { name: 'Comment' })
    .fill('Only small refunds, please');
  await adam
    .getByRole('region', { name: '5 proposed actions' })
    .getByRole('listitem')
    .getByRole('checkbox')
    .last()
    .uncheck();
  await adam.getByRole('button', { name: 'Send back' }).click();
  await expect(adam.getByText('You sent it back.')).toBeVisible();

  await expect(
    adam.getByRole('region', { name: 'What will happen' }),
  ).toContainText('Only small refunds, please');
  await expect(
    adam.getByRole('region', { name: '4 proposed actions' }),
  ).toContainText('1 action of the last attempt is gone');
  await expect(
    adam.getByText(/excluded this before|Requested: 1 action excluded/),
  ).toBeVisible();
  await approve(adam, 4);
  await expectDone(adam, 4);
});
