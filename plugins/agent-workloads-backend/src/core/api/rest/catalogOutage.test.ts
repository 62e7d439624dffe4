import type {
  DecisionRequest,
  GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { RELATION_CHILD_OF } from '@backstage/catalog-model';
import request from 'supertest';
import { aGate, aWorkload, TEST_SEALS } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { startApi } from '../../wiring/__testUtils__/startApi';

/** Grace's token has this group. */
const RISK = 'group:default/risk';
/** Only the catalog knows that risk belongs to it. */
const DIVISION = 'group:default/division';
const WORKLOAD = '/workloads/embedded/demo/competitors';
const { nodeId, evidenceDigest } = aGate();
const GATE = `${WORKLOAD}/gates/${nodeId}`;
const GRACE = mockCredentials.user.header('user:default/grace');

let api: Awaited<ReturnType<typeof startApi>>;
let isDown: boolean;

beforeAll(async () => {
  api = await startApi();
  const read = api.catalog.getEntitiesByRefs.bind(api.catalog);
  const parent = { type: RELATION_CHILD_OF, targetRef: DIVISION };
  api.catalog.getEntitiesByRefs = async (...args) => {
    if (isDown) throw new Error('no answer within 2000 ms');
    const { items } = await read(...args);
    return {
      items: items.map(item =>
        item?.metadata.name === 'risk'
          ? { ...item, relations: [...(item.relations ?? []), parent] }
          : item,
      ),
    };
  };
}, 60_000);
beforeEach(async () => {
  isDown = true;
  // Empties the cache of groups.
  await api.clock.advance(61_000);
});
afterAll(() => api.stop());

function openGate(terms: Partial<GateTerms>): void {
  const gate = aGate({ terms: { onTimeout: 'Hold', ...terms } });
  const gates = [TEST_SEALS.sealGate(gate)];
  api.store.put(
    aWorkload({ status: { phase: 'Suspended', attempt: 1, gates } }),
  );
}

const post = (path: string, body?: object, key = 'the-same-key') =>
  request(api.server)
    .post(`/api/agent-workloads${path}`)
    .set({ Authorization: GRACE, 'Idempotency-Key': key })
    .send(body);

const decide = (decision: DecisionRequest['decision'], fields = {}) =>
  post(
    `${GATE}/decisions`,
    { decision, evidenceDigest, comment: 'Checked', ...fields },
    `key-of-${decision}`,
  );

const withRule = (approvers: string[], uncertain?: true) => ({
  rules: [
    { name: 'r', reason: '', requiredApprovals: 1, approvers, uncertain },
  ],
});

it.each<[DecisionRequest['decision'], Partial<GateTerms>, number]>([
  ['approve', { approvers: [DIVISION] }, 503],
  ['reject', { approvers: [DIVISION] }, 503],
  ['approve', { approvers: [RISK], mustInclude: [DIVISION] }, 503],
  ['approve', { approvers: [RISK], ...withRule([DIVISION]) }, 503],
  ['approve', { approvers: [DIVISION], ...withRule([RISK], true) }, 503],
  ['approve', { approvers: [DIVISION, RISK], mustInclude: [RISK] }, 201],
  ['approve', { approvers: [DIVISION], ...withRule([DIVISION, RISK]) }, 201],
  ['approve', { approvers: [RISK], ...withRule(['user:default/linus']) }, 201],
  ['reject', { approvers: [RISK], ...withRule([DIVISION]) }, 201],
  ['approve', { approvers: ['user:default/linus'] }, 403],
  ['approve', { approvers: [DIVISION], requester: 'user:default/grace' }, 403],
])('answers %s under %j with %i', async (decision, terms, status) => {
  openGate(terms);
  expect((await decide(decision)).status).toBe(status);
});

it('keeps offering the vote, takes it later with its group, and allows a withdrawal', async () => {
  openGate({
    approvers: [DIVISION],
    mustInclude: [DIVISION],
    requiredApprovals: 2,
  });
  const readGate = async () =>
    (
      await request(api.server)
        .get(`/api/agent-workloads${WORKLOAD}`)
        .set('Authorization', GRACE)
    ).body.gateHistory[0];
  isDown = false;
  await readGate();

  isDown = true;
  expect((await decide('approve').expect(503)).body.error.message).toBe(
    `The catalog is unavailable, so it is unknown whether you are a member of ${DIVISION}. Try again in a moment`,
  );
  expect(await readGate()).toMatchObject({
    decisions: [],
    viewer: { mayDecide: true },
  });

  isDown = false;
  await decide('approve').expect(201);
  expect(api.store.workloads.list()[0]?.status?.gates).toMatchObject([
    { decisions: [{ groups: [DIVISION] }] },
  ]);

  isDown = true;
  await decide('approve').expect(201);
  await decide('withdraw').expect(201);
});

it("doesn't refuse an assignment or Continue for good", async () => {
  openGate({ approvers: [RISK] });
  expect(
    (await decide('claim', { assignee: 'user:default/linus' })).status,
  ).toBe(503);
  openGate({ approvers: [DIVISION] });
  expect((await post(`${GATE}/continuations`)).status).toBe(503);
  openGate({ approvers: [DIVISION], requester: 'user:default/grace' });
  expect((await post(`${GATE}/continuations`)).status).toBe(403);
});

it("doesn't refuse an owner or a launcher for good", async () => {
  const name = 'visual-analysis-template';
  const launch = (owner?: string) =>
    post('/workloads?dryRun=true', {
      cluster: 'embedded',
      namespace: 'demo',
      objective: 'Check',
      pipeline: { name },
      owner,
    });
  const restrictTo = (...launchers: string[]) =>
    api.store.connections.set(
      'demo',
      aConnectedNamespace({ templates: [{ name, parameters: [], launchers }] }),
    );
  expect((await launch(DIVISION)).status).toBe(503);
  expect((await launch(RISK)).status).toBe(200);
  restrictTo(DIVISION);
  expect((await launch()).status).toBe(503);
  restrictTo(DIVISION, RISK);
  expect((await launch()).status).toBe(200);
  restrictTo('user:default/linus', 'ci');
  expect((await launch()).status).toBe(403);
  api.store.connections.delete('demo');
});
