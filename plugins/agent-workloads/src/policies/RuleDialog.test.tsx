import { useState } from 'react';
import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  ApiError,
  type RuleOffer,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { anOffer } from '../../dev/examples';
import { expectNoA11yProblems, renderPages } from '../__testUtils__';
import { RuleDialog } from './RuleDialog';

const PIPELINE = { cluster: 'embedded', namespace: 'demo', name: 'refunds' };
const ACTION = { workflowUid: 'run', nodeId: 'gate-1', actionId: 'r0' };
const combination = (id: string, value: string) => ({
  id,
  values: [value],
  approved: 9,
  rejected: 1,
  isSelected: true,
});

function Form() {
  const [isSaved, setSaved] = useState(false);
  if (isSaved) return <>Saved</>;
  return (
    <RuleDialog
      pipeline={PIPELINE}
      action={ACTION}
      onSaved={() => setSaved(true)}
      onClose={() => {}}
    />
  );
}

async function open(change: Partial<RuleOffer> = {}) {
  const { api } = await renderPages('', {
    offer: anOffer(change),
    pages: <Form />,
  });
  const save = await screen.findByRole('button', {
    name: 'Add auto-approval rule',
  });
  const untilReady = () =>
    waitFor(() => expect(save).toBeEnabled(), { timeout: 5_000 });
  return { api, save, untilReady, dialog: screen.getByRole('dialog') };
}
const getCheckbox = (name: string | RegExp) =>
  screen.getByRole('checkbox', { name });

it('replays the past, and names the rejections and the terms', async () => {
  const gate = {
    workload: 'refunds-7',
    attempt: 1,
    nodeId: 'g',
    at: '2026-12-01T12:00:00Z',
  };
  const amount = { value: '9', currency: 'EUR' };
  const { dialog } = await open({
    rejections: [{ title: 'Refund Ann', amount, gate }],
    combinations: [{ ...combination('all', ''), values: [] }],
    free: ['any order'],
    replaces: 'Small refunds',
    expectedRate: 0.0342,
  });
  for (const text of [
    'Actions that the agent reports as refund',
    'Would have approved 97 actions (2,140.00 EUR). People rejected 3 of them:',
    '2 not shown.',
    'expect about 3.4% of its approvals to be wrong',
    'saved 21 of 40 reviews in the last 90 days',
    'The rule allows any order.',
    'It replaces the rule “Small refunds”.',
    'All of these approvals came from one person.',
    'People approved 60 of these without opening the gate.',
    'one in ten as a spot check',
    'Up to 500.00 EUR a day, through March 26, 2027. It never applies to your own runs.',
  ])
    expect(dialog).toHaveTextContent(text);
  expect(
    screen.getByRole('link', { name: /^Refund Ann \(9.00.EUR\)/ }),
  ).toHaveAttribute('href', expect.stringContaining('/refunds-7/gate'));
  expect(screen.queryByRole('checkbox')).toBeNull();
  await expectNoA11yProblems(dialog);
});

it('says so if people rejected a selected command outside the replay', async () => {
  const { dialog } = await open({
    rejected: 0,
    combinations: [combination('deploy', 'command: "make deploy"')],
  });
  expect(dialog).toHaveTextContent('in actions that the rule doesn’t cover');
});

it('sends the chosen values, and forgets them when other parameters must match', async () => {
  const { api, save, untilReady, dialog } = await open({
    limit: undefined,
    free: ['any folder'],
    parameters: [
      { name: 'command', isFree: false },
      { name: 'folder', isFree: true },
    ],
    combinations: [combination('a', 'npm test'), combination('b', 'ls\u202e')],
  });
  expect(dialog).toHaveTextContent('any folder, and has no amount limit.');
  const reordered = [
    combination('b', 'ls\u202e'),
    combination('a', 'npm test'),
  ];
  const preview = api.previewRule.bind(api);
  jest.spyOn(api, 'previewRule').mockImplementation(async (...call) => ({
    ...(await preview(...call)),
    combinations: reordered,
  }));
  await userEvent.click(getCheckbox(/^ls ?<U\+202E> ?9 approved, 1 rejected/));
  expect(save).toBeDisabled();
  await untilReady();
  expect(api.sent('/previews').at(-1)).toEqual({
    ...ACTION,
    choices: { combinations: ['a'] },
  });
  expect(dialog).toHaveTextContent(/npm test.*ls/);
  await userEvent.click(getCheckbox('folder'));
  expect(getCheckbox(/^npm test/)).toBeDisabled();
  await untilReady();
  await userEvent.click(save);
  await screen.findByText('Saved');
  expect(api.sent('/rules')).toEqual([
    { ...ACTION, id: 'first', choices: { free: [] } },
  ]);
});

it('reads limits as people type them, and saves none that is unclear or refused', async () => {
  const { api, save, untilReady } = await open();
  const limit = screen.getByRole('textbox', { name: 'Amount limit (EUR)' });
  const enter = async (text: string) => {
    await userEvent.clear(limit);
    if (text) await userEvent.paste(text);
  };
  for (const text of ['', 'much', '1,250']) {
    await enter(text);
    expect(limit).toBeInvalid();
    expect(save).toBeDisabled();
  }
  jest
    .spyOn(api, 'previewRule')
    .mockResolvedValueOnce(anOffer({ problem: 'Too high.' }));
  await enter('900');
  await screen.findByText('Too high.', {}, { timeout: 5_000 });
  expect(save).toBeDisabled();
  await enter('12,50');
  await untilReady();
  expect(api.sent('/previews').at(-1)).toMatchObject({
    choices: { limit: 12.5 },
  });
});

it('says why after a conflict, and then saves the new preview', async () => {
  const { api, save } = await open();
  jest
    .spyOn(api, 'takeOffer')
    .mockRejectedValueOnce(new ApiError(409, 'There are newer decisions.'));
  jest
    .spyOn(api, 'previewRule')
    .mockResolvedValue(anOffer({ id: 'second', rejected: 4 }));
  await userEvent.click(save);
  await screen.findByText(/^Nothing was saved.*There are newer decisions/);
  await screen.findByText(/People rejected 4 of them/);
  await userEvent.click(save);
  await screen.findByText('Saved');
  expect(api.sent('/rules')).toMatchObject([{ id: 'second' }]);
});
