import { expect } from '@playwright/test';
import { freshName } from './freshName';
import { open, openTab, step, test } from './portal';
import { pageOf } from './refunds';
import { choose, createFrom, next, openTemplate } from './templates';

const PROPOSE = `who=$(node -p 'require(process.env.AGENT_DIR + "/in/request.json").parameters.who')
echo '{"actions": [{"id": "1", "title": "Greet '$who'", "parameters": {"who": "'$who'"}}]}' > $AGENT_DIR/out/proposal.json`;
const ACT = `node -p '"Hello " + require(process.env.AGENT_DIR + "/in/approved.json").actions[0].parameters.who'`;

test('an own agent gets a pipeline from the form, and does what is approved', async ({
  rita,
  adam,
}) => {
  const name = freshName('greeter');
  await openTemplate(rita, 'new-pipeline');
  const field = (label: RegExp) => rita.getByRole('textbox', { name: label });
  await field(/^Name/).fill(name);
  await field(/^Title/).fill('Greeter');
  await choose(rita, /^Environment/, /Example environment/);
  await next(rita);
  await field(/^Image\W*$/).fill('node:24-slim');
  await field(/^Command\W*$/).fill(PROPOSE);
  await field(/^Command after/).fill(ACT);
  await rita.getByRole('button', { name: 'Add Item' }).click();
  await field(/^Name/).fill('who');
  await choose(rita, /^Type/, 'Choice');
  await field(/^Choices/).fill('Noor\nSam');
  await next(rita);
  await createFrom(rita, `You can launch ${name} now.`);
  await expect(rita.getByText('kind: WorkflowTemplate')).toBeVisible();

  await rita.getByRole('link', { name: 'Launch a workload' }).click();
  await rita.getByRole('button', { name: 'Advanced' }).click();
  await field(/^Name/).fill(name);
  await field(/^Objective/).fill('Greet somebody.');
  await rita.getByRole('button', { name: 'Parameters' }).click();
  await choose(rita, /^Who/, 'Sam');
  await rita.getByRole('button', { name: 'Launch', exact: true }).click();
  await expect(rita).toHaveURL(new RegExp(pageOf(name)));

  await open(adam, `${pageOf(name)}/gate`);
  await expect(
    adam.getByRole('region', { name: '1 proposed action' }),
  ).toContainText('Greet Sam');
  await adam.getByRole('button', { name: /^Approve/ }).click();
  await expect(adam.getByText('You approved.')).toBeVisible();

  await openTab(adam, 'Overview');
  await step(adam, 'act Succeeded').click();
  await openTab(adam, 'Logs');
  await expect(adam.getByRole('log')).toContainText('Hello Sam');
  await expect(adam.getByRole('log')).toContainText(
    'ignores the image node:24-slim',
  );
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
  await createFrom(rita, `You can launch ${name} now.`);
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
  await createFrom(rita, `You can launch ${name} now.`);
});
