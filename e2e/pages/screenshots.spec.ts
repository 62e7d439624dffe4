/**
 * `npm run screenshots`: takes the images in the docs. They show only the samples of `npm start`, after steps that a
 * reader can repeat. The tests run in order, and later images show the runs of earlier tests.
 */
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { LOADING, settle } from '../browser/accessibility';
import { PORTAL } from '../browser/asking';
import { open, step, test } from '../browser/portal';
import { pageOf } from '../browser/refunds';
import { choose, openTemplate, pick } from '../browser/templates';
import { hasEnded, Person, refOf } from '../Person';

const { DOCS_IMAGES = 'docs/images' } = process.env;
const WARNINGS = 'main .MuiAlert-root:is([class*=Warning], [class*=Error])';
const VIEWPORT = { width: 1280, height: 900 };
const RUN = { timeout: 120_000 };

test.describe.configure({ mode: 'default' });
test.use({ viewport: VIEWPORT, actionTimeout: 30_000 });

const button = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true });

const see = (page: Page, text: string | RegExp) =>
  expect(page.getByText(text).first()).toBeVisible();

async function save(
  page: Page,
  file: string,
  { warns = false, top = 0, height = VIEWPORT.height } = {},
): Promise<void> {
  await expect(page.locator(LOADING)).toHaveCount(0);
  await page.mouse.move(0, 0);
  await page.evaluate(y => window.scrollTo(0, y), top);
  await settle(page);
  await page.screenshot({
    path: join(DOCS_IMAGES, file),
    clip: { x: 0, y: 0, width: VIEWPORT.width, height },
    animations: 'disabled',
  });
  // Readers would take an unexpected warning for a fault of the product.
  if (!warns) await expect(page.locator(WARNINGS)).toHaveCount(0);
}

async function openLaunchForm(page: Page, pipeline: string): Promise<void> {
  await open(page, '/agent-workloads/launch');
  await pick(page, /^Pipeline/, pipeline);
}

/** Rita launches Refunds, and Adam approves. */
async function approveRefunds(
  name: string,
  objective: string,
  complaints: 'all' | 'routine',
): Promise<void> {
  const rita = await Person.signIn(PORTAL, 'rita');
  const adam = await Person.signIn(PORTAL, 'adam');
  await rita.client.launch(
    {
      ...refOf(name),
      objective,
      pipeline: { name: 'refunds' },
      parameters: { complaints },
    },
    { idempotencyKey: `launch-${name}` },
  );
  await adam.decide(name, {
    decision: 'approve',
    onPage: true,
    ...(complaints === 'all' && { selection: { answers: { voucher: false } } }),
  });
  await rita.until(name, hasEnded);
}

test('new-environment.png', async ({ petra }) => {
  await openTemplate(petra, 'pipeline-environment');
  await see(petra, 'What will run here?');
  await save(petra, 'new-environment.png');
});

test('launch.png and failed-run.png', async ({ rita }) => {
  await openLaunchForm(rita, 'Publish the sales report');
  await choose(rita, /^env/, 'production');
  await see(rita, 'waits for approval before it starts');
  await save(rita, 'launch.png');

  await choose(rita, /^env/, 'staging');
  await choose(rita, /^fail-first-try/, 'true');
  await button(rita, 'Launch').click();
  await expect(
    rita
      .getByRole('region', { name: 'publish failed' })
      .getByRole('log')
      .getByText('503 Service Unavailable'),
  ).toBeVisible(RUN);
  await expect(button(rita, 'Retry').first()).toBeVisible();
  await save(rita, 'failed-run.png');
});

test('connected-gate.png', async ({ rita, adam }) => {
  await openLaunchForm(rita, 'Plan and apply');
  await choose(rita, /^stack/, 'production');
  await button(rita, 'Launch').click();
  await expect(step(rita, 'approve Waiting')).toBeVisible(RUN);

  await open(adam, `${new URL(rita.url()).pathname}/gate`);
  await see(adam, 'will be destroyed');
  await save(adam, 'connected-gate.png');
});

test('run.png and release.png', async ({ rita, adam, petra }) => {
  await openLaunchForm(rita, 'Release to production');
  await rita.getByRole('textbox', { name: /^version/ }).fill('2.5.0');
  await button(rita, 'Launch').click();
  await expect(step(rita, 'staging / approve Waiting')).toBeVisible(RUN);
  const gate = `${new URL(rita.url()).pathname}/gate`;
  await open(adam, gate);
  await button(adam, 'Approve').click();
  await expect(step(rita, 'production / approve Waiting')).toBeVisible(RUN);
  await step(rita, 'staging / deploy Completed').click();
  await expect(rita.getByRole('log')).toContainText('Deployed 2.5.0');
  await save(rita, 'run.png', { height: 620 });
  await open(petra, gate);
  await petra.getByRole('textbox', { name: /^Comment/ }).fill('Staging works.');
  await button(petra, 'Approve').click();

  await open(adam, gate);
  await see(adam, 'Waiting for 1 approval from Release Managers');
  await save(adam, 'release.png', { height: 690 });
  // Later images show the inbox without it.
  await button(adam, 'Approve').click();
  await expect(step(rita, 'production / deploy Completed')).toBeVisible(RUN);
});

test('schedule.png', async ({ rita }) => {
  await openLaunchForm(rita, 'Publish the sales report');
  await rita.getByLabel('Repeat on a schedule').check();
  await button(rita, 'Create schedule').click();
  await expect(button(rita, 'Run now')).toBeVisible();
  await see(rita, 'Next runs');
  await save(rita, 'schedule.png');
});

test('batch.png', async ({ rita }) => {
  await open(rita, '/catalog/default/component/orders-api');
  await rita.getByRole('link', { name: 'Change with an agent' }).click();
  await rita
    .getByRole('textbox', { name: /^Objective/ })
    .fill('Upgrade to Node.js 26');
  await pick(rita, 'System', 'online-shop');
  await button(rita, 'Add 2').click();
  await button(rita, 'Launch all 3').click();
  await expect(button(rita, 'Waiting 2')).toBeVisible(RUN);
  await expect(button(rita, 'Nothing to change 1')).toBeVisible(RUN);
  // Nobody approves, because a pushed change shows the path of this checkout.
  await save(rita, 'batch.png');
});

test('there are approved refunds', async () => {
  await approveRefunds(
    'last-week',
    'Refund the complaints of last week',
    'all',
  );
  await approveRefunds('routine', 'Refund the routine complaints', 'routine');
});

test('rule-form.png', async ({ petra }) => {
  await open(petra, `${pageOf('routine')}/gate`);
  await petra
    .getByRole('button', { name: /^Auto-approve actions like this/ })
    .first()
    .click();
  await see(petra, /Would have approved/);
  await save(petra, 'rule-form.png');
});

test('policy.png', async ({ petra }) => {
  await open(
    petra,
    '/agent-workloads/pipelines/embedded/agent-workloads-demo/refunds/policy',
  );
  await button(petra, 'Amount limit').click();
  await button(petra, 'Try').click();
  await see(petra, /All \d+ tests passed/);
  await see(petra, '1 of the last 2 gates');
  const top = await petra
    .getByRole('textbox', { name: 'Policy of this pipeline' })
    .evaluate(editor => editor.getBoundingClientRect().top + window.scrollY);
  await save(petra, 'policy.png', { top: top - 120 });
});

test('gate.png', async ({ adam }) => {
  await open(adam, pageOf('refunds'));
  await see(adam, 'T-5');
  await save(adam, 'gate.png');
});

test('approvals.png', async ({ adam }) => {
  await open(adam, '/agent-workloads/approvals');
  await see(adam, /^Open to /);
  await adam
    .getByRole('listitem')
    .filter({ hasText: 'Plan and apply' })
    .getByRole('checkbox')
    .waitFor();
  await save(adam, 'approvals.png');
});

test('emergency-stop.png', async ({ petra }) => {
  await open(petra, '/agent-workloads');
  await button(petra, 'Emergency stop').click();
  const dialog = petra.getByRole('dialog');
  await dialog.getByLabel('One pipeline').check();
  await pick(petra, 'Pipeline', 'Refunds');
  await dialog.getByLabel('Reason').fill('It refunds some orders twice.');
  await see(petra, 'Stop pipeline');
  await save(petra, 'emergency-stop.png');
});

test('setup.png', async ({ petra }) => {
  await open(petra, '/agent-workloads/setup');
  await see(petra, 'The cluster answers');
  await save(petra, 'setup.png');
});
