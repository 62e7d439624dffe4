import type { AgentWorkloadSchedule } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { expect } from '@playwright/test';
import { applyLaunchableRefunds } from './asking';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { open, test } from './portal';
import { pick } from './templates';

/** Its next time can be a minute away. But a schedule that missed its last time launches at once. */
async function missOneTime(name: string): Promise<void> {
  const cluster = new EmbeddedApi();
  const path = `/apis/agent-workloads.io/v1alpha1/namespaces/agent-workloads-demo/agentworkloadschedules/${name}`;
  await expect(async () => {
    const schedule = await cluster.get<AgentWorkloadSchedule>(path);
    const text = schedule?.status?.observedTimes?.text;
    const since = new Date(Date.now() - 60_000).toISOString();
    await cluster.patch(`${path}/status`, {
      status: { observedTimes: { text, since } },
    });
  }).toPass();
}

test('a person repeats a workload, and it is launched at its time until they suspend it', async ({
  rita,
}) => {
  const pipeline = await applyLaunchableRefunds();
  const name = freshName('every-minute');
  await open(rita, '/agent-workloads/launch?repeat=true');
  await pick(rita, /^Pipeline/, pipeline);
  await rita.getByRole('button', { name: 'Advanced' }).click();
  await rita.getByRole('textbox', { name: /^Name/ }).fill(name);
  await rita
    .getByRole('textbox', { name: /^Objective/ })
    .fill('Refund the complaints of the last minute.');
  await rita.getByRole('button', { name: /How often/ }).click();
  // While the menu grows, a click can start on one option and end on another.
  await rita
    .getByRole('option', { name: 'Custom cron expression' })
    .press('Enter');
  await rita
    .getByRole('textbox', { name: /Cron expression/ })
    .fill('* * * * *');
  await rita.getByRole('button', { name: 'Create schedule' }).click();
  await expect(rita).toHaveURL(new RegExp(`/schedules/.*/${name}`));

  await missOneTime(name);
  await rita
    .getByRole('link', { name: /^\d{4}-.* · Refund the complaints/ })
    .first()
    .click();
  await rita.getByRole('link', { name: 'on a schedule' }).click();
  await expect(rita.getByText('Next runs')).toBeVisible();

  const press = async (action: string) => {
    await rita.getByRole('button', { name: action, exact: true }).click();
    const dialog = rita.getByRole('dialog');
    await dialog.getByRole('button', { name: action, exact: true }).click();
    await expect(dialog).toBeHidden();
  };
  await press('Suspend');
  await expect(rita.getByText('The schedule is suspended.')).toBeVisible();
  await press('Delete');
  await expect(rita).toHaveURL(/\/schedules$/);
});
