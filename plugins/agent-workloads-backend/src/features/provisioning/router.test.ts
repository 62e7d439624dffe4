import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { InMemoryObjects, refusal } from './__testUtils__/InMemoryObjects';
import { startApi } from '../../core/wiring/__testUtils__/startApi';

const OUTCOME = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  namespace: 'team-a',
  name: 'settings',
  outcome: 'created' as const,
};
const calls = {
  plan: jest.fn(),
  apply: jest.fn(),
  status: jest.fn(),
  remove: jest.fn(),
};
const account = new InMemoryObjects();
const PERSON = mockCredentials.user.header('user:default/ada');
const SERVICE = mockCredentials.service.header();

let api: Awaited<ReturnType<typeof startApi>>;

beforeAll(async () => {
  api = await startApi({
    provisioning: {
      objects: account,
      provisioner: calls,
      remover: calls,
      sharedValues: { agentImage: 'steps:1' },
      namespaces: ['team-*'],
    },
  });
});
afterAll(() => api.stop());

beforeEach(() => {
  for (const name of Object.keys(api.decisions)) delete api.decisions[name];
  jest.clearAllMocks();
  api.failedEvents.length = 0;
  calls.plan.mockResolvedValue({ complete: true, objects: [OUTCOME] });
  calls.apply.mockResolvedValue({ complete: true, objects: [OUTCOME] });
  calls.status.mockResolvedValue([
    { ...keyOf('ConfigMap', 'settings'), state: 'Ready' },
  ]);
  calls.remove.mockResolvedValue({ state: 'Removing', remaining: [] });
});

function keyOf(kind: string, name: string, apiVersion = 'v1') {
  return { apiVersion, kind, namespace: 'team-a', name };
}
const configMap = (namespace = 'team-a') => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'settings', namespace },
  data: { password: 'hunter2' },
});
const template = (namespace = 'team-a') => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'WorkflowTemplate',
  metadata: { name: 'pipeline', namespace },
});
const post = (path: string, body: object, cluster = 'embedded') =>
  request(api.server)
    .post(`/api/agent-workloads/clusters/${cluster}/manifests/${path}`)
    .set('Authorization', PERSON)
    .send(body);
const remove = (path: string) =>
  request(api.server)
    .delete(`/api/agent-workloads/environments/${path}`)
    .set('Authorization', PERSON);
const deny = (permission: string) => {
  api.decisions[permission] = { result: AuthorizeResult.DENY };
};

describe.each([
  ['plan', 'manifests-plan', 'low'],
  ['apply', 'manifests-apply', 'high'],
] as const)('POST /clusters/:cluster/manifests/%s', (path, eventId, level) => {
  it('hands the request on, and tells what became of it', async () => {
    const body = {
      manifests: [configMap()],
      namespace: 'team-a',
      prune: { labelSelector: 'a=b' },
    };
    const response = await post(path, body);
    expect(response.body).toEqual({ complete: true, objects: [OUTCOME] });
    expect(response.status).toBe(200);
    expect(calls[path]).toHaveBeenCalledWith(body, expect.anything());
  });

  it('acts in the name of the person, or of the platform where they may apply everything', async () => {
    const byWhom = async () => {
      await post(path, { manifests: [template()] });
      return calls[path].mock.lastCall?.[1].fieldManager;
    };
    expect(await byWhom()).toBe('agent-workloads-scaffolder');
    deny('agentworkload.manifest.apply');
    expect(await byWhom()).toBe('user:default/ada');
  });

  it('lets nobody choose in whose name it acts, or take fields by force', async () => {
    for (const choice of [{ fieldManager: 'kubectl' }, { force: true }]) {
      const body = { manifests: [template()], ...choice };
      expect((await post(path, body)).status).toBe(400);
    }
    expect(calls[path]).not.toHaveBeenCalled();
  });

  it('says whether the person may change what decides in pipelines there', async () => {
    const mayGovern = async () => {
      await post(path, { manifests: [template()] });
      return calls[path].mock.lastCall?.[1].mayGovern('team-a');
    };
    expect(await mayGovern()).toBe(true);
    deny('agentworkload.pipeline.govern');
    expect(await mayGovern()).toBe(false);
  });

  it('lets a token without the required claim neither govern nor change policies', async () => {
    const strict = await startApi({
      config: { approvals: { requiredClaim: 'interactive' } },
      provisioning: {
        objects: account,
        provisioner: calls,
        namespaces: ['team-*'],
      },
    });
    try {
      await request(strict.server)
        .post(`/api/agent-workloads/clusters/embedded/manifests/${path}`)
        .set('Authorization', PERSON)
        .send({ manifests: [template()] })
        .expect(200);
    } finally {
      await strict.stop();
    }
    const author = calls[path].mock.lastCall?.[1];
    expect(author.mayGovern('team-a')).toBe(false);
    expect(author.getGovernors('team-a')).toContain('the claim interactive');
    expect(author.policyDenial).toContain('lacks the claim interactive');
  });

  it('says whether a plugin acts for the person', async () => {
    const body = { manifests: [template()] };
    await post(path, body);
    await post(path, body).set(
      'Authorization',
      `Bearer ${mockCredentials.user.token('user:default/ada', {
        actor: { subject: 'plugin:mcp-actions' },
      })}`,
    );
    expect(calls[path].mock.calls.map(([, by]) => by.isDelegated)).toEqual([
      false,
      true,
    ]);
  });

  it('takes pipelines for a restricted environment only from people who govern them', async () => {
    const read = jest.spyOn(account, 'read').mockResolvedValue({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: 'agent-workloads-environment',
        annotations: { 'agent-workloads.io/restrict-pipelines': 'true' },
      },
    } as never);
    const send = () => post(path, { manifests: [template()] });
    deny('agentworkload.manifest.apply');
    expect((await send()).status).toBe(200);

    calls[path].mockClear();
    deny('agentworkload.pipeline.govern');
    const refused = await send();
    expect(refused.status).toBe(403);
    expect(refused.body.error.message).toContain(
      'agentworkload.pipeline.govern',
    );
    read.mockRejectedValue(new Error('the API server is unavailable'));
    expect((await send()).ok).toBe(false);
    expect(calls[path]).not.toHaveBeenCalled();
  });

  it('leaves an event with names, and nothing of what is in the objects', async () => {
    await post(path, { manifests: [configMap()] });
    const [event] = api.auditor.createEvent.mock.calls[0] ?? [];
    expect(event).toMatchObject({
      eventId,
      severityLevel: level,
      meta: {
        cluster: 'embedded',
        objects: ['ConfigMap/team-a/settings'],
      },
    });
    expect(JSON.stringify(event?.meta)).not.toContain('hunter2');
    expect(api.auditEvent.success).toHaveBeenCalledWith({
      meta: { complete: true, objects: ['ConfigMap/team-a/settings: created'] },
    });
  });

  it('asks for the permission in every namespace that is touched', async () => {
    const namespaces = ['team-a', 'team-b', 'team-c'];
    for (const refused of namespaces) {
      api.decisions['agentworkload.manifest.apply'] = {
        result: AuthorizeResult.CONDITIONAL,
        pluginId: 'agent-workloads',
        resourceType: 'agent-workload-namespace',
        conditions: {
          rule: 'IN_NAMESPACE',
          resourceType: 'agent-workload-namespace',
          params: { namespaces: namespaces.filter(each => each !== refused) },
        },
      };
      const response = await post(path, {
        manifests: [
          configMap('team-a'),
          { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team-b' } },
          {
            apiVersion: 'v1',
            kind: 'Secret',
            metadata: { name: 'unplaced' },
          },
        ],
        namespace: 'team-c',
      });
      expect(response.status).toBe(403);
      expect(response.body.error.message).toBe(
        `You need the permission agentworkload.manifest.apply to create or change an environment in ${refused}`,
      );
    }
    expect(calls[path]).not.toHaveBeenCalled();
    expect(api.failedEvents).toEqual(namespaces.map(() => eventId));
  });

  it('lets who may only apply pipelines apply pipelines, and nothing beside them', async () => {
    deny('agentworkload.manifest.apply');
    expect((await post(path, { manifests: [template()] })).status).toBe(200);
    const both = await post(path, { manifests: [template(), configMap()] });
    expect(both.status).toBe(403);

    deny('agentworkload.pipeline.apply');
    expect((await post(path, { manifests: [template()] })).status).toBe(403);
  });

  it('serves people only', async () => {
    const response = await post(path, { manifests: [template()] }).set(
      'Authorization',
      SERVICE,
    );
    expect(response.status).toBe(403);
    expect(calls[path]).not.toHaveBeenCalled();
  });

  it.each<[string, object]>([
    ['no manifests', {}],
    ['an empty list', { manifests: [] }],
    ['texts', { manifests: ['kind: ConfigMap'] }],
    ['more than 200', { manifests: Array.from({ length: 201 }, configMap) }],
  ])('refuses %s', async (_what, body) => {
    expect((await post(path, body)).status).toBe(400);
    expect(calls[path]).not.toHaveBeenCalled();
  });

  it('refuses a cluster that is not configured', async () => {
    const response = await post(path, { manifests: [template()] }, 'other');
    expect(response.status).toBe(404);
    expect(response.body.error.message).toContain(
      'There is no cluster "other". Choose one of these: embedded',
    );
  });

  it('takes up to 2 MB', async () => {
    const sized = (bytes: number) => ({
      manifests: [{ ...configMap(), data: { a: 'x'.repeat(bytes) } }],
    });
    expect((await post(path, sized(1_900_000))).status).toBe(200);
    const response = await post(path, sized(2_200_000));
    expect(response.status).toBe(400);
    expect(response.body.error.message).toContain('too large');
  });
});

describe('POST /clusters/:cluster/manifests/status', () => {
  it('says how far objects are', async () => {
    const objects = [keyOf('ConfigMap', 'settings')];
    const response = await post('status', { objects });
    expect(response.body).toEqual({
      items: [{ ...objects[0], state: 'Ready' }],
    });
    expect(calls.status).toHaveBeenCalledWith(objects);
  });

  it('needs the permission that applying them needs', async () => {
    deny('agentworkload.manifest.apply');
    const pipeline = keyOf('WorkflowTemplate', 'p', 'argoproj.io/v1alpha1');
    expect((await post('status', { objects: [pipeline] })).status).toBe(200);
    expect(
      (await post('status', { objects: [keyOf('Secret', 's')] })).status,
    ).toBe(403);
  });
});

describe('DELETE /environments/:cluster/:namespace', () => {
  it('does the next step, and tells how far it is', async () => {
    const response = await remove('embedded/team-a');
    expect(response.body).toEqual({ state: 'Removing', remaining: [] });
    expect(calls.remove).toHaveBeenCalledWith(
      'team-a',
      expect.objectContaining({ dryRun: false, by: 'user:default/ada' }),
    );
    expect(api.auditor.createEvent).toHaveBeenCalledWith(
      expect.objectContaining({
        eventId: 'environment-delete',
        severityLevel: 'high',
        meta: { cluster: 'embedded', namespace: 'team-a', dryRun: false },
      }),
    );
  });

  it('only looks when asked to', async () => {
    await remove('embedded/team-a?dryRun=true');
    expect(calls.remove).toHaveBeenCalledWith(
      'team-a',
      expect.objectContaining({ dryRun: true }),
    );
  });

  it('needs its permission', async () => {
    deny('agentworkload.environment.delete');
    const response = await remove('embedded/team-a');
    expect(response.status).toBe(403);
    expect(calls.remove).not.toHaveBeenCalled();
  });
});

it('says plainly that a cluster has no account to provision with', async () => {
  const without = await startApi();
  const path = '/api/agent-workloads/environments/embedded/team-a';
  const response = await request(without.server)
    .delete(path)
    .set('Authorization', PERSON);
  await without.stop();
  expect(response.status).toBe(501);
  expect(response.body.error.message).toMatch(
    /Can't create environments in cluster "embedded".*clusters\[\]\.provisioner/,
  );
});

it('launches nothing where an environment is being removed', async () => {
  const [environment] = api.store.environments.list();
  if (!environment) throw new Error('the store has an environment');
  const { namespace } = environment.metadata;
  api.store.put({
    ...environment,
    metadata: {
      ...environment.metadata,
      annotations: { 'agent-workloads.io/removing': '2026-11-23T12:00:00Z' },
    },
  });
  const response = await request(api.server)
    .post('/api/agent-workloads/workloads')
    .set('Authorization', PERSON)
    .send({
      cluster: 'embedded',
      namespace,
      pipeline: { name: 'visual-analysis-template' },
      objective: 'Compare the prices',
    });
  expect(response.status).toBe(409);
  expect(response.body.error.message).toContain(
    'started to remove the environment',
  );
});

describe('POST /environments/:cluster/:namespace/prepare', () => {
  const prepare = () =>
    request(api.server)
      .post('/api/agent-workloads/environments/embedded/team-a/prepare')
      .set('Authorization', PERSON);

  it('runs the Job again, for people who may change the environment', async () => {
    const labels = { 'app.kubernetes.io/name': 'agent-workloads-prepare' };
    account.put({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'prepare-1', namespace: 'team-a', labels },
      spec: {},
      status: { conditions: [{ type: 'Complete', status: 'True' }] },
    });
    const { body } = await prepare();
    expect(body).toEqual({ changed: true, message: 'The Job prepare-1 runs' });
    deny('agentworkload.manifest.apply');
    expect((await prepare()).status).toBe(403);
    expect(account.calls).toEqual([
      'remove Job prepare-1',
      'create Job prepare-1',
      'apply Job prepare-1',
    ]);
  });

  it('says why the cluster refuses it', async () => {
    const refused = refusal(401, 'Unauthorized');
    jest.spyOn(account, 'list').mockRejectedValueOnce(refused);
    const { status, body } = await prepare();
    expect(status).toBe(503);
    expect(body.error.message).toContain('Its token may have expired');
  });
});

describe('GET /environments/:cluster/:namespace', () => {
  // The portal remembers for some seconds what a person may read.
  let people = 0;
  const get = (path = 'embedded/demo') =>
    request(api.server)
      .get(`/api/agent-workloads/environments/${path}`)
      .set(
        'Authorization',
        mockCredentials.user.header(`user:default/p${people++}`),
      );
  const quota = {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'agent-workloads', namespace: 'demo' },
    spec: { hard: { pods: '40' } },
    status: { used: { pods: '3' } },
  };
  beforeEach(() => account.put(quota));

  it('shows limits and content, and what the form would have been told', async () => {
    const { body, status } = await get();
    expect(status).toBe(200);
    expect(body).toMatchObject({
      namespace: 'demo',
      limits: { pods: { limit: '40', used: '3' } },
      content: { waiting: [], running: 0, schedules: [] },
      form: { answers: { namespace: 'demo', pods: 40 }, managers: [] },
    });
  });

  it('gives the form only to those who may change the environment', async () => {
    deny('agentworkload.manifest.apply');
    const { body } = await get();
    expect(body.form).toBeUndefined();
    expect(body.content).toBeDefined();
    deny('agentworkload.environment.delete');
    expect((await get()).body.content).toBeUndefined();
  });

  it('hides environments that the caller may not see, and those that are not there', async () => {
    expect((await get('embedded/none')).status).toBe(404);
    deny('agentworkload.environment.read');
    expect((await get()).status).toBe(404);
  });

  it('says that it could not look, and does not take the environment for new', async () => {
    account.fail('list', 'ResourceQuota', refusal(403, 'no'));
    const { body } = await get();
    expect(body.checks).toEqual([
      expect.objectContaining({ healthy: false, unchecked: true }),
    ]);
    expect(body.form).toBeUndefined();
  });
});
