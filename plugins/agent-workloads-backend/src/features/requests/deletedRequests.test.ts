import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';
import { backUp } from '../../core/storage/restore/__testUtils__/restorableDatabase';
import { buildRequestContent } from '../../core/domain/contract/requestContent';
import { startPipeline } from '../../core/wiring/__testUtils__/startPipeline';
import { RequestStore } from '../../core/storage/RequestStore';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

const ID = 'approval-0123456789abcdef';
const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'gate', gate: true, after: ['propose'] },
];
const REFUND = { id: 'refund', title: 'Refund', use: 'shop:refund' };
const MAIL = { id: 'mail', title: 'The client sends a mail' };
const KEPT = { state: 'Approved', isStopped: false };
const REVOKED = { state: 'Failed', isStopped: true, mayProceed: false };

let portal: Awaited<ReturnType<typeof startPipeline>>;
let requests: RequestStore;
let knex: Knex;
beforeEach(async () => {
  knex = openTestDatabase();
  portal = await startPipeline(knex);
  requests = new RequestStore(knex);
});
afterEach(() => portal.api.stop());

/** The actions are queued, and have not started. */
async function approved(actions: ProposedAction[], excluded: string[] = []) {
  const run = portal.launch(TASKS, actions, {}, undefined, ID);
  await requests.add(
    {
      id: ID,
      cluster: 'embedded',
      namespace: 'demo',
      callDigest: 'digest',
      createdAt: '2026-11-23T12:10:00Z',
    },
    buildRequestContent({ title: 'Refund', actions }).content,
  );
  await requests.bindToWorkload(ID, `uid-of-${ID}`);
  await portal.settle();
  expect(await run.decide('gate', { selection: { excluded } })).toBe(201);
  for (let turn = 0; turn < 3; turn++) await portal.reconcileAll();
  return run;
}

it.each<[string, ProposedAction[], string[], string, object]>([
  ['all actions are done', [REFUND], [], 'done', { ...KEPT, mayProceed: true }],
  [
    'the others were excluded',
    [REFUND, MAIL],
    ['mail'],
    'done',
    { ...KEPT, mayProceed: false },
  ],
  ['the client runs an action', [REFUND, MAIL], [], 'done', REVOKED],
  ['all actions were excluded', [REFUND], ['refund'], 'done', REVOKED],
  ['an action failed', [REFUND], [], 'failed', REVOKED],
  ['an outcome is unknown', [REFUND], [], 'unknown', REVOKED],
])(
  'answers an ended request after its deletion if %s',
  async (_, actions, excluded, kind, expected) => {
    portal.invoke.mockResolvedValue({ kind, output: {}, message: 'No' });
    const run = await approved(actions, excluded);
    await portal.settle();
    expect(await run.delete()).toBeLessThan(300);
    await portal.settle();
    expect(await run.answer()).toMatchObject({ ...expected, isEnded: true });
  },
);

it('keeps the answer of a client that deletes the workload as soon as it may proceed', async () => {
  const run = await approved([REFUND]);
  await portal.runActions();
  const before = await run.answer();
  expect(before).toMatchObject({ mayProceed: true, isEnded: false });
  await run.delete();
  expect(await run.answer()).toEqual(before);
  await portal.settle();
  expect(await run.answer()).toEqual({ ...before, isEnded: true });
});

it('stays revoked when the action that was running at the deletion is done', async () => {
  const run = await approved([REFUND]);
  portal.invoke.mockImplementation(async () => {
    await run.delete();
    return { kind: 'done', output: {} };
  });
  await portal.runActions();
  const expected = { ...REVOKED, actions: [{ result: { state: 'done' } }] };
  expect(await run.answer()).toMatchObject(expected);
  await portal.settle();
  expect(await run.answer()).toMatchObject(expected);
});

it('stays revoked after a restore of the database', async () => {
  const run = await approved([MAIL]);
  await portal.settle();
  const restore = await backUp(knex);
  await run.delete();
  await portal.settle();
  await restore();
  expect(await run.answer()).toMatchObject({
    ...REVOKED,
    message: expect.stringContaining('Revoked by user:'),
  });
});

it("holds an approval while the revocations can't be read", async () => {
  const run = await approved([MAIL]);
  await portal.settle();
  for (const { revocationNote } of portal.api.services.clusterClients)
    await revocationNote.write('edited', undefined);
  expect(await run.answer()).toMatchObject({
    state: 'Approved',
    isHeld: true,
    mayProceed: false,
    message: expect.stringContaining('no valid list of revoked approvals'),
  });
});
