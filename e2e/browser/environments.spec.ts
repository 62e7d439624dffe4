import { expect, type Locator, type Page } from '@playwright/test';
import { untilEntity, untilNoEntity } from './catalog';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { lose } from './lose';
import { SHOP_URL, open, openTab, step, test } from './portal';
import {
  choose,
  createFrom,
  next,
  openTemplate,
  pick,
  unfold,
} from './templates';

/** The steps of the shipped pipeline read web pages in Chrome. */
const PIPELINE = { timeout: 150_000 };

/** Fills in the fields that have no default. */
async function describeEnvironment(
  page: Page,
  title: string,
  owner = 'Market Research',
): Promise<void> {
  await page.getByRole('textbox', { name: /^Title/ }).fill(title);
  await pick(page, /^Owner/, owner);
  await page.getByRole('radio', { name: 'Visual analysis' }).click();
}

const nameNamespace = (page: Page, namespace: string) =>
  page.getByRole('textbox', { name: /^Namespace/ }).fill(namespace);

/** Expects that the browser has decoded the picture. This also tests the portal's content security policy. */
const expectDrawn = (picture: Locator) =>
  expect
    .poll(() =>
      picture.evaluate(image =>
        image instanceof HTMLImageElement ? image.naturalWidth : 0,
      ),
    )
    .toBeGreaterThan(100);

test('a new environment runs Visual analysis, is in the catalog until it is removed, and leaves its run in the archive', async ({
  petra,
  rita,
  adam,
}) => {
  test.setTimeout(600_000);
  const namespace = freshName('team-prices');
  const title = `Prices ${namespace.slice(-4)}`;
  const environment = `embedded.${namespace}`;
  const pipeline = `${environment}.visual-analysis-template`;
  const cluster = new EmbeddedApi();

  await openTemplate(petra, 'pipeline-environment');
  await describeEnvironment(petra, title);
  await unfold(petra, 'Details');
  await pick(petra, /^System/, 'Competitor Intelligence');
  await nameNamespace(petra, namespace);
  await expect(petra.getByText(/This name is available in/)).toBeVisible();
  await createFrom(
    petra,
    `Namespace ${namespace} in cluster embedded is set up`,
  );
  await expect(petra.getByRole('link', { name: /View runs/i })).toBeVisible();

  await expect(petra.getByText('The trial run passed.')).toBeVisible();
  // Petra isn't in the owner's team, but an administrator.
  await expect(petra.getByRole('link', { name: 'Launch a run' })).toBeVisible();

  // The cluster has the requested objects, and the Job is complete.
  const there = await cluster.everythingIn(namespace);
  expect(there).toContain('workflowtemplates/visual-analysis-template');
  expect(there).toContain('secrets/agent-workloads-s3');
  const prepared = await cluster.get<{
    items: { status: { succeeded?: number } }[];
  }>(`/apis/batch/v1/namespaces/${namespace}/jobs`);
  expect(prepared?.items.map(({ status }) => status.succeeded)).toEqual([1]);

  await openTemplate(rita, 'launch-workload');
  await choose(rita, /^Environment/, new RegExp(title));
  await expect(rita.getByRole('button', { name: /^Pipeline/ })).toContainText(
    'Visual analysis',
  );
  await next(rita);
  await rita
    .getByRole('textbox', { name: /^Objective/ })
    .fill('Compare the prices of this shop.');
  await rita
    .getByRole('textbox', { name: 'URL 1', exact: true })
    .fill(`${SHOP_URL}/alpine-outfitters/`);
  // It renders every page, which the first tutorial's test covers.
  await choose(rita, /^analyze_site/, /^No$/);
  await next(rita);
  // No run reaches this confidence, so people have to decide.
  await rita.getByRole('textbox', { name: /^Confidence/ }).fill('1.00');
  await createFrom(rita, /was launched in/);
  await rita.getByRole('link', { name: /Open the run/i }).click();
  await expect(rita).toHaveURL(
    new RegExp(`/agent-workloads/embedded/${namespace}/`),
  );
  const run = new URL(rita.url()).pathname;

  // The steps do not need the catalog.
  await untilEntity(petra, environment, title);
  await untilEntity(petra, pipeline, 'Visual analysis');

  // Steps turn green without a reload.
  await expect(step(rita, 'Read the sites Completed')).toBeVisible(PIPELINE);
  await expect(step(rita, 'Take screenshots Completed')).toBeVisible(PIPELINE);
  await expect(step(rita, 'Extract prices Completed')).toBeVisible(PIPELINE);
  await expect(step(rita, 'Approval Waiting')).toBeVisible(PIPELINE);
  await expect(step(rita, 'Write the report Not started')).toBeVisible();

  await openTab(rita, 'Gate');
  await expect(rita.getByText(/below the required/).first()).toBeVisible();
  await expect(
    rita.getByText('You can’t approve your own request.'),
  ).toBeVisible();
  await expect(rita.getByRole('button', { name: /^Approve/ })).toBeHidden();

  await open(adam, `${run}/gate`);
  const evidence = adam.getByRole('region', { name: 'Evidence' });
  await expect(evidence.getByRole('table').first()).toBeVisible();
  await expectDrawn(evidence.locator('img').first());
  await adam.getByRole('textbox', { name: /Comment/ }).fill('Go on.');
  await adam.getByRole('button', { name: 'Approve' }).click();
  await expect(adam.getByText('You approved.')).toBeVisible();

  // The requester's page updates without a reload.
  await openTab(rita, 'Overview');
  await expect(step(rita, 'Write the report Completed')).toBeVisible(PIPELINE);
  await expect(
    rita.getByRole('region', { name: 'Outputs' }).getByRole('article'),
  ).toContainText(/product/);
  await expect(
    rita.getByText('These prices are the baseline for the next run.').first(),
  ).toBeVisible();
  await openTab(rita, 'Outputs');
  const report = rita.getByRole('region', { name: 'Report' });
  await expect(
    report.getByRole('link', { name: /The table as CSV/ }),
  ).toBeVisible();
  // Pictures load when they come into sight.
  await report
    .getByRole('heading', { name: 'Screenshots' })
    .scrollIntoViewIfNeeded();
  await expectDrawn(report.getByRole('img', { name: /127\.0\.0\.1/ }).first());

  await open(rita, `/agent-workloads?namespace=${namespace}`);
  const row = rita.getByRole('row').filter({ has: rita.getByText(/Compare/) });
  await expect(row).toContainText('Completed');

  await open(petra, `/catalog/default/resource/${environment}`);
  await lose(
    petra,
    () => petra.getByRole('button', { name: 'Test this environment' }).click(),
    petra.getByText('Testing…'),
  );
  await petra.getByRole('link', { name: 'Remove', exact: true }).click();
  await petra.getByRole('textbox', { name: /^Type the name/ }).fill(namespace);
  await createFrom(
    petra,
    `The environment ${namespace} was removed`,
    /can’t be undone/,
  );

  expect(await cluster.everythingIn(namespace)).toEqual([]);
  await untilNoEntity(petra, environment);
  await untilNoEntity(petra, pipeline);
  // The archive keeps the run after its environment is gone.
  await open(rita, run);
  await expect(step(rita, 'Write the report Completed')).toBeVisible();
});

test('the review has the titles of the form, and no answers that people took back', async ({
  petra,
}) => {
  await openTemplate(petra, 'pipeline-environment');
  await describeEnvironment(petra, 'Review');
  await unfold(petra, 'Limits');
  await petra.getByLabel('Monthly budget').fill('70');
  await unfold(petra, 'Services');
  const select = (name: string) => petra.getByRole('radio', { name }).click();
  await select('Use my own S3 storage');
  await petra
    .getByRole('textbox', { name: /^S3 endpoint URL/ })
    .fill('https://taken.back');
  await petra
    .getByRole('radio', { name: 'Shared by the platform' })
    .first()
    .click();
  await select('Use my own database');
  await petra
    .getByRole('textbox', { name: /^Database DSN/ })
    .fill('postgresql://db.example/checkpoints');
  await petra.getByRole('button', { name: 'Review', exact: true }).click();
  await expect(
    petra.getByRole('row', { name: /Database credentials/ }),
  ).toContainText('existing');
  await expect(petra.getByRole('row', { name: /^PostgreSQL/ })).toContainText(
    'Use my own database',
  );
  await expect(
    petra.getByRole('row', { name: /^Monthly budget/ }),
  ).toContainText('70');
  await expect(petra.getByText('taken.back')).toBeHidden();
});

test('the form for a change environment asks about Git, and not about a database or browser', async ({
  petra,
}) => {
  await openTemplate(petra, 'pipeline-environment');
  await describeEnvironment(petra, 'Changes');
  await petra.getByRole('radio', { name: 'Change a component' }).click();
  await petra
    .getByRole('textbox', { name: /^Allowed repositories/ })
    .fill('https://git.example/acme');
  await expect(petra.getByText(/PostgreSQL|Browserless/)).toHaveCount(0);
  await petra.getByRole('button', { name: 'Review', exact: true }).click();
  const review = petra.getByRole('table');
  await expect(review).toContainText('Git provider');
  await expect(review).not.toContainText(/approvers|postgres/i);
});

test('somebody who may not create an environment learns that at once, and gets its manifests', async ({
  rita,
}) => {
  const namespace = freshName('team-rita');
  await openTemplate(rita, 'pipeline-environment');
  await expect(rita.getByText(/can still get the manifests/)).toContainText(
    'Only Platform can',
  );
  // An owner may enter the name of their own environment, but this one belongs to somebody else.
  await describeEnvironment(rita, 'Not hers to make', 'Approvers');
  await unfold(rita, 'Details');
  await nameNamespace(rita, 'agent-workloads-demo');
  await expect(
    rita.getByText(/already has this name\. Choose another/),
  ).toBeVisible();
  await nameNamespace(rita, 'Team_Prices');
  await expect(
    rita.getByText(/Use only lowercase letters, digits and dashes/),
  ).toBeVisible();
  await nameNamespace(rita, namespace);
  await expect(rita.getByText(/^No environment in .* this name/)).toBeVisible();
  await expect(
    rita.getByRole('radio', { name: 'Apply the environment now', exact: true }),
  ).toBeDisabled();
  await createFrom(rita, 'Nothing has been applied yet');
  await expect(rita.locator('code').last()).toContainText(`name: ${namespace}`);
  expect(await new EmbeddedApi().everythingIn(namespace)).toEqual([]);
});
