import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { aGate, anEnvironment, aTemplate, aWorkload } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { startApi } from '../../wiring/__testUtils__/startApi';

const SHOP = 'entityRef=component:default/shop';
const NOTHING = { items: [], hasMore: false, hasPipelines: false };

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi();
});
afterEach(() => api.stop());

async function get(query: string) {
  const { body } = await request(api.server)
    .get(`/api/agent-workloads/workloads/by-entity?${query}`)
    .set('Authorization', mockCredentials.user.header('user:default/grace'))
    .expect(200);
  return body;
}

const listNames = async (query: string) =>
  (await get(query)).items.map(({ name }: { name: string }) => name);

function addRun(
  name: string,
  minute: number,
  { namespace = 'demo', pipeline = 'other', approver = '', ...spec } = {},
) {
  const { clusterUid } = api.store;
  const scope = { clusterUid, namespace, workloadUid: name };
  api.store.put(
    aWorkload({
      metadata: {
        name,
        namespace,
        uid: name,
        creationTimestamp: `2026-11-23T11:${10 + minute}:00Z`,
      },
      spec: {
        orchestration: { workflowTemplateRef: { name: pipeline } },
        ...spec,
      },
      status: approver
        ? {
            phase: 'Suspended',
            attempt: 1,
            gates: [aGate({ scope, terms: { approvers: [approver] } })],
          }
        : { phase: 'Completed', attempt: 1 },
    }),
  );
}

function addPipeline(name: string, annotations = {}, namespace = 'demo') {
  api.store.put(aTemplate({ metadata: { name, namespace, annotations } }));
}

function addEnvironment(namespace: string, annotations = {}, data = {}) {
  const { metadata, ...configMap } = anEnvironment(data);
  api.store.put({
    ...configMap,
    metadata: { ...metadata, namespace, annotations },
  });
}

it("has nothing for an entity that others' runs don't concern", async () => {
  addRun('unrelated', 1);
  expect(await get(`${SHOP}&kubernetesId=shop`)).toEqual({
    ...NOTHING,
    mayLaunch: true,
  });
});

it('lists what waits for the caller, then for others, then the newest', async () => {
  addRun('for-me', 1, { approver: 'group:default/risk' });
  for (const minute of [2, 3, 4, 5, 6])
    addRun(`for-others-${minute}`, minute, { approver: 'user:default/ada' });
  addRun('older', 7);
  addRun('newest', 8);
  const group = 'entityRef=Group:default/Market-Research';
  expect(await get(`${group}&limit=2`)).toMatchObject({
    items: [{ name: 'for-me' }, { name: 'for-others-6' }],
    hasMore: true,
  });
  expect((await listNames(`${group}&limit=8`)).slice(-2)).toEqual([
    'newest',
    'older',
  ]);
  expect((await get(`${group}&limit=8`)).hasMore).toBe(false);
});

it('finds the pipelines that name a component, whatever their refs look like', async () => {
  const refs = {
    a: 'component:default/Shop',
    b: 'not a:ref/at/all, shop',
    c: 'component:default/other',
  };
  for (const [name, ref] of Object.entries(refs))
    addPipeline(name, { [ANNOTATIONS.dependencyOf]: ref });
  expect(await get(SHOP)).toMatchObject({ items: [], hasPipelines: true });
  for (const [minute, name] of Object.keys(refs).entries())
    addRun(name, minute, { pipeline: name });
  expect(await listNames(SHOP)).toEqual(['b', 'a']);

  const deny = async (permission: string) => {
    api.decisions[permission] = { result: AuthorizeResult.DENY };
    await api.forget();
  };
  await deny('agentworkload.read');
  expect(await get(SHOP)).toMatchObject({ items: [], hasPipelines: true });
  await deny('agentworkload.environment.read');
  expect(await get(SHOP)).toEqual({ ...NOTHING, mayLaunch: false });
});

it("finds a system's environments and pipelines, and an annotated entity's own runs", async () => {
  const inSystem = { [ANNOTATIONS.system]: 'pricing' };
  addEnvironment('team-a', inSystem);
  addPipeline('inside', inSystem, 'team-a');
  addPipeline('outside', inSystem);
  addRun('inside', 1, { namespace: 'team-a', pipeline: 'inside' });
  addRun('beside', 2, { namespace: 'team-a' });
  addRun('outside', 3, { pipeline: 'outside' });
  addRun('unrelated', 4);
  expect(await listNames('entityRef=system:default/pricing')).toEqual([
    'outside',
    'beside',
    'inside',
  ]);
  const environment =
    'entityRef=resource:default/x&cluster=embedded&namespace=team-a';
  expect(await listNames(environment)).toEqual(['beside', 'inside']);
  expect(await listNames(`${environment}&pipeline=inside`)).toEqual(['inside']);
});

it("finds the runs in all of a system's many environments", async () => {
  for (let team = 0; team < 60; team += 1)
    addEnvironment(`team-${team}`, { [ANNOTATIONS.system]: 'pricing' });
  for (const team of [10, 11, 59])
    await api.history.upsert({
      ...anArchivedAttempt(api.store),
      workloadUid: `ended-${team}`,
      name: `ended-${team}`,
      namespace: `team-${team}`,
      phase: 'Completed',
      startedAt: `2026-11-23T11:${team}:00Z`,
    });
  const system = 'entityRef=system:default/pricing&limit=2';
  expect(await listNames(system)).toEqual(['ended-59', 'ended-11']);
  addRun('live', 1, { namespace: 'team-59' });
  expect(await listNames(system)).toEqual(['live']);
});

it("names what it can't read, but a namespace only for the entities that it concerns", async () => {
  const listGaps = async (query: string) => (await get(query)).incomplete;
  const owner = 'group:default/data';
  const demo = [{ cluster: 'embedded', namespace: 'demo' }];
  api.store.workloads.unlisted.set('demo', 'Forbidden');
  expect(
    await listGaps(`${SHOP}&cluster=embedded&namespace=demo`),
  ).toMatchObject(demo);
  expect(
    await listGaps(`${SHOP}&cluster=embedded&namespace=other`),
  ).toBeUndefined();

  api.store.connections.set('demo', aConnectedNamespace({ owner }));
  expect(await listGaps(SHOP)).toBeUndefined();
  expect(await listGaps(`entityRef=${owner}`)).toMatchObject(demo);

  api.store.templates.problem = 'Connection refused';
  expect(await listGaps(SHOP)).toEqual([
    { cluster: 'embedded', message: 'templates: Connection refused' },
  ]);
});

it("counts a connection's templates for their owner, and for the component with their label", async () => {
  api.store.connections.set(
    'demo',
    aConnectedNamespace({
      owner: 'group:default/data',
      templates: [{ name: 'backup', parameters: ['*'] }],
    }),
  );
  const labels = { 'backstage.io/kubernetes-id': 'shop' };
  api.store.put(aTemplate({ metadata: { name: 'backup', labels } }));
  const answers = await Promise.all(
    [
      'entityRef=group:default/data',
      `${SHOP}&kubernetesId=shop`,
      `${SHOP}&kubernetesId=shop&kubernetesNamespace=other`,
      'entityRef=group:default/risk',
    ].map(get),
  );
  expect(answers.map(({ hasPipelines }) => hasPipelines)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

it("offers the pipeline whose environment allows a component's repository, among fifty", async () => {
  for (let team = 0; team < 50; team += 1) {
    const namespace = `team-${team}`;
    const allowed_repositories = `https://git.example.com/${namespace}`;
    addEnvironment(namespace, {}, { allowed_repositories });
    addPipeline('change', { [ANNOTATIONS.targetParameter]: 'ref' }, namespace);
  }
  const readOthers = api.catalog.getEntitiesByRefs.bind(api.catalog);
  const findFor = async (team: string | Error) => {
    const location = `url:https://git.example.com/${team}/shop/tree/main/`;
    const shop = {
      apiVersion: 'backstage.io/v1alpha1',
      kind: 'Component',
      metadata: {
        name: 'shop',
        annotations: { 'backstage.io/source-location': location },
      },
      relations: [{ type: 'ownedBy', targetRef: 'group:default/risk' }],
    };
    jest
      .spyOn(api.catalog, 'getEntitiesByRefs')
      .mockImplementation(async (query, options) => {
        if (query.entityRefs[0] !== 'component:default/shop')
          return readOthers(query, options);
        if (team instanceof Error) throw team;
        return { items: [shop] };
      });
    return (await get(SHOP)).changePipeline;
  };
  expect(await findFor('team-42')).toEqual({
    cluster: 'embedded',
    namespace: 'team-42',
    name: 'change',
    kind: 'WorkflowTemplate',
    targetParameter: 'ref',
    acceptsEntity: true,
  });
  expect(await findFor('stranger')).toMatchObject({ acceptsEntity: false });
  expect(await findFor(new Error('connection refused'))).toMatchObject({
    acceptsEntity: true,
  });
});
