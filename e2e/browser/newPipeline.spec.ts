import { expect } from '@playwright/test';
import { Person } from '../Person';
import { PORTAL } from './asking';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { open, test } from './portal';
import { choose, createFrom, openTemplate, pick, unfold } from './templates';

test('a team adds a pipeline to its environment, and a platform engineer changes both @exhaustive', async ({
  petra,
  rita,
}) => {
  test.setTimeout(300_000);
  const name = freshName('greeter');
  const namespace = freshName('team-agent');
  const cluster = new EmbeddedApi();
  await open(petra, '/create');
  await expect(
    petra.getByText(/^(Agent pipeline \(|Example: )/).first(),
  ).toHaveText('Agent pipeline (step 2)');
  await expect(petra.getByText('Launch an agent run')).toBeHidden();
  await openTemplate(petra, 'pipeline-environment');
  await petra.getByRole('textbox', { name: /^Title/ }).fill(namespace);
  await pick(petra, /^Owner/, 'Market Research');
  await unfold(petra, 'Details');
  await petra.getByRole('textbox', { name: /^Namespace/ }).fill(namespace);
  await unfold(petra, 'Services');
  // The services of Visual analysis, which is the schema's default, must not stay.
  await expect(petra.getByText('Model for reports')).toBeVisible();
  await petra.getByRole('radio', { name: 'Our own agents' }).click();
  await expect(petra.getByRole('radio', { name: 'No model' })).toBeChecked();
  await expect(
    petra.getByRole('radio', { name: /^Install|MinIO/ }),
  ).toHaveCount(0);
  await createFrom(petra, 'is set up', 'Our own agents');
  expect((await cluster.everythingIn(namespace)).join()).not.toMatch(
    /workflowtemplates\/(?!agent-workloads-trial)|postgres|browser|litellm/,
  );
  const addPipeline = await petra
    .getByRole('link', { name: 'Add a pipeline' })
    .getAttribute('href');
  const platform = await Person.signIn(PORTAL, 'petra');
  await expect
    .poll(async () => (await platform.ask('/agent-workloads/setup')).text())
    .toContain(`The environment ${namespace} has what runs need`);

  await open(rita, addPipeline ?? '');
  const field = (label: RegExp) => rita.getByRole('textbox', { name: label });
  await field(/^Title/).fill(name);
  await expect(
    rita.getByRole('button', { name: /^Environment/ }),
  ).toContainText(namespace);
  await field(/^Image\W*$/).fill('node:26-slim');
  await field(/^Command\W*$/).fill('first');
  await field(/^Command after/).fill('act');
  await unfold(rita, 'Steps');
  await field(/^Secret after/).fill('crm-login');
  await unfold(rita, 'Parameters');
  await rita.getByRole('button', { name: 'Add Item' }).click();
  await field(/^Name/).fill('who');
  await choose(rita, /^Type/, 'Choice');
  await field(/^Choices/).fill('Noor\nSam');
  await createFrom(rita, `${name} was saved, but`);
  await expect(
    rita.getByText('The Secret crm-login does not exist.').first(),
  ).toBeVisible();
  const changePipeline = await rita
    .getByRole('link', { name: 'Change the pipeline' })
    .getAttribute('href');
  await rita.getByRole('link', { name: 'Launch a run' }).click();
  await rita.getByRole('button', { name: 'Parameters' }).click();
  await choose(rita, /^who/, 'Sam');

  // Petra isn't the pipeline's author, but an administrator.
  await open(petra, changePipeline ?? '');
  await petra.getByRole('textbox', { name: /^Command\W*$/ }).fill('second');
  await createFrom(petra, `${name} was saved, but`, 'Command: first → second');
  await expect(petra.getByRole('link', { name: 'Launch a run' })).toBeVisible();

  await open(
    petra,
    `/agent-workloads/change?cluster=embedded&namespace=${namespace}`,
  );
  await unfold(petra, 'Details');
  await expect(
    petra.getByRole('textbox', { name: /^Namespace/ }),
  ).not.toBeEditable();
  await unfold(petra, 'Services');
  await petra
    .getByRole('radiogroup')
    .filter({ hasText: 'No model' })
    .getByRole('radio', { name: 'Shared by the platform' })
    .click();
  // A reload loses nothing.
  await expect(petra).toHaveURL(/litellm%22%3A%22shared/);
  await petra.reload();
  await expect(
    petra.getByRole('listitem').filter({ hasText: '→' }),
  ).toContainText(['No model →']);
  await createFrom(petra, 'is set up', 'No model → Shared by the platform');
  const objects = await cluster.everythingIn(namespace);
  expect(objects).toContain('secrets/agent-workloads-litellm');
  expect(objects.filter(each => each.startsWith('workflowtemplates/'))).toEqual(
    ['workflowtemplates/agent-workloads-trial', `workflowtemplates/${name}`],
  );

  await openTemplate(petra, 'remove-environment');
  await choose(petra, /^Environment/, namespace);
  await petra.getByRole('textbox', { name: /^Type the name/ }).fill(namespace);
  await createFrom(petra, `The environment ${namespace} was removed`);
});
