import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import type { GateEvaluation } from '../../policy/GateEvaluationStore';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads/gates';
const START = Date.parse('2026-11-20T12:00:00Z');
const MINUTE = 60_000;

async function start() {
  const started = await startApi();
  return { ...started, gateEvaluations: started.services.gateEvaluations };
}
let api: Awaited<ReturnType<typeof start>>;
beforeEach(async () => {
  api = await start();
});
afterEach(() => api.stop());

const get = async (path: string) =>
  (
    await request(api.server)
      .get(`${BASE}${path}`)
      .set('Authorization', mockCredentials.user.header('user:default/ada'))
  ).body;

function ended(
  number: number,
  outcome: GateEvaluation['outcome'] = 'Approved',
  pipeline = 'refunds',
) {
  return api.gateEvaluations.add(
    api.store.clusterUid,
    { namespace: 'demo', pipeline },
    {
      workflowUid: `uid-${String(number).padStart(2, '0')}`,
      nodeId: 'gate',
      openedAt: new Date(START).toISOString(),
      at: new Date(START + Math.ceil(number / 10) * MINUTE).toISOString(),
      outcome,
      by: ['user:default/grace'],
      byPolicy: false,
      rule: 'amount',
      input: {
        workload: {
          namespace: 'demo',
          name: `refund-${number}`,
          objective: 'Pay',
        },
        gate: { attempt: 1, terms: { approvers: ['group:default/risk'] } },
        actions: [],
      } as unknown as PolicyInput,
      platform: { verdict: 'review', reasons: [] },
    },
  );
}

it('lists the gates that ended, page by page, the newest first', async () => {
  for (let number = 1; number <= 30; number += 1) await ended(number);
  const first = await get('/decided');
  expect(first.items).toHaveLength(25);
  expect(first.items[0]).toMatchObject({
    cluster: 'embedded',
    name: 'refund-30',
    outcome: 'Approved',
    by: ['user:default/grace'],
  });
  const next = await get(
    `/decided?cursor=${encodeURIComponent(first.nextCursor)}`,
  );
  expect(next).toHaveProperty('items');
  const names = next.items.map(({ name }: { name: string }) => name);
  expect(names).toEqual([5, 4, 3, 2, 1].map(number => `refund-${number}`));
});

it.each([
  ['pipeline=reports', 1],
  ['pipeline=refunds&namespace=demo', 2],
  ['namespace=elsewhere', 0],
  ['cluster=embedded', 3],
  ['cluster=elsewhere', 0],
])('filters by %s', async (filter, count) => {
  await ended(1);
  await ended(2);
  await ended(3, 'Approved', 'reports');
  expect((await get(`/decided?${filter}`)).items).toHaveLength(count);
});

it('hides what the caller may not read', async () => {
  await ended(1);
  api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  api.decisions['agentworkload.environment.read'] = {
    result: AuthorizeResult.DENY,
  };
  expect((await get('/decided')).items).toEqual([]);
  expect((await get('/report')).all.gates).toBe(0);
});

it('has no next page of hidden gates, whose cursor would name a workload', async () => {
  await Promise.all(Array.from({ length: 1_000 }, (_, n) => ended(n)));
  api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  expect(await get('/decided')).toEqual({ items: [] });
});

it('reports how gates ended, by pipeline, approvers and rule', async () => {
  await ended(2);
  await ended(100, 'Rejected');
  expect(await get('/report?days=30')).toMatchObject({
    all: { gates: 2, approved: 1, rejected: 1, p95Seconds: 600 },
    pipelines: [{ name: 'refunds', gates: 2 }],
    approvers: [{ name: 'group:default/risk', gates: 2 }],
    rules: [{ name: 'amount', gates: 2 }],
  });
  expect((await get('/report?days=1')).all.gates).toBe(0);
});
