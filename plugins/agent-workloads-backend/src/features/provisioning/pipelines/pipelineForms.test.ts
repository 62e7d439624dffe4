import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { compactForCache } from '../../../core/kube/compactForCache';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { InMemoryObjects } from '../__testUtils__/InMemoryObjects';
import { aTemplate } from '../../../testUtils';

let api: Awaited<ReturnType<typeof startApi>>;
beforeAll(async () => {
  api = await startApi({
    provisioning: {
      objects: new InMemoryObjects(),
      provisioner: { plan: jest.fn(), apply: jest.fn(), status: jest.fn() },
      remover: { remove: jest.fn() },
      sharedValues: {},
      namespaces: ['demo'],
    },
  });
});
afterAll(() => api.stop());

const get = (name = 'visual-analysis-template', by = 'ada') =>
  request(api.server)
    .get(`/api/agent-workloads/pipelines/embedded/demo/${name}/form`)
    .set('Authorization', mockCredentials.user.header(`user:default/${by}`));

describe('GET /pipelines/{cluster}/{namespace}/{name}/form', () => {
  it('names what the form can’t show of a pipeline that others made', async () => {
    const { status, body } = await get();
    expect(status).toBe(200);
    expect(body).toMatchObject({
      answers: { cluster: 'embedded', namespace: 'demo' },
      basis: expect.stringMatching(/^[0-9a-f]{8}$/),
    });
    expect(body.notInForm).toEqual(
      expect.arrayContaining([
        'the step “scraper”',
        'the parameter “target_urls”',
      ]),
    );
  });

  it('has another version after each change of the spec', async () => {
    const before = await get();
    const template = await api.store.readTemplate({
      namespace: 'demo',
      name: 'visual-analysis-template',
    });
    if (!template) throw new Error('The test needs this pipeline');
    const { metadata, spec } = template;
    api.store.put({ ...template, metadata: { ...metadata, generation: 7 } });
    expect((await get()).body.basis).toBe(before.body.basis);
    api.store.put({ ...template, spec: { ...spec, priority: 1 } });
    expect((await get()).body.basis).not.toBe(before.body.basis);
  });

  it('names those whose fields the user can’t change', async () => {
    const name = 'visual-analysis-template';
    const template = await api.store.readTemplate({ namespace: 'demo', name });
    if (!template) throw new Error('The test needs this pipeline');
    const managers = [
      'agent-workloads-scaffolder',
      'argocd-controller',
      'kubectl-edit',
      'user:default/grace',
    ];
    const managedFields = managers.map(manager => ({ manager }));
    const metadata = { ...template.metadata, managedFields };
    api.store.put({ ...template, metadata });
    // Ada is a platform engineer.
    expect((await get()).body.managers).toEqual([
      'argocd-controller',
      'user:default/grace',
    ]);
    api.decisions['agentworkload.manifest.apply'] = {
      result: AuthorizeResult.DENY,
    };
    expect((await get(name, 'grace')).body.managers).toEqual([
      'the platform engineers (agent-workloads-scaffolder)',
      'argocd-controller',
    ]);
  });

  it('offers a colleague’s pipeline to its owner and to governors, and its removal only to governors', async () => {
    const template = aTemplate();
    const metadata = {
      ...template.metadata,
      name: 'refunds',
      annotations: { 'agent-workloads.io/owner': 'user:default/kim' },
      managedFields: [{ manager: 'user:default/grace' }],
    };
    api.store.put({ ...template, metadata });
    const viewAs = async (user: string) => {
      const { body } = await request(api.server)
        .get('/api/agent-workloads/pipelines')
        .set(
          'Authorization',
          mockCredentials.user.header(`user:default/${user}`),
        );
      const { mayChange, mayRemove } = body.items.find(
        ({ name }: { name: string }) => name === 'refunds',
      );
      return [mayChange, mayRemove, (await get('refunds', user)).body.managers];
    };
    expect(await viewAs('petra')).toEqual([true, true, []]);
    api.decisions['agentworkload.pipeline.govern'] = {
      result: AuthorizeResult.DENY,
    };
    expect(await viewAs('kim')).toEqual([true, false, []]);
    expect(await viewAs('adam')).toEqual([
      false,
      false,
      ['user:default/grace'],
    ]);
  });

  it('offers its author nothing after a handover with kubectl', async () => {
    for (const permission of ['pipeline.govern', 'manifest.apply'])
      api.decisions[`agentworkload.${permission}`] = {
        result: AuthorizeResult.DENY,
      };
    const template = aTemplate();
    const fieldsV1 = {
      'f:metadata': { 'f:annotations': { 'f:agent-workloads.io/owner': {} } },
    };
    const metadata = {
      ...template.metadata,
      name: 'handed',
      annotations: { 'agent-workloads.io/owner': 'user:default/kim' },
      managedFields: [
        { manager: 'user:default/noor' },
        { manager: 'kubectl-annotate', fieldsV1 },
      ],
    };
    api.store.put(compactForCache({ ...template, metadata }));
    expect((await get('handed', 'noor')).body.locked).toBe(true);
    expect((await get('handed', 'kim')).body.locked).toBeUndefined();
  });

  it('answers 404 if there is none, and 403 to people who may not change it', async () => {
    expect((await get('none')).status).toBe(404);
    api.decisions['agentworkload.pipeline.apply'] = {
      result: AuthorizeResult.DENY,
    };
    // The portal remembers for some seconds what a person may do.
    expect((await get(undefined, 'linus')).status).toBe(403);
  });
});
