import { mockCredentials } from '@backstage/backend-test-utils';
import { agentWorkloadReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '../permissions/policyConditions';
import { aGate, aWorkflow, aWorkload } from '../../../testUtils';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import {
  putLaunched,
  putWaiting,
} from '../../wiring/__testUtils__/putWorkloads';
import { startApi } from '../../wiring/__testUtils__/startApi';
import type { DatabaseHistory } from '../../storage/history/DatabaseHistory';

const BASE = '/api/agent-workloads';
const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

let api: Awaited<ReturnType<typeof startApi>>;
let history: DatabaseHistory;
beforeEach(async () => {
  api = await startApi();
  ({ history } = api);
});
afterEach(() => api.stop());

const get = (path: string, who = as('grace')) =>
  request(api.server).get(`${BASE}${path}`).set('Authorization', who);

describe('GET /workloads/{cluster}/{namespace}/{name}', () => {
  it('tells an approver that the gate waits for them', async () => {
    putWaiting(api.store);
    const { body, status } = await get('/workloads/embedded/demo/competitors');
    expect(status).toBe(200);
    expect(body).toMatchObject({
      phase: 'Suspended',
      progress: { done: 3, total: 5 },
      gates: [
        {
          name: 'suspend-gate',
          waitingForMe: true,
          approvers: ['group:default/risk'],
        },
      ],
      attempts: [{ attempt: 1, phase: 'Suspended' }],
      gateHistory: [
        {
          viewer: { mayDecide: true },
          given: [],
          missing: ['1 approval from group:default/risk'],
          policy: { verdict: 'review', reasons: [] },
        },
      ],
    });
  });

  it('shows what an ended run started with, after Argo deleted it and somebody changed the spec', async () => {
    const workload = aWorkload({
      spec: { objective: 'For the next run' },
      status: { phase: 'Completed', attempt: 1 },
    });
    const annotations = { 'agent-workloads.io/requested-by': '{}' };
    const { metadata } = workload;
    api.store.put({ ...workload, metadata: { ...metadata, annotations } });
    await history.upsert({
      ...anArchivedAttempt(api.store),
      workloadUid: metadata.uid,
      requester: 'user:default/ada',
      spec: { ...workload.spec, objective: 'Compare two shops' },
    });
    const { body } = await get('/workloads/embedded/demo/competitors');
    expect(body).toMatchObject({
      objective: 'Compare two shops',
      requester: 'user:default/ada',
    });
  });

  it('ends the steps of a run that somebody removed with the run, and gives it no title of a later pipeline', async () => {
    const record = anArchivedAttempt(api.store);
    const [node] = record.nodes;
    const started = '2026-11-20T12:05:00Z';
    await history.upsert({
      ...record,
      nodes: [{ ...node!, phase: 'Running', startedAt: started }],
    });
    const { body } = await get('/workloads/embedded/demo/gone/attempts/1');
    expect(body.nodes).toEqual([
      expect.objectContaining({
        phase: 'Failed',
        finishedAt: record.finishedAt,
      }),
    ]);
    // The template in the cluster is from the day after.
    const run = await get('/workloads/embedded/demo/gone');
    expect(run.body.pipeline).not.toHaveProperty('title');
  });

  it('tells which approvers of a waiting gate are not in the catalog', async () => {
    const gate = aGate({ terms: { approvers: ['group:default/gone'] } });
    api.store.put(aWorkload({ status: { phase: 'Suspended', gates: [gate] } }));
    const asked = jest.spyOn(api.catalog, 'getEntitiesByRefs');
    const { body } = await get('/workloads/embedded/demo/competitors');
    expect(body.gateHistory[0].approverProblems).toEqual([
      'group:default/gone is not in the catalog',
    ]);
    expect(body.gateHistory[0].nobodyLeft).toContain(
      'Add another person to group:default/gone',
    );
    await get('/workloads');
    const refs = asked.mock.calls.flatMap(([{ entityRefs }]) => entityRefs);
    expect(refs.filter(ref => ref === 'group:default/gone')).toHaveLength(1);
  });

  it('tells the requester why not', async () => {
    putWaiting(api.store);
    const { body } = await get(
      '/workloads/embedded/demo/competitors',
      as('ada'),
    );
    expect(body.gates[0].waitingForMe).toBe(false);
    expect(body.gateHistory[0].viewer).toMatchObject({
      mayDecide: false,
      code: 'self-approval',
    });
  });

  it('lets nobody decide while another portal holds the cluster, and says so', async () => {
    putWaiting(api.store);
    await get('/workloads/embedded/demo/competitors');
    api.store.writeProblem = 'Another Backstage instance manages the runs';
    const { body } = await get('/workloads/embedded/demo/competitors');
    expect(body.gateHistory[0].viewer).toEqual({
      mayDecide: false,
      reason: 'Another Backstage instance manages the runs',
    });
  });

  it('tells why a workload does not go on while the portal runs nothing in its cluster', async () => {
    api.store.put(aWorkload({ status: undefined }));
    api.store.writeProblem = "The backend isn't allowed to hold a Lease";
    const { body } = await get('/workloads/embedded/demo/competitors');
    expect(body).toMatchObject({
      phase: 'Pending',
      message: "The backend isn't allowed to hold a Lease",
    });
  });

  it('lets nobody decide at a gate whose record was changed', async () => {
    const gate = aGate();
    api.store.put(
      aWorkload({
        status: {
          phase: 'Suspended',
          gates: [
            {
              ...gate,
              terms: { ...gate.terms, requiredApprovals: 1, mode: 'Manual' },
            },
          ],
        },
      }),
    );
    const { body } = await get('/workloads/embedded/demo/competitors');
    expect(body.gateHistory[0].viewer).toEqual({
      mayDecide: false,
      reason: expect.stringContaining('changed outside Backstage'),
    });
  });
});

describe('a workload that the cache does not know yet', () => {
  const PATH = '/workloads/embedded/demo/young';
  let read: jest.SpyInstance;
  beforeEach(() => {
    api.store.workloads.hold();
    putLaunched(api.store, 'young');
    read = jest.spyOn(api.store, 'readWorkload');
  });

  it('is found by one read of the cluster', async () => {
    const { body, status } = await get(PATH);
    expect(status).toBe(200);
    expect(body).toMatchObject({ name: 'young', phase: 'Pending' });
    expect((await get(`${PATH}/attempts/1`)).status).toBe(200);
    expect(read).toHaveBeenCalledTimes(2);
  });

  it('is as hidden as any other from whoever may not read it', async () => {
    api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
    const hidden = await get(PATH);
    const missing = await get('/workloads/embedded/demo/missing');
    expect([hidden.status, missing.status]).toEqual([404, 404]);
    expect(missing.body.error.message).toBe(
      hidden.body.error.message.replace('young', 'missing'),
    );
  });

  it('may exist while the portal does not hear from the cluster', async () => {
    api.store.workloads.problem = 'connection refused';
    const { body, status } = await get(PATH);
    expect(status).toBe(503);
    expect(body.error.message).toContain('connection refused');
    expect(read).not.toHaveBeenCalled();
  });

  it('is not looked for in namespaces that the portal does not watch', async () => {
    const { status } = await get('/workloads/embedded/kube-system/young');
    expect(status).toBe(404);
    expect(read).not.toHaveBeenCalled();
  });
});

describe('GET …/attempts/{attempt}', () => {
  it('shows all steps of a live run, those not started included', async () => {
    putWaiting(api.store);
    api.store.put(aWorkflow('waiting'));
    const { body, status } = await get(
      '/workloads/embedded/demo/competitors/attempts/1',
    );
    expect(status).toBe(200);
    expect(body).toMatchObject({ attempt: 1, archived: false });
    const phases = body.nodes.map(
      ({ displayName, phase }: { displayName: string; phase: string }) => [
        displayName,
        phase,
      ],
    );
    expect(Object.fromEntries(phases)).toEqual({
      scraper: 'Succeeded',
      screenshot: 'Succeeded',
      dom: 'Succeeded',
      'suspend-gate': 'Waiting',
      synthesis: 'NotStarted',
    });
  });

  it('shows the plan before there is a run', async () => {
    putLaunched(api.store, 'planned');
    const { body } = await get('/workloads/embedded/demo/planned/attempts/1');
    expect(body.nodes).toHaveLength(5);
    expect(body.nodes[0]).toMatchObject({ phase: 'NotStarted' });
  });

  it("does not take a namesake's run for its own", async () => {
    putWaiting(api.store);
    api.store.put(aWorkflow('waiting', { metadata: { uid: 'another' } }));
    const { body } = await get(
      '/workloads/embedded/demo/competitors/attempts/1',
    );
    expect(body).not.toHaveProperty('workflowUid');
  });

  it.each(['2', '0', 'x'])('has no attempt %s', async attempt => {
    putWaiting(api.store);
    const { status } = await get(
      `/workloads/embedded/demo/competitors/attempts/${attempt}`,
    );
    expect([400, 404]).toContain(status);
  });
});

describe('the archive', () => {
  beforeEach(() => history.upsert(anArchivedAttempt(api.store)));

  it('is listed apart from what is live, under the same rules', async () => {
    putLaunched(api.store, 'live');
    const live = await get('/workloads');
    expect(live.body.items.map((row: { name: string }) => row.name)).toEqual([
      'live',
    ]);
    const archived = await get('/workloads?archived=true');
    expect(archived.body.items).toEqual([
      expect.objectContaining({ name: 'gone', archived: true, gates: [] }),
    ]);
    api.decisions['agentworkload.read'] =
      createAgentWorkloadConditionalDecision(
        agentWorkloadReadPermission,
        agentWorkloadConditions.isRequester({ users: ['user:default/x'] }),
      );
    await api.forget();
    const hidden = await get('/workloads?archived=true');
    expect(hidden.body).toMatchObject({ items: [], total: 0 });
    expect((await get('/workloads/embedded/demo/gone')).status).toBe(404);
  });

  it('lists no run that is under way', async () => {
    await history.upsert({
      ...anArchivedAttempt(api.store),
      workloadUid: 'running',
      phase: 'Suspended',
      ended: false,
    });
    const total = async (query = '') =>
      (await get(`/workloads?archived=true${query}`)).body.total;
    expect(await total()).toBe(1);
    expect(await total('&state=Suspended')).toBe(0);
  });

  it('gives way to a new workload of the same name that the cache does not know yet', async () => {
    api.store.workloads.hold();
    putLaunched(api.store, 'gone');
    const { body } = await get('/workloads/embedded/demo/gone');
    expect(body).toMatchObject({ archived: false, phase: 'Pending' });
  });

  it('has the gates of each attempt', async () => {
    const last = { ...anArchivedAttempt(api.store), attempt: 2 };
    await history.upsert(last);
    const gate = aGate({ state: 'Rejected' });
    await history.upsert({
      ...last,
      attempt: 1,
      spec: { ...last.spec, objective: 'Before the change' },
      status: { phase: 'Failed', attempt: 1, gates: [gate] },
    });
    const path = '/workloads/embedded/demo/gone';
    expect((await get(path)).body.gateHistory).toEqual([]);
    expect((await get(`${path}?attempt=1`)).body).toMatchObject({
      attempt: 1,
      objective: 'Before the change',
      gateHistory: [{ nodeId: gate.nodeId, state: 'Rejected' }],
    });
    expect((await get(`${path}?attempt=3`)).status).toBe(404);
  });

  it('shows each of two workloads with one name, and lets nobody change the other one', async () => {
    const newer = putLaunched(api.store, 'gone');
    const path = '/workloads/embedded/demo/gone';
    const { workloadUid: uid } = anArchivedAttempt(api.store);
    const uidAt = async (query: string) => (await get(path + query)).body.uid;
    expect(await uidAt('')).toBe(newer.metadata.uid);
    expect(await uidAt(`?uid=${newer.metadata.uid}`)).toBe(newer.metadata.uid);
    expect(await uidAt(`?uid=${uid}`)).toBe(uid);
    const steps = await get(`${path}/attempts/1?uid=${uid}`);
    expect(steps.body.workflowUid).toBe('gone-workflow');
    expect((await get(`${path}?uid=never`)).body.error.message).toContain(
      'with the uid never',
    );
    const stop = (of: string) =>
      request(api.server)
        .post(`${BASE}${path}/stop`)
        .query({ uid: of })
        .set('Authorization', as('grace'))
        .send({ attempt: 1, strategy: 'Stop' });
    expect((await stop(uid)).status).toBe(404);
    expect((await stop(newer.metadata.uid)).status).toBe(200);
  });

  it('shows a workload to those who may read it, and not to those who may read its namesake', async () => {
    putLaunched(api.store, 'gone');
    await history.upsert({
      ...anArchivedAttempt(api.store),
      requester: 'user:default/petra',
    });
    api.decisions['agentworkload.read'] =
      createAgentWorkloadConditionalDecision(
        agentWorkloadReadPermission,
        agentWorkloadConditions.isRequester({ users: ['user:default/petra'] }),
      );
    const path = '/workloads/embedded/demo/gone';
    const { workloadUid: uid } = anArchivedAttempt(api.store);
    expect((await get(`${path}?uid=${uid}`)).status).toBe(200);
    expect((await get(path)).status).toBe(404);
  });

  it('is read although the cluster is away', async () => {
    api.store.workloads.problem = 'connection refused';
    expect((await get('/workloads/embedded/demo/gone')).status).toBe(200);
  });

  it('is filtered by the caller', async () => {
    const count = async (query: string, who?: string) =>
      (await get(`/workloads?archived=true&${query}`, who)).body.total;
    expect(await count('mine=true')).toBe(0);
    expect(await count('mine=true', as('ada'))).toBe(1);
    expect(await count('waitingForMe=true')).toBe(0);
    expect(await count('state=Completed&q=prices')).toBe(1);
    expect(await count('state=Failed')).toBe(0);
    expect(await count('phase=Completed')).toBe(1);
    expect(await count('phase=Failed')).toBe(0);
  });

  it('shows a workload and its attempts after the cluster has forgotten them', async () => {
    const { body, status } = await get('/workloads/embedded/demo/gone');
    expect(status).toBe(200);
    expect(body).toMatchObject({ archived: true, phase: 'Completed' });
    const attempt = await get('/workloads/embedded/demo/gone/attempts/1');
    expect(attempt.body).toMatchObject({
      archived: true,
      workflowUid: 'gone-workflow',
      nodes: [{ displayName: 'dom' }],
    });
  });
});
