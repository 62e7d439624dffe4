import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { aGate, aWorkload, TEST_SEALS } from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const RISK = 'group:default/risk';
const WORKLOAD = '/api/agent-workloads/workloads/embedded/demo/competitors';
const GATE = withTerms({ requiredApprovals: 2, mustInclude: [RISK] });

function withTerms(terms: Partial<ReturnType<typeof aGate>['terms']>) {
  const gate = aGate();
  const changed = { ...gate, terms: { ...gate.terms, ...terms } };
  return TEST_SEALS.sealGate(changed);
}

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  put();
});
afterEach(() => api.stop());

function put(round?: number) {
  const asked = {
    id: 'r1',
    attempt: 2,
    round,
    feedback: 'Only small refunds',
    specDigest: `sha256:${'0'.repeat(64)}`,
    by: 'user:default/ada',
    at: '2026-11-23T12:00:00Z',
  };
  const status = {
    phase: 'Suspended' as const,
    attempt: round ? 2 : 1,
    gates: [GATE],
    ...(round && {
      runRequests: [TEST_SEALS.sealRunRequest(asked)],
    }),
  };
  api.store.put(aWorkload({ status }));
}

const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

let key = 10_000_000;
const decide = (user: string, body: Omit<DecisionRequest, 'evidenceDigest'>) =>
  request(api.server)
    .post(`${WORKLOAD}/gates/${GATE.nodeId}/decisions`)
    .set('Authorization', as(user))
    .set('Idempotency-Key', `key-${(key += 1)}`)
    .send({ ...body, evidenceDigest: GATE.evidenceDigest });

async function seenBy(user: string) {
  const { body } = await request(api.server)
    .get(WORKLOAD)
    .set('Authorization', as(user));
  return body.gateHistory[0];
}

it('records in which of the necessary groups an approver is', async () => {
  await decide('grace', { decision: 'approve' });
  const workload = await api.store.readWorkload({
    namespace: 'demo',
    name: 'competitors',
  });
  expect(workload?.status?.gates?.[0]?.decisions).toMatchObject([
    { by: 'user:default/grace', groups: [RISK] },
  ]);
});

it('lets people withdraw their approval, and approve again', async () => {
  await decide('grace', { decision: 'approve' });
  expect(await seenBy('grace')).toMatchObject({
    given: ['user:default/grace'],
    viewer: { mayDecide: false, mayWithdraw: true },
  });
  expect((await decide('linus', { decision: 'withdraw' })).status).toBe(409);
  expect((await decide('grace', { decision: 'withdraw' })).status).toBe(201);
  expect(await seenBy('grace')).toMatchObject({
    given: [],
    viewer: { mayDecide: true },
  });
  await decide('grace', { decision: 'approve' });
  expect((await seenBy('grace')).given).toEqual(['user:default/grace']);
});

it('says whom to ask if the gate has closed before a withdrawal', async () => {
  const gates = [{ ...GATE, state: 'Approved' as const }];
  api.store.put(aWorkload({ status: { phase: 'Running', attempt: 1, gates } }));
  const { status, body } = await decide('grace', { decision: 'withdraw' });
  expect(status).toBe(409);
  expect(body.error.message).toContain('Ask the requester or an administrator');
});

it('keeps the order of decisions if the clock of a replica is behind', async () => {
  await decide('grace', { decision: 'approve' });
  await api.clock.advance(-60_000);
  await decide('grace', { decision: 'withdraw' });
  expect((await seenBy('grace')).given).toEqual([]);
});

it('shows who should decide, and others still can', async () => {
  expect((await decide('grace', { decision: 'claim' })).status).toBe(201);
  expect(await seenBy('linus')).toMatchObject({
    claimedBy: 'user:default/grace',
    viewer: { mayDecide: true },
  });
  const assignee = 'user:default/linus';
  await decide('grace', { decision: 'claim', assignee });
  expect((await seenBy('grace')).claimedBy).toBe(assignee);
  await decide('linus', { decision: 'release' });
  expect((await seenBy('grace')).claimedBy).toBeUndefined();
});

it.each([
  ['who requested the run', 'user:default/ada', 'your own request'],
  ['whom the catalog does not know', 'user:default/gone', 'has no user'],
])('does not delegate to a person %s', async (_who, assignee, why) => {
  const response = await decide('grace', { decision: 'claim', assignee });
  expect(response.status).toBe(400);
  expect(response.body.error.message).toContain(why);
});

it('sends back only with a comment, and at most 5 times in a row', async () => {
  const comment = 'Only small refunds';
  expect((await decide('grace', { decision: 'sendBack' })).status).toBe(400);
  put(5);
  const late = await decide('grace', { decision: 'sendBack', comment });
  expect(late.status).toBe(409);
  expect(late.body.error.message).toContain('5 times');
  put(4);
  const last = await decide('grace', { decision: 'sendBack', comment });
  expect(last.status).toBe(201);
});

it('shows the comment that the agent answers with its next attempt', async () => {
  const read = () =>
    request(api.server).get(WORKLOAD).set('Authorization', as('grace'));
  put(1);
  expect((await read()).body.feedback).toBe('Only small refunds');
  const ref = { namespace: 'demo', name: 'competitors' };
  const { status } = (await api.store.readWorkload(ref)) ?? {};
  const runRequests = status?.runRequests?.map(asked => ({
    ...asked,
    feedback: 'Everything is fine',
  }));
  api.store.put(aWorkload({ status: { ...status, runRequests } }));
  expect((await read()).body.feedback).toBeUndefined();
});

it('keeps room for rejections, however often people claim', async () => {
  for (let count = 0; count < 16; count += 1)
    await decide('grace', { decision: 'claim' });
  expect((await decide('grace', { decision: 'claim' })).status).toBe(409);
  const reject = { decision: 'reject' as const, comment: 'No' };
  expect((await decide('grace', reject)).status).toBe(201);
});
