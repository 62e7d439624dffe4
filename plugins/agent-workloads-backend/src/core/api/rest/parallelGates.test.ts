import type { Task } from '../../../testUtils/advanceWorkflow';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { startPipeline } from '../../wiring/__testUtils__/startPipeline';

const REFUND = {
  id: 'refund',
  title: 'Refund',
  use: 'shop:refund',
  parameters: { amount: 120 },
};
const TELL = { id: 'tell', title: 'Tell the customer' };
const PROPOSE: Task = { name: 'propose', proposes: true };
const LEGAL: Task = { name: 'legal', gate: true, after: ['propose'] };
const FINANCE: Task = { ...LEGAL, name: 'finance' };
const CHECK: Task = { name: 'check', after: ['propose'], isSlow: true };
const AFTER_CHECK: Task = { ...FINANCE, after: ['check'] };
const edit = (amount: number) => ({
  selection: { edited: { refund: { amount } } },
});

let portal: Awaited<ReturnType<typeof startPipeline>>;
beforeEach(async () => {
  portal = await startPipeline(openTestDatabase());
});
afterEach(() => portal.api.stop());

async function approvedByLegal(tasks: Task[], decision = {}) {
  const run = portal.launch([PROPOSE, LEGAL, ...tasks], [REFUND, TELL]);
  await portal.settle();
  expect(await run.decide('legal', decision)).toBe(201);
  await portal.settle();
  return run;
}

const inputs = () => portal.invoke.mock.calls.map(([, input]) => input);

it('runs an action once, after the last gate and as its approver', async () => {
  const run = await approvedByLegal([FINANCE]);
  expect(inputs()).toEqual([]);
  expect(run.file('1-approved-legal')).toBeNull();
  expect(await run.answer()).toMatchObject({ state: 'Waiting', actions: [] });
  expect(run.status()?.message).toContain(
    'Gate legal is approved, and its actions also need gate finance',
  );
  await run.decide('finance', { selection: { excluded: ['tell'] } }, 'linus');
  await portal.settle();

  expect(inputs()).toEqual([{ amount: 120 }]);
  expect(run.status()?.phase).toBe('Completed');
  expect(JSON.stringify(run.status())).not.toContain('more than once');
  expect((await run.dossier('legal')).actions[0]?.portal).toMatchObject({
    otherGates: ['finance'],
    result: { state: 'done', by: 'user:default/linus' },
  });
  expect(await run.answer()).toMatchObject({
    state: 'Approved',
    mayProceed: false,
    excluded: ['tell'],
    actions: [{ id: 'refund' }],
  });
  const done = [{ id: 'refund', state: 'done' }];
  expect([
    run.file('1-approved-legal'),
    run.file('1-approved-finance'),
  ]).toEqual([
    expect.objectContaining({ actions: [TELL], portal: done }),
    expect.objectContaining({ actions: [], portal: done }),
  ]);
});

it.each([
  [{ decision: 'reject', comment: 'No' }, 'did not approve it'],
  [{ selection: { excluded: ['refund'] } }, 'excluded it'],
  [edit(60), 'approved it with different parameters'],
] as const)('runs nothing if the other gate says %j', async (said, why) => {
  const run = await approvedByLegal([FINANCE]);
  await run.decide('finance', said as object);
  await portal.settle();
  expect(inputs()).toEqual([]);
  expect(run.status()?.finishedAt).toBeDefined();
  expect((await run.dossier('legal')).actions[0]?.portal?.result).toEqual({
    state: 'notDone',
    message: `The gate finance ${why}`,
  });
});

it('runs an edit that both gates made', async () => {
  const run = await approvedByLegal([FINANCE], edit(60));
  await run.decide('finance', edit(60));
  await portal.settle();
  expect(inputs()).toEqual([{ amount: 60 }]);
});

it('waits for a gate that has not opened yet', async () => {
  const run = await approvedByLegal([CHECK, AFTER_CHECK]);
  expect((await run.dossier('legal')).actions[0]?.portal).toEqual({
    title: 'Title of shop:refund',
    otherGates: ['finance'],
  });
  run.ends.check = 'Succeeded';
  await portal.settle();
  expect(inputs()).toEqual([]);
  await run.decide('finance');
  await portal.settle();
  expect(inputs()).toHaveLength(1);
});

it('does not count a skipped gate', async () => {
  const run = await approvedByLegal([
    CHECK,
    { ...AFTER_CHECK, isSkipped: true },
  ]);
  run.ends.check = 'Succeeded';
  await portal.settle();
  expect([inputs().length, run.status()?.phase]).toEqual([1, 'Completed']);
});

it('runs nothing if a failed step keeps the other gate from opening', async () => {
  const run = await approvedByLegal([CHECK, AFTER_CHECK]);
  run.ends.check = 'Failed';
  await portal.settle();
  expect([inputs(), run.status()?.phase]).toEqual([[], 'Failed']);
});

it('does not wait for a later gate, and does not repeat what that one shows again', async () => {
  const run = await approvedByLegal([
    { name: 'again', proposes: true, after: ['legal'] },
    { ...FINANCE, after: ['propose', 'again'] },
  ]);
  expect(inputs()).toHaveLength(1);
  const { actions } = await run.dossier('finance');
  expect(actions[0]?.portal?.result?.state).toBe('done');
  await run.decide('finance');
  await portal.settle();
  expect([inputs().length, run.status()?.phase]).toEqual([1, 'Completed']);
});

it('gives the next attempt the comments of all gates, also if two of them send it back', async () => {
  const security = { ...LEGAL, name: 'security' };
  const run = await approvedByLegal([FINANCE, security], { comment: 'Legal' });
  for (const gate of ['security', 'finance'])
    await run.decide(gate, { decision: 'sendBack', comment: gate }, 'linus');
  await portal.settle();
  expect(run.status()?.attempt).toBe(2);
  expect(run.file('2-previous')).toMatchObject({
    comment: 'security',
    comments: [{ text: 'Legal' }, { text: 'security' }],
  });
});

it('starts no shared action early', async () => {
  portal.policy.verdict = 'allow';
  portal.policy.actions = [{ id: 'tell', verdict: 'review', reasons: [] }];
  const actions = [{ ...REFUND, independent: true }, TELL];
  portal.launch([PROPOSE, LEGAL, FINANCE], actions);
  await portal.settle();
  expect(inputs()).toEqual([]);
  portal.launch([PROPOSE, LEGAL], actions);
  await portal.settle();
  expect(inputs()).toHaveLength(1);
});
