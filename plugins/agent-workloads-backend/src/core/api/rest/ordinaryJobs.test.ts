import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { agentWorkloadArtifactReadPermission } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import request from 'supertest';
import { anEnvironment, aTemplate } from '../../../testUtils';
import { aConnectedNamespace } from '../../../testUtils/aConnectedNamespace';
import type { Workflow } from '../../domain/argo/types';
import { reconcile } from '../../reconciler/reconcile';
import { startApi } from '../../wiring/__testUtils__/startApi';

const RESOURCE_TYPE = agentWorkloadArtifactReadPermission.resourceType;
const KEY = { namespace: 'demo', name: 'nightly' };
/** Only the name of a step's input says that this is a secret. */
const PASSED_ON = 'Zq81xLw0Zq81xLw0';
const GIVEN = { database: 'billing', 'db-password': 'hunter2', key: PASSED_ON };

const toList = (values: Record<string, string>) => ({
  parameters: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const template = aTemplate({
  metadata: { name: 'backup', labels: {} },
  spec: {
    entrypoint: 'dump',
    workflowMetadata: { labels: { 'backstage.io/kubernetes-id': 'orders' } },
    arguments: toList({ database: '', 'db-password': '', key: '', zip: 'yes' }),
    templates: [{ name: 'dump', container: { image: 'postgres' } }],
  },
});

let api: Awaited<ReturnType<typeof startApi>>;
const call = (method: 'get' | 'post', path: string, body?: object) =>
  request(api.server)
    [method](`/api/agent-workloads${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/ada'))
    .send(body);
/** The rows in the cluster, and those in the archive. */
const listBoth = (query: string) =>
  Promise.all(
    [false, true].map(async archived => {
      const path = `/workloads?archived=${archived}&${query}`;
      return (await call('get', path).expect(200)).body.items;
    }),
  );
const count = async (text: string) =>
  (await listBoth(`q=${encodeURIComponent(text)}`)).map(({ length }) => length);

async function settle(): Promise<void> {
  for (let turn = 0; turn < 5; turn += 1)
    await reconcile(api.ports, KEY, new AbortController().signal);
}

async function denyValues(): Promise<void> {
  api.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  await api.forget();
}

function deleteWorkflow(): void {
  for (const workflow of api.store.workflows.list())
    api.store.workflows.receive(workflow, true);
}

beforeEach(async () => {
  api = await startApi();
  api.store.environments.receive(anEnvironment(), true);
  api.store.connections.set(
    'demo',
    aConnectedNamespace({ templates: [{ name: 'backup', parameters: ['*'] }] }),
  );
  api.store.put(template);
  await call('post', '/workloads', {
    ...KEY,
    cluster: 'embedded',
    objective: 'Back up a database',
    pipeline: { name: 'backup' },
    parameters: GIVEN,
  }).expect(201);
  await settle();
  const workflow = api.store.workflows.list()[0] as Workflow;
  const { name, annotations } = workflow.metadata;
  const times = {
    startedAt: '2026-11-23T12:10:00Z',
    finishedAt: '2026-11-23T12:11:00Z',
  };
  api.store.put<Workflow>({
    ...workflow,
    metadata: {
      ...workflow.metadata,
      annotations: {
        ...annotations,
        'workflows.argoproj.io/title': '**Dump** of billing with hunter2',
      },
    },
    status: {
      ...times,
      phase: 'Succeeded',
      storedWorkflowTemplateSpec: template.spec,
      nodes: {
        [name]: {
          ...times,
          id: name,
          name,
          displayName: name,
          type: 'Pod',
          templateName: 'dump',
          phase: 'Succeeded',
          inputs: toList({ token: PASSED_ON }),
          outputs: {
            ...toList({ size: '12 GB', 'admin-password': 'swordfish' }),
            exitCode: '0',
          },
        },
      },
    },
  });
  await settle();
});
afterEach(() => api.stop());

it('keeps the masked outputs after Argo has deleted the Workflow', async () => {
  deleteWorkflow();
  const path = '/workloads/embedded/demo/nightly/attempts/1';
  expect((await call('get', path)).body).toMatchObject({
    archived: true,
    outputs: toList({ size: '12 GB', 'admin-password': '***' }),
  });
});

it('says that deleting the run loses a log that only its pod has', async () => {
  const path = '/workloads/embedded/demo/nightly/attempts/1';
  expect((await call('get', path)).body.dataLoss).toEqual([
    expect.stringContaining("The log of 1 step won't be in History"),
  ]);
});

it('gives rows their masked values, if asked and permitted', async () => {
  const values = { ...GIVEN, 'db-password': '***', key: '***', zip: 'yes' };
  const listValues = async (query = 'withParameters=true') =>
    (await listBoth(query)).map(([row]) => row.parameters);
  const { parameters } = toList(values);
  expect(await listValues()).toEqual([parameters, parameters]);
  deleteWorkflow();
  expect(await listValues()).toEqual([parameters, parameters]);
  expect(await listValues('limit=5')).toEqual([undefined, undefined]);
  await denyValues();
  expect(await listValues()).toEqual([undefined, undefined]);
});

it('finds a run by the names of its Workflow and its pods', async () => {
  for (const text of [
    'nightly-1',
    ' workflow.argoproj.io/nightly-1\n',
    'wf/Nightly-1',
    'pod/nightly-1-dump-2837461923',
  ])
    expect([text, await count(text)]).toEqual([text, [1, 1]]);
  for (const text of ['nightly-2', 'nightly-12', 'night-1', 'wf/', '%'])
    expect([text, await count(text)]).toEqual([text, [0, 0]]);
});

it("searches Argo's title without its secrets, and only for those who may see values", async () => {
  expect(await count('dump of Billing')).toEqual([1, 1]);
  expect(await count('hunter')).toEqual([0, 0]);
  await denyValues();
  expect(await count('billing')).toEqual([0, 0]);
  expect(await count('nightly-1')).toEqual([1, 1]);
});

it('finds a run by its unmasked values, also after Argo has deleted the Workflow', async () => {
  for (const change of [() => {}, deleteWorkflow]) {
    change();
    expect(await count('BILL')).toEqual([1, 1]);
    expect(await count('yes')).toEqual([1, 1]);
    for (const text of ['hunter', 'Zq81', 'b_lling'])
      expect([text, await count(text)]).toEqual([text, [0, 0]]);
  }
});

it('finds a run only if every word matches, and by a value only with the permission', async () => {
  for (const text of [
    'backup yes',
    'billing up nightly-1',
    'zip=yes',
    'ZIP="yes"',
    'workflow/nightly-1',
    'database: billing · zip: yes',
  ])
    expect([text, await count(text)]).toEqual([text, [1, 1]]);
  for (const text of [
    'restore yes',
    'backup hunter',
    'zip=maybe',
    'database=yes',
    'ip=yes',
    'zip=ye',
    'zip',
    'workflow/nightly',
  ])
    expect([text, await count(text)]).toEqual([text, [0, 0]]);
  await denyValues();
  expect(await count('backup yes')).toEqual([0, 0]);
  expect(await count('zip=yes')).toEqual([0, 0]);
  expect(await count('database backup')).toEqual([1, 1]);
});

it('finds a run that an old release archived by a name with its value', async () => {
  await api.services
    .db('attempts')
    .update({ search_values: null, search_pairs: null });
  deleteWorkflow();
  expect(await count('zip=yes')).toEqual([1, 1]);
  expect(await count('compress=yes')).toEqual([0, 0]);
});

it('counts a value only where a conditional permission shows it', async () => {
  const totalsFor = async (namespace: string) => {
    api.decisions['agentworkload.artifact.read'] = {
      result: AuthorizeResult.CONDITIONAL,
      pluginId: 'agent-workloads',
      resourceType: RESOURCE_TYPE,
      conditions: {
        rule: 'IN_NAMESPACE',
        resourceType: RESOURCE_TYPE,
        params: { namespaces: [namespace] },
      },
    };
    await api.forget();
    return Promise.all(
      [false, true].map(
        async archived =>
          (await call('get', `/workloads?archived=${archived}&q=yes`)).body
            .total,
      ),
    );
  };
  expect(await totalsFor('demo')).toEqual([1, 1]);
  expect(await totalsFor('other')).toEqual([0, 0]);
});

it('names the label that a template gives its runs', async () => {
  expect((await call('get', '/pipelines')).body.items).toMatchObject([
    { name: 'backup', kubernetesId: 'orders' },
  ]);
});
