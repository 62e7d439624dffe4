import { expect } from '@playwright/test';
import { Person } from '../Person';
import { PORTAL } from './asking';
import { EmbeddedApi } from './EmbeddedApi';
import { freshName } from './freshName';
import { open, openTab, step, test } from './portal';
import { choose, createFrom, next, openTemplate, pick } from './templates';

const PROPOSE = `who=$(node -p 'require(process.env.AGENT_DIR + "/in/request.json").parameters.who')
echo '{"actions": [{"id": "1", "title": "Greet '$who'", "parameters": {"who": "'$who'"}}]}' > $AGENT_DIR/out/proposal.json`;
const ACT = `node -p '"Hello " + require(process.env.AGENT_DIR + "/in/approved.json").actions[0].parameters.who'`;

test('an environment without a pipeline runs a team’s agent, and is changed and removed', async ({
  petra,
  rita,
}) => {
  test.setTimeout(300_000);
  const name = freshName('greeter');
  const namespace = freshName('team-agent');
  const cluster = new EmbeddedApi();
  await open(petra, '/create');
  await expect(
    petra.getByText(/^(New pipeline$|Example: )/).first(),
  ).toHaveText('New pipeline');
  await expect(petra.getByText('Launch an agent workload')).toBeHidden();
  await openTemplate(petra, 'pipeline-environment');
  await petra.getByRole('textbox', { name: /^Title/ }).fill(namespace);
  await pick(petra, /^Owner/, 'Market Research');
  await next(petra);
  await petra.getByRole('textbox', { name: /^Namespace/ }).fill(namespace);
  await expect(petra.getByText(/This name is available/)).toBeVisible();
  await next(petra);
  // The services of Visual analysis, which is selected so far, must not stay.
  await expect(petra.getByText('Model for reports')).toBeVisible();
  const back = petra.getByRole('button', { name: 'Back', exact: true });
  await back.click();
  await back.click();
  await petra.getByRole('radio', { name: 'None' }).click();
  await next(petra);
  await expect(petra.getByText(/This name is available/)).toBeVisible();
  await next(petra);
  await expect(petra.getByRole('radio', { name: 'No model' })).toBeChecked();
  await expect(
    petra.getByRole('radio', { name: /^Install|MinIO/ }),
  ).toHaveCount(0);
  await next(petra);
  await createFrom(petra, 'is set up', /No database.*No browser.*No model/);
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
  await field(/^Name/).fill(name);
  await field(/^Title/).fill('Greeter');
  await expect(
    rita.getByRole('button', { name: /^Environment/ }),
  ).toContainText(namespace);
  await next(rita);
  await field(/^Image\W*$/).fill('node:24-slim');
  await field(/^Command\W*$/).fill(PROPOSE);
  await field(/^Command after/).fill(ACT);
  await rita.getByRole('button', { name: 'Add Item' }).click();
  await field(/^Name/).fill('who');
  await choose(rita, /^Type/, 'Choice');
  await field(/^Choices/).fill('Noor\nSam');
  await next(rita);
  await createFrom(rita, `${name} is ready for those who may launch`);
  await expect(rita.getByText('kind: WorkflowTemplate')).toBeVisible();

  await rita.getByRole('link', { name: 'Launch a workload' }).click();
  await rita.getByRole('button', { name: 'Advanced' }).click();
  await field(/^Name/).fill(name);
  await field(/^Objective/).fill('Greet somebody.');
  await rita.getByRole('button', { name: 'Parameters' }).click();
  await choose(rita, /^Who/, 'Sam');
  await rita.getByRole('button', { name: 'Launch', exact: true }).click();
  await expect(step(rita, 'gate Waiting')).toBeVisible();
  const adam = await Person.signIn(PORTAL, 'adam');
  await adam.decide(
    { cluster: 'embedded', namespace, name },
    { decision: 'approve' },
  );
  await step(rita, 'act Succeeded').click();
  await openTab(rita, 'Logs');
  await expect(rita.getByRole('log')).toContainText('Hello Sam');
  await expect(rita.getByRole('log')).toContainText(
    'ignores the image node:24-slim',
  );

  await open(
    petra,
    `/agent-workloads/change?cluster=embedded&namespace=${namespace}`,
  );
  await next(petra);
  await expect(petra.getByRole('textbox', { name: /^CPU/ })).toBeVisible();
  await next(petra);
  await petra
    .getByRole('radiogroup')
    .filter({ hasText: 'No model' })
    .getByRole('radio', { name: 'Shared by the platform' })
    .click();
  await next(petra);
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

test('a pipeline is changed with the form that made it', async ({ rita }) => {
  const name = freshName('changer');
  const field = (label: RegExp) => rita.getByRole('textbox', { name: label });
  await openTemplate(rita, 'new-pipeline');
  await field(/^Name/).fill(name);
  await field(/^Title/).fill('Changer');
  await choose(rita, /^Environment/, /Example environment/);
  await next(rita);
  await field(/^Image\W*$/).fill('node:24-slim');
  await field(/^Command\W*$/).fill('first');
  await field(/^Command after/).fill('act');
  await field(/^Secret/).fill('crm-login');
  await next(rita);
  await expect(rita.getByText('This is new.')).toBeVisible();
  await createFrom(rita, `${name} is ready for those who may launch`);
  await expect(
    rita.getByText('The Secret crm-login does not exist.').first(),
  ).toBeVisible();

  await rita.getByRole('link', { name: 'Change the pipeline' }).click();
  await expect(rita.getByText('This pipeline exists.')).toBeVisible();
  await next(rita);
  await field(/^Command\W*$/).fill('second');
  await next(rita);
  await expect(
    rita.getByRole('listitem').filter({ hasText: 'Command: first → second' }),
  ).toBeVisible();
  await createFrom(rita, `${name} is ready for those who may launch`);
});
