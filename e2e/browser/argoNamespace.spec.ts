import { expect, test } from '@playwright/test';
import { GitOpsTool } from '../gitops/GitOpsTool';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { open, USERS, signIn } from './portal';
import { choose, createFrom, openTemplate, pick, TASK } from './templates';
import { Walkthrough } from './Walkthrough';

// The test has a window of its own, because it switches users.
test.use({
  actionTimeout: 30_000,
  contextOptions: { reducedMotion: 'reduce' },
});

test('Give a team an Argo namespace: Try it', async ({ page }) => {
  const docs = new Walkthrough(
    page,
    'how-to/create-argo-namespaces.md',
    'Try it',
  );
  const namespace = docs.read(/name becomes `(.*?)`/);
  await docs.signIn('Petra Lind');
  await docs.chooseTemplate('Argo namespace');
  await docs.enter('Title');
  await docs.select('Owner', 'textbox');
  await docs.select('Platform', page.getByRole('option'));
  await expect(page.getByText('This name is available')).toBeVisible();
  await docs.select('Review');
  await docs.select('Create');
  await expect(page.getByText(docs.read(/Wait for "(.*?)"/))).toBeVisible(TASK);

  await new GitOpsTool(
    process.env.KUBECONFIG ?? '.agent-workloads/kubeconfig',
  ).kubectl(['apply', '-n', namespace, '-f', '-'], docs.readBlock('yaml'));

  await docs.select('Launch the example', 'link');
  await expect(page.getByRole('textbox', { name: /^Message/i })).toHaveValue(
    'Hello',
  );
  await pick(page, /^Pipeline/, 'Close the books');
  await choose(page, /^Env/i, 'production');
  await expect(
    page.getByText(/waits for approval before it starts/),
  ).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText(/agent\b/i);
  await docs.select('Launch');
  await expect(page).toHaveURL(new RegExp(`/embedded/${namespace}/`));
  const run = new URL(page.url()).pathname;

  await docs.switchUser('Adam Osei');
  await docs.select('Approvals', 'link');
  await expect(page).toHaveURL(/\/approvals$/);
  await open(page, `/agent-workloads/approvals?q=${run.split('/').at(-1)}`);
  await docs.select('Close the books', 'link');
  await docs.select('Approve');
  await expect(page.getByText(/^Approved/).first()).toBeVisible();
  await open(page, run);
  await expect(
    page.getByRole('main').getByText('Completed').first(),
  ).toBeVisible();
});

test('somebody who may not create an Argo namespace learns whom to ask, and gets its manifests', async ({
  browser,
}) => {
  const namespace = freshName('jobs-rita');
  const rita = await signIn(browser, USERS.requester);
  await openTemplate(rita, 'argo-namespace');
  await rita.getByRole('textbox', { name: /^Title/ }).fill(namespace);
  await pick(rita, /^Owner/, 'Market Research');
  await expect(rita.getByText(/^Only Platform can/)).toBeVisible();
  await expect(
    rita.getByRole('radio', { name: 'Create the namespace now' }),
  ).toBeDisabled();
  await createFrom(rita, 'Nothing has been applied yet');
  await expect(rita.locator('code').last()).toContainText(`name: ${namespace}`);
  expect(await new EmbeddedApi().everythingIn(namespace)).toEqual([]);
  await rita.context().close();
});
