import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { computeDigest } from '../../domain/digest';
import {
  aDecision,
  aGate,
  aWorkflow,
  aWorkload,
  NODE_IDS,
} from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const refund = (id: string, amount: number) => ({
  id,
  title: `Refund ${amount} EUR`,
  parameters: { amount },
});
const PROPOSAL = {
  confidence: 0.9,
  actions: [refund('T-1', 20), refund('T-2', 5), refund('T-3', 900)],
};
const reason = { code: 'much', message: 'It is much' };

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  const { name, namespace, uid } = aWorkflow().metadata;
  const opened = aGate({
    attempt: 3,
    doneBefore: '-1-',
    proposalDigest: computeDigest(PROPOSAL),
  });
  const selection = JSON.stringify({ edited: { 'T-1': { amount: 15 } } });
  const gate = {
    ...opened,
    decisions: [aDecision(opened, { selection })],
    policy: {
      verdict: 'review' as const,
      engine: 'test',
      inputDigest: '',
      evaluatedAt: opened.openedAt,
      reasons: [reason],
      actionVerdicts: 'aad',
      actionReasons: '--0',
    },
  };
  const status = {
    phase: 'Suspended' as const,
    attempt: 3,
    gates: [gate],
    argoWorkflow: { name, namespace, uid },
  };
  api.store.put(aWorkload({ status }));
  const workflow = aWorkflow('waiting');
  const key = `runs/demo/workload-uid-1/competitors/${uid}/dom/proposal.json`;
  const node = workflow.status?.nodes?.[NODE_IDS.dom];
  if (node) node.outputs = { artifacts: [{ name: 'proposal', s3: { key } }] };
  api.store.put(workflow);
  api.artifactStore.put('artifacts', key, JSON.stringify(PROPOSAL));
});
afterEach(() => api.stop());

const read = (nodeId: string = NODE_IDS.gate) =>
  request(api.server)
    .get(
      `/api/agent-workloads/workloads/embedded/demo/competitors/attempts/3/gates/${nodeId}`,
    )
    .set('Authorization', mockCredentials.user.header('user:default/grace'));

it('says of each action what the policy says, what was done before, and what would run', async () => {
  const { status, body } = await read();
  expect([status, body.error]).toEqual([200, undefined]);
  const [first, second, third] = PROPOSAL.actions;
  expect(body).toMatchObject({
    gate: { state: 'Waiting', nodeId: NODE_IDS.gate },
    isReadable: true,
    confidence: 0.9,
    actions: [
      {
        proposed: first,
        verdict: 'allow',
        runs: { ...first, parameters: { amount: 15 } },
      },
      { proposed: second, before: { attempt: 2, kind: 'done' } },
      { proposed: third, verdict: 'deny', reason },
    ],
  });
  expect(body.actions[1].runs).toBeUndefined();
  expect(body.actions[2].runs).toBeUndefined();
});

it('says that nobody can read the proposal any more', async () => {
  api.store.workflows.list().forEach(workflow => {
    const { uid } = workflow.metadata;
    const key = `runs/demo/workload-uid-1/competitors/${uid}/dom/proposal.json`;
    api.artifactStore.put('artifacts', key, '{"actions":[]}');
  });
  expect((await read()).body).toMatchObject({ isReadable: false, actions: [] });
});

it('answers 404 for a gate that does not exist', async () => {
  expect((await read('nowhere')).status).toBe(404);
});

describe('previews', () => {
  const preview = (...names: string[]) =>
    request(api.server)
      .get('/api/agent-workloads/gates/previews')
      .query({ workloads: names.map(name => `embedded/demo/${name}`).join() })
      .set('Authorization', mockCredentials.user.header('user:default/grace'));

  it("shows what the gate's own route does, and names each workload's problem", async () => {
    expect((await preview('gone', 'competitors')).body.items).toEqual([
      { dossiers: [], problem: expect.stringContaining('gone') },
      {
        uid: 'workload-uid-1',
        dossiers: [(await read()).body],
        artifacts: expect.any(Array),
      },
    ]);
  });

  it('answers although the bucket hangs', async () => {
    jest
      .spyOn(api.artifactStore, 'read')
      .mockReturnValue(new Promise(() => {}));
    expect((await preview('competitors')).body.items).toEqual([
      { dossiers: [], problem: 'Reading took more than 5 seconds' },
    ]);
  });

  it('refuses more workloads than a page has', async () => {
    expect((await preview(...Array(26).fill('competitors'))).status).toBe(400);
  });
});
