import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import type {
  AgentWorkload,
  RunControls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { requesterOf } from '../../../testUtils';
import {
  putLaunched,
  putWaiting,
} from '../../wiring/__testUtils__/putWorkloads';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads/workloads/embedded/demo';
const KEY = { namespace: 'demo', name: 'competitors' };
const DENY = { result: AuthorizeResult.DENY } as const;
const as = (user: string) =>
  mockCredentials.user.header(`user:default/${user}`);

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

const putEnded = () =>
  putLaunched(api.store, KEY.name, {
    status: {
      attempt: 1,
      phase: 'Failed',
      argoWorkflow: { name: 'competitors-1', namespace: 'demo', uid: 'gone' },
    },
  });

async function controls(who = 'grace'): Promise<RunControls> {
  const { body } = await request(api.server)
    .get(`${BASE}/competitors`)
    .set('Authorization', as(who));
  return body.controls;
}

const post = (what: string, body: object, who = 'grace') =>
  request(api.server)
    .post(`${BASE}/competitors/${what}`)
    .set('Authorization', as(who))
    .send(body);

const remove = (uid: string) =>
  request(api.server)
    .delete(`${BASE}/competitors`)
    .query({ uid })
    .set('Authorization', as('grace'));

const now = async (): Promise<AgentWorkload> => {
  const workload = await api.store.readWorkload(KEY);
  if (!workload) throw new Error('there is no workload');
  return workload;
};

describe('POST …/run-again', () => {
  it('asks for the next attempt in the name of the caller, with other inputs', async () => {
    putEnded();
    const { specDigest, refusals } = await controls();
    expect(refusals).toEqual({ stop: 'Attempt 1 had already ended' });
    const changes = { objective: 'One shop', parameters: { max_pages: '5' } };
    const { body, status } = await post('run-again', {
      attempt: 1,
      specDigest,
      changes,
    });
    expect([status, body.changed]).toEqual([200, true]);
    const workload = await now();
    expect(workload.status?.runRequests).toMatchObject([
      { attempt: 2, changes },
    ]);
    expect(requesterOf(workload, 2)).toEqual({
      kind: 'known',
      by: 'user:default/grace',
    });
    expect(api.auditEvent.success).toHaveBeenCalledWith({
      meta: { changed: true },
    });
  });

  it('says that the pipeline no longer exists, but only if that is known', async () => {
    putEnded();
    jest.spyOn(api.store.templates, 'get').mockReturnValue(undefined);
    const { specDigest, refusals } = await controls();
    expect(refusals.runAgain).toMatch(/^The pipeline \S+ no longer exists/);
    const { body, status } = await post('run-again', {
      attempt: 1,
      specDigest,
    });
    expect([status, body.error.message]).toEqual([400, refusals.runAgain]);
    api.store.templates.synced = false;
    expect((await controls()).refusals.runAgain).toBeUndefined();
  });

  it('makes one attempt of two requests at the same time, and says who was first', async () => {
    putEnded();
    const { specDigest } = await controls();
    const answers = await Promise.all(
      ['grace', 'linus'].map(who =>
        post('run-again', { attempt: 1, specDigest }, who),
      ),
    );
    const [winner] = (await now()).status?.runRequests ?? [];
    expect(answers.map(({ body }) => body.changed).sort()).toEqual([
      false,
      true,
    ]);
    expect(answers.find(({ body }) => !body.changed)?.body.message).toContain(
      `${winner?.by} has already asked for attempt 2`,
    );
  });

  it('also ends an attempt whose proposal nobody can approve, for those who may stop it', async () => {
    const { status } = putWaiting(api.store);
    const gates = status?.gates?.map(gate => ({ ...gate, problem: 'no JSON' }));
    putLaunched(api.store, KEY.name, { status: { ...status, gates } });
    const { specDigest, refusals } = await controls();
    expect(refusals.runAgain).toBeUndefined();
    const ask = () => post('run-again', { attempt: 1, specDigest });
    api.decisions['agentworkload.stop'] = DENY;
    await api.forget();
    expect((await controls()).refusals.runAgain).toContain('stop');
    expect((await ask()).status).toBe(403);
    delete api.decisions['agentworkload.stop'];
    expect((await ask()).body.changed).toBe(true);
    expect((await now()).status).toMatchObject({
      runRequests: [{ attempt: 2 }],
      stopRequest: { attempt: 1, by: 'user:default/grace' },
    });
  });

  it('does not run a spec that the caller has not seen', async () => {
    const workload = putEnded();
    const { specDigest } = await controls();
    const objective = 'Buy the shop';
    api.store.put({ ...workload, spec: { ...workload.spec, objective } });
    const { status } = await post('run-again', { attempt: 1, specDigest });
    expect(status).toBe(409);
    expect((await now()).status?.runRequests).toBeUndefined();
  });

  it('refuses inputs that the pipeline does not take', async () => {
    putEnded();
    const { specDigest } = await controls();
    const { body, status } = await post('run-again', {
      attempt: 1,
      specDigest,
      changes: { parameters: { agent_image: 'mine' } },
    });
    expect(status).toBe(400);
    expect(body.error.message).toContain(
      "agent_image comes from the environment's ConfigMap",
    );
  });
});

describe('POST …/stop', () => {
  it('ends a run that waits, and closes its gate', async () => {
    putWaiting(api.store);
    const decide = () =>
      request(api.server)
        .post(`${BASE}/competitors/gates/competitors-1-1002/decisions`)
        .set('Authorization', as('linus'))
        .set('Idempotency-Key', 'a-key-of-linus')
        .send({
          decision: 'approve',
          evidenceDigest: `sha256:${'a'.repeat(64)}`,
        });
    const stop = () => post('stop', { attempt: 1, strategy: 'Stop' });
    expect((await stop()).body.changed).toBe(true);
    const { body, status } = await decide();
    expect([status, body.error.message]).toEqual([
      409,
      'The run is stopping, so it can no longer be approved.',
    ]);
    expect((await stop()).body).toEqual({
      changed: false,
      message: expect.stringContaining('user:default/grace asked for it'),
    });
    const terminate = { attempt: 1, strategy: 'Terminate' };
    expect((await post('stop', terminate)).body.changed).toBe(true);
  });
});

describe('DELETE …', () => {
  it('deletes only the workload that the caller saw', async () => {
    const { metadata } = putEnded();
    expect((await remove('another')).body.changed).toBe(false);
    expect(await now()).toBeDefined();
    expect((await remove(metadata.uid)).body.changed).toBe(true);
    expect(await api.store.readWorkload(KEY)).toBeUndefined();
    expect((await remove(metadata.uid)).status).toBe(404);
  });
});

it.each([
  ['run-again', 'rerun'],
  ['stop', 'stop'],
])('%s needs only the permission %s', async (path, own) => {
  putEnded();
  for (const name of ['rerun', 'stop', 'delete'])
    if (name !== own) api.decisions[`agentworkload.${name}`] = DENY;
  const { specDigest } = await controls();
  const body =
    path === 'stop'
      ? { attempt: 1, strategy: 'Stop' }
      : { attempt: 1, specDigest };
  expect((await post(path, body)).status).not.toBe(403);
});

it('says which permission is missing, on the page and to whoever tries', async () => {
  putEnded();
  for (const name of ['rerun', 'stop', 'delete'])
    api.decisions[`agentworkload.${name}`] = DENY;
  const { refusals, specDigest } = await controls();
  expect(refusals).toEqual({
    runAgain: expect.stringContaining('agentworkload.rerun'),
    stop: expect.stringContaining('agentworkload.stop'),
    delete: expect.stringContaining('agentworkload.delete'),
  });
  const answers = [
    await post('run-again', { attempt: 1, specDigest }),
    await post('stop', { attempt: 1, strategy: 'Stop' }),
    await remove('x'),
  ];
  expect(answers.map(({ status }) => status)).toEqual([403, 403, 403]);
  api.decisions['agentworkload.read'] = DENY;
  expect((await remove('x')).status).toBe(404);
});
