import type { Page } from '@playwright/test';
import { TASK, unfold } from '../../browser/templates';
import { isWaiting, refOf, type People, type Person } from '../../Person';
import {
  ACT_COMMAND,
  GENERATED_PIPELINE,
  launchVouchers,
  PROPOSE_COMMAND,
  WAITING,
} from './vouchers';

const DEFAULTS = { customer: 'Noor', amount: '10 EUR' };

/** Submits the form behind Add a pipeline. */
export async function generatePipeline(
  author: Person,
  page: Page,
  pipeline: string,
): Promise<void> {
  const field = (name: RegExp) => page.getByRole('textbox', { name }).last();
  const press = (name: string) =>
    page.getByRole('button', { name, exact: true }).click();
  const { cluster, namespace } = refOf(pipeline);
  const formData = JSON.stringify({ cluster, namespace });
  const query = new URLSearchParams({ formData });
  await author.untilTemplate('new-pipeline');
  await page.goto(`/create/templates/default/new-pipeline?${query}`);
  await field(/^Title/).fill(pipeline);
  await field(/^Image\W*$/).fill('node:24-slim');
  await field(/^Command\W*$/).fill(PROPOSE_COMMAND);
  await field(/^Command after/).fill(ACT_COMMAND);
  await unfold(page, 'Parameters');
  for (const [name, value] of Object.entries(DEFAULTS)) {
    await press('Add Item');
    await field(/^Name/).fill(name);
    await field(/^Default/).fill(value);
  }
  await press('Review');
  await press('Apply');
  await page.getByText(`${pipeline} is ready.`).waitFor(TASK);
  await author.untilPipeline(pipeline);
}

/** Leaves a pipeline that Rita generated, and a run that waits. Its gate expires after 30 minutes, which must last for the rest of the recording and for its tests. */
export async function runGeneratedPipeline(
  { rita }: People,
  page: Page,
): Promise<void> {
  await generatePipeline(rita, page, GENERATED_PIPELINE);
  await launchVouchers(rita, WAITING);
  await rita.until(WAITING, isWaiting);
}
