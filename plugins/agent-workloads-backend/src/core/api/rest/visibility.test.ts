import { mockCredentials } from '@backstage/backend-test-utils';
import {
  agentWorkloadCreatePermission,
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineGovernPermission,
  ANNOTATIONS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import {
  agentWorkloadNamespaceConditions,
  createAgentWorkloadNamespaceConditionalDecision,
} from '../permissions/policyConditions';
import { anEnvironment, aTemplate } from '../../../testUtils';
import { startApi } from '../../wiring/__testUtils__/startApi';

const BASE = '/api/agent-workloads';
const ADA = mockCredentials.user.header('user:default/ada');

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
  api.store.namespaces = ['demo', 'secret'];
  const { metadata, ...environment } = anEnvironment();
  const annotations = { [ANNOTATIONS.owner]: 'group:default/risk' };
  api.store.put({
    ...environment,
    metadata: { ...metadata, namespace: 'secret', annotations },
  });
  api.store.put(aTemplate({ metadata: { namespace: 'secret' } }));
});
afterEach(() => api.stop());

/** Allows a permission only in the namespace demo. */
const onlyInDemo = (
  permission:
    | typeof agentWorkloadCreatePermission
    | typeof agentWorkloadEnvironmentReadPermission,
) => {
  api.decisions[permission.name] =
    createAgentWorkloadNamespaceConditionalDecision(
      permission,
      agentWorkloadNamespaceConditions.inNamespace({ namespaces: ['demo'] }),
    );
};
const get = (path: string, who = ADA) =>
  request(api.server).get(`${BASE}${path}`).set('Authorization', who);
const launch = (namespace: string) =>
  request(api.server)
    .post(`${BASE}/workloads`)
    .set('Authorization', ADA)
    .send({
      cluster: 'embedded',
      namespace,
      objective: 'Compare prices',
      targetUrls: ['https://shop.example/'],
      pipeline: { name: 'visual-analysis-template' },
    });

it('tells forms where somebody may add a pipeline or remove the environment', async () => {
  const { metadata, ...environment } = anEnvironment();
  const annotations = { [ANNOTATIONS.restrictPipelines]: 'true' };
  api.store.put({
    ...environment,
    metadata: { ...metadata, namespace: 'secret', annotations },
  });
  onlyInDemo(agentWorkloadEnvironmentDeletePermission);
  onlyInDemo(agentWorkloadManifestApplyPermission);
  // Another user, because decisions are cached.
  const governor = mockCredentials.user.header('user:default/grace');
  const { body } = await get('/environments', governor);
  expect(body.items[1].mayAddPipeline).toBe(true);
  onlyInDemo(agentWorkloadPipelineGovernPermission);
  expect((await get('/environments')).body.items).toMatchObject([
    { namespace: 'demo', mayAddPipeline: true, mayRemove: true },
    { namespace: 'secret', mayAddPipeline: false, mayRemove: false },
  ]);
});

describe('a namespace that somebody may not see', () => {
  beforeEach(() => onlyInDemo(agentWorkloadEnvironmentReadPermission));

  it.each(['/clusters', '/pipelines', '/environments'])(
    'is not named by %s, whatever is wrong with it',
    async path => {
      const before = await get(path);
      expect(before.text).toContain('demo');
      expect(before.text).not.toContain('secret');
      api.store.templates.unlisted.set('secret', 'forbidden');
      expect((await get(path)).text).not.toContain('secret');
      api.store.templates.problem = 'can not list templates in secret';
      const { text } = await get(path);
      expect(text).not.toContain('secret');
      expect(text).toContain("Can't read this cluster right now");
    },
  );

  it('is not named by an error', async () => {
    const { body, status } = await launch('elsewhere');
    expect(status).toBe(400);
    expect(body.error.message).toBe(
      'There is no environment "elsewhere" in the cluster "embedded". It was removed, or the backend doesn\'t watch its namespace. Choose another environment',
    );
  });

  it('does not show by its workloads that it is watched', async () => {
    api.store.workloads.unlisted.set('secret', 'forbidden');
    const hidden = await get('/workloads/embedded/secret/run');
    const missing = await get('/workloads/embedded/elsewhere/run');
    expect([hidden.status, missing.status]).toEqual([404, 404]);
    expect(hidden.body.error.message.replace('secret', 'elsewhere')).toBe(
      missing.body.error.message,
    );
  });

  it.each(['/clusters', '/pipelines', '/environments'])(
    'is told by %s to services: the catalog shows it to whom it may',
    async path => {
      const service = mockCredentials.service.header();
      expect((await get(path, service)).text).toContain('secret');
    },
  );
});

describe('launching in some namespaces', () => {
  it('is allowed there and refused elsewhere', async () => {
    onlyInDemo(agentWorkloadCreatePermission);
    expect((await launch('demo')).status).toBe(201);
    const { body, status } = await launch('secret');
    expect(status).toBe(403);
    expect(body.error.message).toContain(
      'You need the permission agentworkload.create to launch visual-analysis-template in secret',
    );
    expect(api.store.workloads.list('secret')).toEqual([]);
  });

  it('can be allowed to the owners of an environment', async () => {
    api.decisions[agentWorkloadCreatePermission.name] =
      createAgentWorkloadNamespaceConditionalDecision(
        agentWorkloadCreatePermission,
        agentWorkloadNamespaceConditions.isEnvironmentOwner({
          owners: ['group:default/risk'],
        }),
      );
    expect((await launch('secret')).status).toBe(201);
    expect((await launch('demo')).status).toBe(403);
  });

  it('is told before somebody tries', async () => {
    onlyInDemo(agentWorkloadCreatePermission);
    expect((await get('/environments')).body.items).toMatchObject([
      { namespace: 'demo', mayLaunch: true },
      { namespace: 'secret', mayLaunch: false },
    ]);
    expect((await get('/pipelines')).body.items).toMatchObject([
      { namespace: 'demo', problems: [] },
      {
        namespace: 'secret',
        problems: [
          'You need the permission agentworkload.create to launch visual-analysis-template in secret',
        ],
      },
    ]);
  });
});
