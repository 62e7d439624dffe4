import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  PROPOSE,
  REVIEW,
} from '../../features/emergencyStop/__testUtils__/startStops';
import { openTestDatabase } from '../../testUtils/openTestDatabase';
import { startPipeline } from '../wiring/__testUtils__/startPipeline';

const ACTIONS = ['backup-1', 'backup-2', 'drop'].map((id, amount) => ({
  id,
  title: id,
  use: 'shop:refund',
  parameters: { amount },
}));
const reason = (message: string) => [{ code: 'rule', message }];

let portal: Awaited<ReturnType<typeof startPipeline>>;
beforeEach(async () => {
  portal = await startPipeline(openTestDatabase());
});
afterEach(() => portal.api.stop());

function requireBackup(denied: string[] = []) {
  jest
    .spyOn(portal.api.services.policy, 'evaluate')
    .mockImplementation(async ({ actions }: PolicyInput) =>
      actions.some(({ id }) => id.startsWith('backup'))
        ? {
            verdict: 'review',
            reasons: [],
            actions: denied.map(id => ({
              id,
              verdict: 'deny',
              reasons: reason('No space.'),
            })),
          }
        : { verdict: 'deny', reasons: reason('Back up first.') },
    );
}

it('runs nothing if the policy denies what its own denials leave', async () => {
  requireBackup(['backup-1', 'backup-2']);
  const run = portal.launch([PROPOSE, REVIEW], ACTIONS, { mode: 'Manual' });
  await portal.settle();
  await run.decide('review');
  await portal.settle();
  expect(portal.invoke).not.toHaveBeenCalled();
  expect(await run.answer()).toMatchObject({
    state: 'Waiting',
    message: 'The policy denies this selection: Back up first.',
    policyReasons: expect.arrayContaining(['No space.']),
  });
});

it('runs nothing if the policy denies what two parallel gates leave', async () => {
  requireBackup();
  const run = portal.launch(
    [PROPOSE, REVIEW, { ...REVIEW, name: 'audit' }],
    ACTIONS,
  );
  await portal.settle();
  await run.decide('review', { selection: { excluded: ['backup-1'] } });
  await portal.settle();
  await run.decide('audit', { selection: { excluded: ['backup-2'] } });
  await portal.settle();
  expect(portal.invoke).not.toHaveBeenCalled();
  expect(run.gate('audit')?.policy?.deniedEdit).toContain('Back up first.');
});

it('tells the client of a denial in Manual mode, and takes no approval until it is lifted', async () => {
  const evaluate = jest
    .spyOn(portal.api.services.policy, 'evaluate')
    .mockResolvedValue({ verdict: 'deny', reasons: reason('Change freeze.') });
  const run = portal.launch([PROPOSE, REVIEW], ACTIONS, { mode: 'Manual' });
  await portal.settle();
  expect(await run.answer()).toMatchObject({
    state: 'Waiting',
    message: 'The policy denies this: Change freeze.',
  });
  expect(await run.decide('review')).toBe(409);

  evaluate.mockRestore();
  await portal.settle();
  expect(await run.decide('review')).toBe(201);
  await portal.settle();
  expect(portal.invoke).toHaveBeenCalledTimes(3);
});

it('shows an error that an edit causes in a policy, and lets the approver confirm it', async () => {
  jest
    .spyOn(portal.api.services.policy, 'evaluate')
    .mockImplementation(async ({ actions }) => ({
      verdict: 'review',
      reasons: actions.some(({ parameters }) => parameters?.amount === -1)
        ? [{ code: 'policy-error', message: 'Line 7 failed.' }]
        : [],
    }));
  const run = portal.launch([PROPOSE, REVIEW], ACTIONS);
  const edit = { selection: { edited: { drop: { amount: -1 } } } };
  await portal.settle();
  await run.decide('review', edit);
  await portal.settle();
  expect(portal.invoke).not.toHaveBeenCalled();
  expect((await run.answer()).message).toContain('Line 7 failed.');
  await run.decide('review', edit);
  await portal.settle();
  expect(portal.invoke).toHaveBeenCalledTimes(3);
});
