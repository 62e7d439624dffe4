import { expect, type Locator, type Page } from '@playwright/test';
import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasEnded, Person } from '../Person';
import { PORTAL } from './asking';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { open, step, test } from './portal';
import { applyRefunds } from './refunds';
import { createFrom, openTemplate, pick } from './templates';

const button = (parent: Page | Locator, name: string) =>
  parent.getByRole('button', { name, exact: true });

async function launch(
  page: Page,
  pipeline: string,
  warning?: string,
): Promise<string> {
  await open(page, '/agent-workloads/launch');
  await pick(page, /^Pipeline/, pipeline);
  await page.getByRole('textbox', { name: /^Objective/ }).fill('Pay back');
  // Adam is the only approver, so the form warns him first.
  if (warning) await expect(page.getByText(warning)).toBeVisible();
  await button(page, 'Launch').click();
  await expect(step(page, 'Approval Waiting')).toBeVisible();
  return new URL(page.url()).pathname;
}

test('a team controls its environment, and shares it with the launchers that it lists', async ({
  petra,
  adam,
  rita,
}) => {
  test.setTimeout(480_000);
  const namespace = freshName('team-shared');
  const cluster = new EmbeddedApi();
  const configMap = `/api/v1/namespaces/${namespace}/configmaps/agent-workloads-environment`;
  const readLaunchers = async () =>
    (
      await cluster.get<{ metadata: { annotations: Record<string, string> } }>(
        configMap,
      )
    )?.metadata.annotations[ANNOTATIONS.launchers];
  const change = `/agent-workloads/change?cluster=embedded&namespace=${namespace}`;

  await openTemplate(petra, 'pipeline-environment');
  await petra.getByRole('textbox', { name: /^Title/ }).fill(namespace);
  await pick(petra, /^Owner/, 'Approvers');
  await petra.getByRole('radio', { name: 'Our own agents' }).click();
  await createFrom(petra, 'The trial run passed.');
  const pipeline = await applyRefunds(
    file => file.replace('/market-research', '/approvers'),
    { namespace },
  );
  await (await Person.signIn(PORTAL, 'adam')).untilPipeline(pipeline);
  const adamsRun = await launch(adam, pipeline, 'Check before you launch');

  const pipelinePage = `/agent-workloads/pipelines/embedded/${namespace}/${pipeline}`;
  await open(rita, `${pipelinePage}/runs`);
  await expect(rita.getByText(/^Only Approvers can launch/)).toBeVisible();
  await expect(rita.getByText('No runs to show')).toBeVisible();
  await open(rita, `${pipelinePage}/policy`);
  await expect(rita.getByText(/^Only Approvers .*policy/)).toBeVisible();
  await open(rita, adamsRun);
  await expect(rita.getByRole('link', { name: 'Approvers' })).toBeVisible();
  await expect(rita.getByRole('main')).not.toContainText('Pay back');

  // The upgrade step for an existing environment.
  await cluster.patch(`${configMap}?fieldManager=kubectl-annotate`, {
    metadata: {
      annotations: {
        [ANNOTATIONS.launchers]: 'group:default/market-research, nightly-job',
      },
    },
  });
  await open(petra, change);
  await expect(button(petra, 'the service nightly-job')).toBeVisible();
  await pick(petra, /^Launchers/, 'Every signed-in user');
  await createFrom(petra, 'The trial run passed.', 'Launchers');
  expect(await readLaunchers()).toBe(
    'group:default/market-research,nightly-job,*',
  );
  await launch(rita, pipeline);
  await open(rita, `${pipelinePage}/runs`);
  await expect(rita.getByRole('link', { name: 'Pay back' })).toHaveCount(1);

  await open(adam, '/agent-workloads');
  await button(adam, 'Emergency stop').click();
  const dialog = adam.getByRole('dialog');
  await expect(dialog.getByLabel('One namespace')).toBeChecked();
  await expect(dialog.getByLabel('Everything')).toBeHidden();
  await dialog.getByRole('textbox', { name: 'Namespace' }).click();
  await expect(adam.getByRole('option', { name: namespace })).toBeVisible();
  await expect(
    adam.getByRole('option', { name: 'team-platform' }),
  ).toBeHidden();
  await adam.getByRole('option', { name: namespace }).click();
  await dialog.getByLabel('Reason').fill('It pays twice');
  await button(dialog, 'Stop namespace').click();
  const banner = { name: `Emergency stop: namespace ${namespace}` };
  try {
    await expect(adam.getByRole('region', banner)).toBeVisible();
    await open(rita, `${pipelinePage}/runs`);
    await expect(rita.getByRole('region', banner)).toContainText(
      /Only Approvers.* can release/,
    );
    await expect(
      button(rita.getByRole('region', banner), 'Release'),
    ).toBeHidden();
  } finally {
    // After a failure, the banner must not stay on the lists of other journeys.
    await button(adam.getByRole('region', banner), 'Release').click();
    await button(dialog, 'Release').click();
  }
  await expect(adam.getByText('Nothing was restarted')).toBeVisible();

  await open(petra, change);
  const launchers = petra.getByRole('textbox', { name: /^Launchers/ });
  await expect(button(petra, 'Every signed-in user (*)')).toBeVisible();
  for (let left = 3; left > 0; left -= 1) await launchers.press('Backspace');
  await launchers.press('Escape');
  await createFrom(petra, 'The trial run passed.', 'Launchers');
  expect(await readLaunchers()).toBe('');
  await open(rita, `${pipelinePage}/runs`);
  await expect(rita.getByText(/^Only Approvers can launch/)).toBeVisible();
});

test("another team sees a job's steps, and learns whom to ask for the rest", async ({
  rita,
}) => {
  const run = {
    cluster: 'embedded',
    namespace: 'team-platform',
    name: freshName('sales'),
  };
  const petra = await Person.signIn(PORTAL, 'petra');
  await petra.client.launch(
    {
      ...run,
      objective: 'Publish the sales report',
      pipeline: { name: 'sales-report' },
    },
    { idempotencyKey: run.name },
  );
  await petra.until(run, hasEnded);

  await open(rita, `/agent-workloads/embedded/team-platform/${run.name}`);
  await step(rita, 'export Completed').click();
  await expect(
    rita.getByText('Only Platform can read these logs'),
  ).toBeVisible();
  await expect(rita.getByRole('main')).not.toContainText(
    /2171750|agentworkload\.|group:default/,
  );
  await expect(button(rita, 'Run again')).toBeHidden();
  await button(rita, 'More actions').click();
  await expect(rita.getByRole('menuitem', { name: /^Delete/ })).toContainText(
    'Only Platform can',
  );
  await expect(rita.getByRole('menu')).not.toContainText('Emergency stop');
});
