import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { agentWorkloadGateDecidePermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { computeDigest } from '../../domain/digest';
import { aGate, aWorkflow, aWorkload, NODE_IDS } from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads/workloads';
const WORKLOAD = `${BASE}/embedded/demo/competitors`;
const PROPOSAL = { actions: [{ id: 'T-1', title: 'Refund' }] };
const as = (name: string) =>
  mockCredentials.user.header(`user:default/${name}`);

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

/** Adds a workload that waits for the approval of a proposal. */
function putProposal() {
  const { name, namespace, uid } = aWorkflow().metadata;
  const gate = aGate({ proposalDigest: computeDigest(PROPOSAL) });
  const status = {
    phase: 'Suspended' as const,
    attempt: 1,
    argoWorkflow: { name, namespace, uid },
    gates: [gate],
  };
  api.store.put(aWorkload({ status }));
  const workflow = aWorkflow('waiting');
  const key = `runs/demo/workload-uid-1/competitors/${uid}/dom/proposal.json`;
  const node = workflow.status?.nodes?.[NODE_IDS.dom];
  if (node) node.outputs = { artifacts: [{ name: 'proposal', s3: { key } }] };
  api.store.put(workflow);
  api.artifactStore.put('artifacts', key, JSON.stringify(PROPOSAL));
  return gate;
}

it('finds the person, the workload and the permissions once for an approval', async () => {
  const { nodeId, evidenceDigest } = putProposal();
  api.services.liveWorkloads.list.read(api.clock.now());
  const fromCluster = jest.spyOn(api.store, 'readWorkload');
  const fromCache = jest.spyOn(api.store.workloads, 'get');
  const { status } = await request(api.server)
    .post(`${WORKLOAD}/gates/${nodeId}/decisions`)
    .set('Authorization', as('grace'))
    .set('Idempotency-Key', 'key-12345')
    .send({ decision: 'approve', evidenceDigest });
  expect(status).toBe(201);
  expect(api.calls.sort()).toEqual(['permissions', 'user info']);
  expect(fromCluster).toHaveBeenCalledTimes(1);
  expect(fromCache).not.toHaveBeenCalled();
});

it('finds the person and the template once for a launch', async () => {
  const templates = jest.spyOn(api.store.templates, 'get');
  const { status } = await request(api.server)
    .post(BASE)
    .set('Authorization', as('ada'))
    .send({
      cluster: 'embedded',
      namespace: 'demo',
      objective: 'Compare prices',
      targetUrls: ['https://shop.example/'],
      pipeline: { name: 'visual-analysis-template' },
    });
  expect(status).toBe(201);
  // One question is about the namespace, the other about the new workload.
  expect(api.calls.sort()).toEqual(['permissions', 'permissions', 'user info']);
  // The others are for the pipeline's owner, and for the title and the target in the answer.
  expect(templates).toHaveBeenCalledTimes(5);
});

it.each([
  ['a workload', WORKLOAD],
  ['a list', BASE],
])(
  'asks once who the caller is and what they may do, for %s',
  async (_, path) => {
    putProposal();
    const { status } = await request(api.server)
      .get(path)
      .set('Authorization', as('grace'));
    expect(status).toBe(200);
    expect(api.calls.sort()).toEqual(['permissions', 'user info']);
  },
);

describe('a read that is repeated', () => {
  const read = async (path = BASE, who = 'grace') => {
    api.calls.length = 0;
    const { status } = await request(api.server)
      .get(path)
      .set('Authorization', as(who));
    expect(status).toBe(200);
    return api.calls;
  };

  it('asks nothing for 10 seconds, and then again', async () => {
    expect(await read()).toHaveLength(2);
    expect(await read()).toEqual([]);
    expect(await read('/api/agent-workloads/clusters')).toEqual([
      'permissions',
    ]);
    expect(await read(BASE, 'ada')).toHaveLength(2);
    await api.forget();
    expect(await read()).toHaveLength(2);
  });

  it('tells a write nothing', async () => {
    const { nodeId, evidenceDigest } = putProposal();
    await read(WORKLOAD);
    api.decisions[agentWorkloadGateDecidePermission.name] = {
      result: AuthorizeResult.DENY,
    };
    const { status } = await request(api.server)
      .post(`${WORKLOAD}/gates/${nodeId}/decisions`)
      .set('Authorization', as('grace'))
      .set('Idempotency-Key', 'key-12345')
      .send({ decision: 'approve', evidenceDigest });
    expect(status).toBe(403);
  });
});
