import { mockCredentials } from '@backstage/backend-test-utils';
import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { aTemplate } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import { startApi } from '../../wiring/__testUtils__/startApi';
import { collectFilterValues } from '../read/collectFilterValues';

const NAMESPACES = Array.from({ length: 60 }, (_, n) => `jobs-${n}`);

let api: Awaited<ReturnType<typeof startApi>>;
beforeAll(async () => {
  api = await startApi();
  api.store.put(aTemplate());
  for (const namespace of NAMESPACES) {
    api.store.connect(
      aConnectedNamespace({
        namespace,
        pattern: 'jobs-*',
        catalogEntities: namespace === 'jobs-3',
        templates: [
          { name: '*', parameters: ['*'] },
          { name: 'restore', parameters: [], launchers: ['group:default/dba'] },
        ],
      }),
    );
    for (const [name, title] of [
      ['restore', 'Back from a backup'],
      ['backup', 'Nächtliche Sicherung'],
    ] as const) {
      const annotations = { 'workflows.argoproj.io/title': title };
      const labels = { 'backstage.io/kubernetes-id': `${namespace}-${name}` };
      api.store.put(
        aTemplate({ metadata: { namespace, name, labels, annotations } }),
      );
    }
  }
}, 60_000);
afterEach(() => api.store.templates.unlisted.clear());
afterAll(() => api.stop());

const get = async (path: string) =>
  (
    await request(api.server)
      .get(`/api/agent-workloads${path}`)
      .set('Authorization', mockCredentials.user.header('user:default/ada'))
      .expect(200)
  ).body;
const find = async (query: string): Promise<string[]> =>
  (await get(`/pipelines?${query}`)).items.map(
    ({ namespace, name }: PipelineView) => `${namespace}/${name}`,
  );

it('reaches every pipeline through its pages', async () => {
  const pages = await Promise.all(
    [0, 45, 90].map(offset => find(`connected=true&limit=45&offset=${offset}`)),
  );
  expect(pages.flat()).toEqual(
    NAMESPACES.flatMap(name => [`${name}/restore`, `${name}/backup`]),
  );
  expect((await get('/pipelines?limit=1')).total).toBe(121);
  expect(await get('/pipelines')).not.toHaveProperty('total');
});

it.each([
  ['text=NACHTLICHE%20obs-59', ['jobs-59/backup']],
  ['text=backup%20jobs-5&limit=2', ['jobs-5/backup', 'jobs-5/restore']],
  ['namespace=jobs-7&name=restore', ['jobs-7/restore']],
  ['namespace=jobs-7&mayLaunch=true', ['jobs-7/backup']],
  ['kubernetesId=jobs-9-backup', ['jobs-9/backup']],
  ['connected=false', ['demo/visual-analysis-template']],
  ['hasTarget=true', []],
  [
    'catalogEntities=true&limit=9',
    ['demo/visual-analysis-template', 'jobs-3/restore', 'jobs-3/backup'],
  ],
])('finds the pipelines for %s', async (query, expected) => {
  expect(await find(query)).toEqual(expected);
});

it('counts most unreadable namespaces of a pattern, and names the one that is asked for', async () => {
  for (const namespace of NAMESPACES)
    api.store.templates.unlisted.set(namespace, 'forbidden');
  const summary = [
    ...NAMESPACES.slice(0, 5).map(namespace => ({ namespace })),
    { namespace: 'jobs-*', message: expect.stringMatching(/^55 more/) },
  ];
  expect((await get('/pipelines?limit=1')).incomplete).toMatchObject(summary);
  expect((await get('/clusters?summary=true')).items).toMatchObject([
    { namespaces: [], problems: summary },
  ]);
  expect((await get('/clusters')).items[0].problems).toHaveLength(60);
  for (const query of ['namespace=jobs-3', 'catalogEntities=true'])
    expect((await get(`/pipelines?${query}`)).incomplete).toMatchObject([
      { namespace: 'jobs-3' },
    ]);
  expect((await get('/environments')).incomplete).toEqual([]);
});

it('lets an MCP client search for the namespaces that it was not told', async () => {
  const list = async (input: { search?: string }) =>
    (
      await api.actionsRegistry.invoke({
        id: 'test:list-environments',
        input,
        credentials: mockCredentials.user('user:default/ada'),
      })
    ).output;
  expect(await list({})).toMatchObject({ omittedNamespaces: 10 });
  expect(await list({ search: 'jobs-59' })).toMatchObject({
    connectedNamespaces: [{ namespace: 'jobs-59', pipelines: ['backup'] }],
  });
});

it('finds a filter value after the first 500, with an exact match first', () => {
  const scopes = [
    ...Array.from({ length: 600 }, (_, n) => `a${n}-web`),
    'web',
  ].map(namespace => ({ cluster: 'embedded', namespace, pipeline: 'backup' }));
  const search = (text: string) =>
    collectFilterValues(scopes, () => 'Nightly copy', { text, limit: 2 });
  expect(search('web').namespaces).toEqual(['web', 'a0-web']);
  expect(search('copy')).toMatchObject({
    namespaces: [],
    pipelines: [{ name: 'backup' }],
  });
});
