import { expect, type Page } from '@playwright/test';
import { isWaiting } from '../Person';
import { approve, aRequester, ask, openGate } from './asking';
import { freshName } from './freshName';
import { open, test } from './portal';

const OVERRIDE = '\u202e';
const reversed = (label: string) => `${label} ${OVERRIDE}gnp.exe`;

async function expectVisible(page: Page, label: string): Promise<void> {
  await expect(
    page.getByText(`${label} <U+202E>gnp.exe`).first(),
  ).toBeVisible();
  const lines = (await page.locator('body').innerText()).split('\n');
  expect(lines.filter(line => line.includes(OVERRIDE))).toEqual([]);
}

test('a direction override is spelled out on every page of a request', async ({
  adam,
}) => {
  const rita = await aRequester();
  const name = freshName('reversed');
  const { id, url } = await ask(rita, {
    title: reversed(name),
    description: reversed('Summary'),
    approvers: ['user:default/adam'],
    actions: [
      {
        id: 'a',
        title: reversed('Action'),
        description: reversed('Description'),
        destructive: false,
        parameters: { file: reversed('Value'), [reversed('Key')]: 1 },
      },
    ],
    files: [{ name: 'report.md', text: reversed('Report') }],
  });
  await rita.until(id, isWaiting);

  await open(adam, `/agent-workloads/approvals?q=${name}`);
  await expectVisible(adam, name);
  await openGate(adam, url);
  for (const label of ['Action', 'Description', 'Value', 'Report'])
    await expectVisible(adam, label);
  await adam
    .getByRole('textbox', { name: 'Comment' })
    .fill(reversed('Comment'));
  await approve(adam);
  await expectVisible(adam, 'Comment');
  await open(adam, `/agent-workloads/approvals?view=decided&q=${name}`);
  await expectVisible(adam, name);

  const { actions } = await rita.client.getApproval(id);
  expect(actions).toMatchObject([{ parameters: { file: reversed('Value') } }]);
});
