import type {
  DecidedGate,
  DecisionRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { buildRequestContent } from '../../domain/contract/requestContent';
import { startPipeline } from '../../wiring/__testUtils__/startPipeline';

const REQUEST = 'approval-0123456789abcdef';
const TASKS = [
  { name: 'propose', proposes: true },
  { name: 'gate', gate: true, after: ['propose'] },
];
const ACTIONS = ['a', 'b'].map(id => ({ id, title: `Mail ${id}` }));
const REJECT = { decision: 'reject', comment: 'No' } as const;
const SEND_BACK = { decision: 'sendBack', comment: 'Shorter' } as const;

let portal: Awaited<ReturnType<typeof startPipeline>>;
beforeEach(async () => {
  portal = await startPipeline(openTestDatabase());
});
afterEach(() => portal.api.stop());

async function get(path: string) {
  const { body } = await request(portal.api.server)
    .get(`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .expect(200);
  return body;
}

async function decide(body: Partial<DecisionRequest>, by?: string) {
  const run = portal.launch(TASKS, ACTIONS);
  await portal.settle();
  expect(await run.decide('gate', body, by)).toBe(201);
  await portal.settle();
  return run;
}

/** The outcome of the first attempt, as each page gets it. */
async function readOutcomes(name: string) {
  const path = `/workloads/embedded/demo/${name}`;
  const first = await get(`${path}?attempt=1`);
  const [gate] = first.gateHistory;
  const [decided] = (await get('/gates/decided')).items;
  return {
    states: [gate.state, decided.outcome],
    standings: [gate.standing, decided.standing],
    header: first.gateOutcome,
    attempts: (await get(path)).attempts.at(-1).gateOutcome,
    insights: (await get('/insights')).total,
  };
}

it.each([
  { body: {}, state: 'Approved', counts: { approved: 1, changed: 0 } },
  { body: REJECT, state: 'Rejected', counts: { rejected: 1, changed: 0 } },
  {
    body: { selection: { excluded: ['a'] } },
    state: 'Approved',
    standing: 'Changed',
    counts: { approved: 0, changed: 1 },
  },
  {
    body: { selection: { excluded: ['a', 'b'] } },
    state: 'Approved',
    standing: 'NothingApproved',
    ofRun: 'NothingApproved',
    counts: { approved: 0, changed: 1, nothingApproved: 1 },
  },
  {
    body: SEND_BACK,
    state: 'Rejected',
    standing: 'SentBack',
    ofRun: 'SentBack',
    counts: { rejected: 0, changed: 1, sentBack: 1 },
  },
])(
  'gives $state ($standing) the same outcome everywhere',
  async ({ body, state, standing, ofRun, counts }) => {
    const { name } = await decide(body);
    expect(await readOutcomes(name)).toEqual({
      states: [state, state],
      standings: [standing, standing],
      header: ofRun,
      attempts: ofRun,
      insights: expect.objectContaining(counts),
    });
  },
);

it('shows a revoked approval as revoked everywhere', async () => {
  const { requests } = portal.api.services.execution;
  const run = portal.launch(TASKS, ACTIONS, {}, undefined, REQUEST);
  await requests.add(
    {
      id: REQUEST,
      cluster: 'embedded',
      namespace: 'demo',
      callDigest: 'digest',
      createdAt: '2026-11-23T12:10:00Z',
    },
    buildRequestContent({ title: 'Mail', actions: ACTIONS }).content,
  );
  await requests.bindToWorkload(REQUEST, `uid-of-${REQUEST}`);
  await portal.settle();
  await run.decide('gate');
  await portal.settle();
  expect((await readOutcomes(REQUEST)).insights.revoked).toBeUndefined();

  await run.delete();
  await portal.settle();
  expect(await readOutcomes(REQUEST)).toEqual({
    states: ['Approved', 'Approved'],
    standings: ['Revoked', 'Revoked'],
    header: 'Revoked',
    attempts: 'Revoked',
    insights: expect.objectContaining({ approved: 1, revoked: 1 }),
  });
  expect((await get('/workloads?archived=true')).items).toMatchObject([
    { state: 'Completed', gateOutcome: 'Revoked' },
  ]);
  expect((await get('/gates/decided?shown=Approved')).items).toEqual([]);
  expect((await get('/gates/decided?shown=Revoked')).items).toHaveLength(1);
});

it('filters the decided gates by person and outcome', async () => {
  await decide({});
  await decide(REJECT);
  await decide(SEND_BACK, 'linus');
  await decide({ selection: { excluded: ['a', 'b'] } }, 'linus');
  const find = async (query: string) =>
    (await get(`/gates/decided?${query}`)).items.map(
      ({ name }: DecidedGate) => name,
    );
  expect(await find('by=User:default/Linus')).toEqual(['run-4', 'run-3']);
  expect(await find('q=sent back')).toEqual(['run-3']);
  expect(await find('q=linus')).toEqual(['run-4', 'run-3']);
  expect(await find('shown=Rejected')).toEqual(['run-2']);
  expect(await find('shown=SentBack&shown=Approved')).toEqual([
    'run-3',
    'run-1',
  ]);
  expect(await find('shown=Approved&by=user:default/linus')).toEqual([]);
  expect((await get('/workloads?q=run-4')).items).toMatchObject([
    { state: 'Completed', gateOutcome: 'NothingApproved' },
  ]);
});
