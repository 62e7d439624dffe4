import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { parse } from 'yaml';
import { hasEnded, Person } from '../Person';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { open, test } from './portal';
import { choose, createFrom, openTemplate } from './templates';

const PIPELINE = join(__dirname, '../../examples/approvals/pipeline.yaml');
const PIPELINES =
  '/apis/argoproj.io/v1alpha1/namespaces/agent-workloads-demo/workflowtemplates';

/** `npm start` has applied it already. */
async function applyPipeline(cluster = new EmbeddedApi()): Promise<void> {
  if (!(await cluster.get(`${PIPELINES}/approvals`)))
    await cluster.create(PIPELINES, parse(readFileSync(PIPELINE, 'utf8')));
}

/** The link of our frontend module, on the task's page. */
const selectRetry = (page: Page) =>
  page.getByTestId('output-box').getByRole('button', { name: 'Retry' }).click();

test('a template waits for a decision, and goes on with the answer of the approver', async ({
  rita,
  petra,
}) => {
  await applyPipeline();
  const name = freshName('orders');
  await openTemplate(rita, 'approval-question');
  await rita.getByRole('textbox', { name: /^Name/ }).fill(name);
  await createFrom(
    rita,
    /This task waits. The request still needs 1 approval from Platform/,
  );
  await expect(rita.getByText(/Error/)).toHaveCount(0);
  const task = new URL(rita.url()).pathname;
  const gate = rita.getByRole('link', { name: 'Open the gate' });

  await open(petra, (await gate.getAttribute('href')) ?? '');
  await expect(
    petra.getByRole('link', { name: 'Open the task of the template' }),
  ).toHaveAttribute('href', task);
  await choose(petra, /Where should it run/, 'us-east');
  await petra.getByRole('button', { name: /^Approve/ }).click();
  await expect(petra.getByText('You approved.')).toBeVisible();
  await expect(
    petra.getByText('Approved. Retry finishes the task'),
  ).toBeVisible();
  await expect(petra.getByRole('button', { name: 'Retry' })).toBeHidden();

  await rita.reload();
  await expect(
    rita.getByText(/^The request was (approved|answered)/),
  ).toBeVisible();
  await selectRetry(rita);
  await expect(
    rita.getByText(`The database ${name} is created in us-east with 100 GB.`),
  ).toBeVisible();
});

for (const [decision, says] of [
  ['reject', /Rejected by Petra Lind: Too large\./],
  ['sendBack', /Sent back by Petra Lind: Too large\./],
  ['none', /Nobody decided before/],
] as const)
  test(`a template says why it does not go on: ${decision}`, async ({
    rita,
  }) => {
    await applyPipeline();
    await openTemplate(rita, 'approval-one-person');
    await rita.getByRole('textbox', { name: /^Name/ }).fill(freshName('db'));
    if (decision === 'none')
      await choose(rita, /Time to decide/, /^30 seconds/);
    await createFrom(
      rita,
      /This task waits. The request still needs 1 approval from Platform/,
    );

    const path = await rita
      .getByRole('link', { name: 'Open the gate' })
      .evaluate((link: HTMLAnchorElement) => link.pathname);
    const workload = path.split('/').at(-2) ?? '';
    const petra = await Person.signIn(new URL(rita.url()).origin, 'petra');
    if (decision === 'none') await petra.until(workload, hasEnded);
    else await petra.decide(workload, { decision, comment: 'Too large' });

    await selectRetry(rita);
    await expect(rita.getByText(says).first()).toBeVisible();
  });
