import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { startPipeline } from '../../wiring/__testUtils__/startPipeline';

const DAY_MS = 24 * 60 * 60_000;
const schema = { type: 'object', properties: { amount: { type: 'number' } } };
const SMALL = {
  id: 'A-1',
  title: 'Refund 40 EUR',
  parameters: { amount: 40, order: 'A-1' },
  schema,
};
const OTHER = { id: 'A-2', title: 'Close the ticket' };
const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'gate', gate: true, after: ['propose'] },
];
const comment = 'A-1 is fraud';
const REJECT = { decision: 'reject', comment };
const EXCLUDE = { selection: { excluded: ['A-1'] }, comment };
const EDIT = {
  selection: { edited: { 'A-1': { amount: 9, order: 'A-1' } } },
  comment,
};

let portal: Awaited<ReturnType<typeof startPipeline>>;
beforeEach(async () => {
  portal = await startPipeline(openTestDatabase());
});
afterEach(() => portal.api.stop());

async function decided(decision: object, approval?: object) {
  portal.policy.verdict = 'review';
  const run = portal.launch(TASKS, [SMALL, OTHER], approval);
  await portal.settle();
  expect(await run.decide('gate', decision)).toBe(201);
  return run;
}

async function proposedAgain(action: object = SMALL, approval?: object) {
  await portal.settle();
  portal.policy.verdict = 'allow';
  const run = portal.launch(TASKS, [{ ...SMALL, ...action }], approval);
  await portal.settle();
  return run;
}

it.each([
  ['rejected', REJECT],
  ['sentBack', { decision: 'sendBack', comment }],
  ['excluded', EXCLUDE],
  ['edited', EDIT],
])('asks people again about an action that was %s', async (kind, decision) => {
  const first = await decided(decision);
  const run = await proposedAgain({
    id: 'new',
    title: 'Other words',
    parameters: { order: 'A-1', amount: 40 },
  });
  expect(run.gate('gate')?.state).toBe('Waiting');
  expect((await run.dossier('gate')).actions[0]).toMatchObject({
    verdict: 'review',
    reason: { code: 'objected' },
    objection: {
      kind,
      comment,
      by: 'user:default/grace',
      gate: { workload: first.name, attempt: 1 },
    },
  });
});

it('compares titles if there are no parameters', async () => {
  await decided(REJECT);
  const bare = (title: string) => ({ title, parameters: undefined });
  const same = await proposedAgain(bare(OTHER.title));
  const different = await proposedAgain(bare('Close another ticket'));
  expect([same, different].map(run => run.gate('gate')?.state)).toEqual([
    'Waiting',
    'Approved',
  ]);
});

it('remembers an exclusion in a run that is stopped before the next reconcile', async () => {
  const first = await decided(EXCLUDE, { requiredApprovals: 2 });
  await first.stop();
  expect((await proposedAgain()).gate('gate')?.state).toBe('Waiting');
});

it('forgets an objection after 30 days', async () => {
  await decided(REJECT);
  await portal.settle();
  await portal.api.clock.advance(29 * DAY_MS);
  const waiting = await proposedAgain(SMALL, { onTimeout: 'Hold' });
  await portal.api.clock.advance(2 * DAY_MS);
  const later = await proposedAgain();
  expect([waiting, later].map(run => run.gate('gate')?.state)).toEqual([
    'Waiting',
    'Approved',
  ]);
});

it('is cleared by a later approval of the unchanged action, for gates that open afterwards', async () => {
  await decided(REJECT);
  await (await proposedAgain()).decide('gate', EDIT);
  const waiting = await proposedAgain();
  await (await proposedAgain()).decide('gate');
  const later = await proposedAgain();
  expect([waiting, later].map(run => run.gate('gate')?.state)).toEqual([
    'Waiting',
    'Approved',
  ]);
});

it('holds an objection under every kind, until people approve the kind that they objected to', async () => {
  const [refund, charge] = [{ kind: 'refund' }, { kind: 'charge' }];
  portal.policy.verdict = 'review';
  const first = portal.launch(TASKS, [{ ...SMALL, ...refund }]);
  await portal.settle();
  await first.decide('gate', { decision: 'reject', comment });
  for (const action of [charge, SMALL, refund]) {
    const run = await proposedAgain(action);
    const [shown] = (await run.dossier('gate')).actions;
    expect(shown?.proposed).toMatchObject(action);
    expect(shown?.reason?.code).toBe('objected');
    expect(await run.decide('gate')).toBe(201);
  }
  expect((await proposedAgain(refund)).gate('gate')?.state).toBe('Approved');
});

it('names the action that an objection was about, if only the parameters are the same', async () => {
  const parameters = { year: 2023 };
  const action = (title: string, kind?: string) => ({
    title,
    kind,
    parameters,
  });
  const reject = async (proposed: { title: string }, text: string) => {
    const run = portal.launch(TASKS, [{ id: 'a', ...proposed }]);
    await portal.settle();
    await run.decide('gate', { decision: 'reject', comment: text });
    await portal.api.clock.advance(1000);
  };
  const show = async (proposed: object) =>
    (await (await proposedAgain(proposed)).dossier('gate')).actions[0]
      ?.objection;
  portal.policy.verdict = 'review';
  await reject(action('Delete logs', 'delete'), 'Keep them');
  await reject(action('Close the books', 'close'), 'Too early');

  for (const other of [action('Send report'), action('Send report', 'send')])
    expect(await show(other)).toMatchObject({
      comment: 'Too early',
      otherAction: { title: 'Close the books', isSameKind: false },
    });
  expect(await show(action('Delete traces', 'delete'))).toMatchObject({
    comment: 'Keep them',
    otherAction: { title: 'Delete logs', isSameKind: true },
  });
  const same = await show(action('Delete logs', 'delete'));
  expect(same?.comment).toBe('Keep them');
  expect(same).not.toHaveProperty('otherAction');
});

it('applies and clears an objection from before the agent named kinds', async () => {
  await decided(REJECT);
  const run = await proposedAgain({ kind: 'refund' });
  expect(run.gate('gate')?.state).toBe('Waiting');
  await run.decide('gate');
  const later = await proposedAgain({ kind: 'refund' });
  expect(later.gate('gate')?.state).toBe('Approved');
});

it('leaves the mode Policy as it is', async () => {
  await decided(REJECT);
  const run = await proposedAgain(SMALL, { mode: 'Policy' });
  expect(run.gate('gate')?.state).toBe('Approved');
});

it('passes nothing on the policy alone while objections are not readable', async () => {
  jest.spyOn(portal.ports.objections, 'find').mockRejectedValue(new Error());
  const run = await proposedAgain();
  expect(run.gate('gate')).toMatchObject({
    state: 'Waiting',
    policy: { reasons: [{ code: 'objections-unreadable' }] },
  });
  await run.decide('gate');
  await portal.settle();
  expect(run.gate('gate')?.state).toBe('Approved');
});

it('hides who objected, and why, from callers who may not read that run', async () => {
  await decided(REJECT);
  const owner = 'group:default/other';
  const run = portal.launch(TASKS, [SMALL], {}, owner);
  await portal.settle();
  const { decisions, forget } = portal.api;
  decisions['agentworkload.read'] = {
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'agent-workloads',
    resourceType: 'agent-workload',
    conditions: {
      rule: 'IS_OWNER',
      resourceType: 'agent-workload',
      params: { owners: [owner] },
    },
  };
  await forget();
  expect((await run.dossier('gate')).actions[0]?.objection).toEqual({
    kind: 'rejected',
    at: expect.any(String),
  });
});

it('gives the agent the changes of an approver who sends the proposal back', async () => {
  const selection = { ...EDIT.selection, excluded: ['A-2'] };
  const run = await decided({ decision: 'sendBack', comment, selection });
  await portal.settle();
  expect(run.file('2-previous')).toEqual({
    by: ['user:default/grace'],
    comment,
    changes: selection,
    proposal: { actions: [SMALL, OTHER] },
  });
  const { actions } = await run.dossier('gate');
  expect(actions.map(({ objection }) => objection)).toMatchObject([
    { kind: 'edited', parameters: { amount: 9 } },
    { kind: 'excluded' },
  ]);
});

it('gives the next step the comments of all approvers', async () => {
  const run = await decided({ comment: 'Fine' }, { requiredApprovals: 2 });
  await run.decide('gate', { comment: 'Use the old account' }, 'linus');
  await portal.settle();
  expect(run.file('1-approved-gate')).toMatchObject({
    comment: 'Fine\nUse the old account',
    comments: [
      { by: 'user:default/grace', text: 'Fine' },
      { by: 'user:default/linus', text: 'Use the old account' },
    ],
  });
});
