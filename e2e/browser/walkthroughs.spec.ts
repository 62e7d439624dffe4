import { writeFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { createFailedJob } from '../../scripts/lib/createFailedJob';
import { hasEnded, isWaiting, Person } from '../Person';
import { aRequester, PORTAL } from './asking';
import { EmbeddedApi } from './EmbeddedApi';
import { open } from './portal';
import { applyRefunds, runRefunds } from './refunds';
import { choose } from './templates';
import { waitForRun } from './waitForRun';
import { Walkthrough } from './Walkthrough';

// Each test has a window of its own, because it switches users.
test.use({
  actionTimeout: 30_000,
  contextOptions: { reducedMotion: 'reduce' },
});
test.describe.configure({ timeout: 600_000 });

async function describeAnalysis(page: Page, docs: Walkthrough): Promise<void> {
  await docs.select('Launch a run', 'link');
  await docs.fill('Pipeline', 'Visual analysis');
  // Other tests create environments with the same pipeline.
  await docs.select(
    'Visual analysis',
    page.getByRole('option', { name: 'Example environment' }),
  );
  await docs.fill('Objective');
  for (const [index, url] of docs.readValues('URLs').entries()) {
    if (index > 0) await docs.select('Add URL');
    await docs.fill(`URL ${index + 1}`, url);
  }
}

async function repairBackup(page: Page, docs: Walkthrough): Promise<void> {
  // `npm start` creates this job. No scheduled run may repair it during the test.
  await createFailedJob(new EmbeddedApi().server, {
    schedules: [`0 ${(new Date().getUTCHours() + 12) % 24} * * *`],
  });
  await docs.switchUser('Petra Lind');
  await docs.select('Notifications', 'link');
  const title = 'Failing: nightly-backup in team-platform';
  await expect(async () => {
    await page.reload();
    await expect(page.getByText(title)).toBeVisible({ timeout: 15_000 });
  }).toPass();
  await docs.select(title, page.getByRole('link'));
  await expect(
    page.getByText(docs.read(/It says `(.*?)`/)).first(),
  ).toBeVisible();
  await page
    .locator('a[href*="/cron-workflows/"]')
    .filter({ hasText: docs.read(/the link `(.*?)`/) })
    .first()
    .click();
  await docs.select('Run now');
  await docs.select('Run now', page.getByRole('dialog').getByRole('button'));
  await expect(page).not.toHaveURL(/\/cron-workflows\//);
  await waitForRun(page, hasEnded);
  await docs.select('Runs', 'link');
  await docs.select('Jobs', 'tab');
  await docs.see('Healthy', page.getByRole('row', { name: /nightly-backup/ }));
}

test('Your first run', async ({ page }) => {
  const docs = new Walkthrough(page, 'tutorial/first-run.md');
  // `npm start` launches this example.
  const refunds = await runRefunds(await applyRefunds());
  await docs.signIn('Rita Reyes');
  await docs.select('Runs', 'link');
  await docs.select('Launch a run', 'link');
  await docs.fill('Pipeline', 'Publish the sales report');
  await docs.select('Publish the sales report', page.getByRole('option'));
  await expect(page.getByText('it runs without approval')).toBeVisible();
  await docs.select('Launch');
  await docs.see('Overview', 'tab');
  await waitForRun(page, hasEnded);
  await expect(await docs.see('Outputs', 'region')).toContainText(
    docs.read(/the total, `(.*?)`/),
  );

  await docs.select('Runs', 'link');
  await docs.select('Launch a run', 'link');
  await docs.fill('Pipeline', 'Plan and apply');
  await docs.select('Plan and apply', page.getByRole('option'));
  await choose(page, /^Stack/i, docs.read(/stack\*\* set to `(.*?)`/));
  await docs.select('Launch');
  const upgrade = await waitForRun(page, isWaiting);

  await docs.switchUser('Adam Osei');
  await docs.openApproval('Plan and apply', upgrade);
  await expect(
    page.getByText('replica "orders-production-reports" will be destroyed'),
  ).toBeVisible();
  await docs.select('Approve');
  await waitForRun(page, hasEnded);

  await repairBackup(page, docs);

  await docs.switchUser('Adam Osei');
  await (await Person.signIn(PORTAL, 'adam')).until(refunds, isWaiting);
  await docs.openApproval('Refund the open complaints of this week', refunds);
  await page.getByRole('checkbox', { name: /Kim/ }).uncheck();
  await docs.see('No', page.getByRole('button', { name: /voucher/ }));
  await docs.select('Approve 4 actions');
  await waitForRun(page, hasEnded);
  await docs.select('Overview', 'tab');
  await docs.expectOutput(page.getByRole('log'));
  await expect(page.getByRole('log')).not.toContainText('Kim');
  docs.expectAllLabelsSeen();
});

test('Monitor a competitor’s prices', async ({ page }) => {
  const docs = new Walkthrough(
    page,
    'reference/visual-analysis.md',
    "Monitor a competitor's prices",
  );
  await docs.signIn('Rita Reyes');
  await describeAnalysis(page, docs);
  await docs.select('Parameters', 'button');
  await docs.fill('notify_threshold');
  await docs.see('analyze_site', page.locator('label'));
  await page.getByRole('button', { name: /^analyze_site/ }).click();
  await page
    .getByRole('option', {
      name: docs.readValues('analyze_site').join(),
      exact: true,
    })
    .click();
  await docs.see('follow_links', page.locator('label'));
  await docs.see('max_pages', 'textbox');
  await page.getByLabel(docs.read(/\| (.*?) +\| On,/)).check();
  await docs.select('Create schedule');
  await expect(page).toHaveURL(/\/schedules\/./);
  const schedule = new URL(page.url()).pathname;

  const runNow = async () => {
    await docs.select('Run now');
    await docs.select('Run now', page.getByRole('dialog').getByRole('button'));
    await expect(page).not.toHaveURL(/\/schedules\//);
  };
  await runNow();
  const nextMinute = new Date().setSeconds(61);
  await waitForRun(page, hasEnded);

  await expect(
    await page.request.post(docs.read(/curl -X POST '(.*)'/)),
  ).toBeOK();
  await docs.select('Runs', 'link');
  await docs.select('Jobs', 'tab');
  await page.locator(`a[href="${schedule}"]`).first().click();
  // A schedule starts at most one run per minute.
  await page.waitForTimeout(Math.max(0, nextMinute - Date.now()));
  await runNow();
  await waitForRun(page, hasEnded);

  const change = new RegExp(
    `Ridge 2 Tent.*${docs.read(/is ([\d.]+)% cheaper/)}`,
  );
  await docs.select('Outputs', 'tab');
  await expect(page.getByRole('region', { name: 'Report' })).toContainText(
    change,
  );
  await docs.select('Notifications', 'link');
  await expect(page.getByRole('tab', { name: 'Outputs' })).toBeHidden();
  await expect(page.getByText(change).first()).toBeVisible();
  docs.expectAllLabelsSeen();
});

test('Run your own agent', async ({ page }, testInfo) => {
  const docs = new Walkthrough(page, 'tutorial/your-agent.md');
  // The tutorial's path may have the developer's own script.
  const script = testInfo.outputPath('agent.py');
  writeFileSync(script, docs.readBlock('python'));
  await docs.signIn('Rita Reyes');
  await docs.chooseTemplate('Agent pipeline (step 2)');
  await docs.fill('Title');
  await page.getByRole('button', { name: /^Environment/ }).click();
  const environment = await docs.see(
    'Example environment',
    page.getByRole('option'),
  );
  await expect(page.getByRole('listbox')).not.toContainText('Sample changes');
  await environment.click();
  await docs.fill('Image');
  for (const field of ['Command', 'Command after the gate'])
    await docs.fill(
      field,
      docs
        .readValues(field)
        .join()
        .replace(docs.read(/Save this as `(.*)`/), `'${script}'`),
    );
  await docs.select('Review');
  await docs.select('Apply');

  await docs.select('Launch a run', 'link');
  const objective = docs.read(/Enter the objective `(.*)`/);
  await docs.fill('Objective', objective);
  await docs.select('Launch');
  const run = await waitForRun(page, isWaiting);
  await docs.select('Gate', 'tab');
  await expect(page.getByText('100.00 EUR').first()).toBeVisible();

  await docs.switchUser('Adam Osei');
  await docs.openApproval(objective, run);
  await docs.select('Edit', page.getByRole('button', { name: /Sam/ }));
  await page
    .getByRole('textbox', { name: 'amount' })
    .fill(docs.read(/amount to `(\d+)`/));
  await docs.select('Apply');
  await docs.select('Approve 2 actions');
  await waitForRun(page, hasEnded);
  await docs.select('Overview', 'tab');
  await docs.expectOutput(page.getByRole('tabpanel', { name: 'Overview' }));
  docs.expectAllLabelsSeen();
});

test('Change components with an agent: Try it', async ({ page }) => {
  const docs = new Walkthrough(page, 'how-to/change-components.md', 'Try it');
  await docs.signIn('Rita Reyes');
  await docs.select('Catalog', 'link');
  await docs.select('Orders API', page.getByRole('link'));
  await docs.select('Change with an agent', 'link');
  const objective = docs.read(/Enter `(.*?)`/);
  await docs.fill('Objective', objective);
  await expect(
    page.getByText(/^Needs 1 approval from Approvers/),
  ).toBeVisible();
  await docs.select('Launch');
  const run = await waitForRun(page, isWaiting);

  await docs.switchUser('Adam Osei');
  await docs.openApproval(objective, run);
  await docs.select('Approve');
  await waitForRun(page, hasEnded);
  await expect(page.getByText(/Pushed the branch/).first()).toBeVisible();
  docs.expectAllLabelsSeen();

  await open(page, '/catalog/default/component/orders-api');
  await expect(page.locator(`a[href$="/${run}"]`)).toBeVisible();
});

test('Add an approval step to a software template: Try it', async ({
  page,
}) => {
  const docs = new Walkthrough(page, 'how-to/template-approval.md', 'Try it');
  await aRequester();
  await docs.signIn('Rita Reyes');
  await docs.chooseTemplate('Example: database with an approval');
  const name = docs.read(/Enter `(.*?)`/);
  await docs.fill('Name', name);
  await docs.select('Review');
  await docs.select('Create');
  await expect(page.getByRole('link', { name: 'Open the gate' })).toBeVisible();

  await docs.switchUser('Petra Lind');
  await docs.select('Notifications', 'link');
  await page
    .getByRole('link', { name: `asks: New database ${name}` })
    .first()
    .click();
  await docs.select('Approve');
  await expect(page.getByText('You approved.')).toBeVisible();

  await docs.switchUser('Rita Reyes');
  await docs.select('Retry');
  await expect(
    page.getByText(`The database ${name} is created.`),
  ).toBeVisible();
  docs.expectAllLabelsSeen();
});
