import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  mockCredentials,
  mockServices,
  TestDatabases,
} from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { parse } from 'yaml';
import { approvalsSchema } from '../config/approvalsConfig';
import { DatabaseHistory } from '../history';
import {
  aBackstage,
  aDatabase,
} from '../portalActions/__testUtils__/aBackstage';
import { WorkTable } from '../portalActions/WorkTable';
import { RequestTable } from '../requests/RequestTable';
import { aTemplate, FakeClock, requesterOf } from '../testUtils';
import { InMemoryHistory } from '../testUtils/InMemoryHistory';
import { startApi } from './__testUtils__/startApi';

const BASE = '/api/agent-workloads/approvals';
const ADA = mockCredentials.user.header('user:default/ada');
const ACTION = { id: '1', title: 'Delete the old logs' };
const PIPELINE = parse(
  readFileSync(
    join(__dirname, '../../../../examples/approvals/pipeline.yaml'),
    'utf8',
  ),
);
const service = (subject: string) =>
  mockCredentials.service.header({
    onBehalfOf: mockCredentials.service(subject),
    targetPluginId: 'agent-workloads',
  });

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });
let api: Awaited<ReturnType<typeof startApi>>;
let requests: RequestTable;
beforeEach(async () => {
  const knex = await databases.init('SQLITE_3');
  await DatabaseHistory.create(mockServices.database({ knex }));
  requests = new RequestTable(knex);
  const work = new WorkTable(knex, new FakeClock());
  api = await startApi({
    history: new InMemoryHistory(),
    requests: {
      portal: { requests, work, registry: aBackstage().registry },
      approvalsConfig: approvalsSchema.parse({
        ...{ cluster: 'embedded', namespace: 'demo', services: ['nightly'] },
        webhooks: [{ origin: 'https://bot.example', secret: 'a'.repeat(32) }],
      }),
    },
  });
  putPipeline(PIPELINE);
});
afterEach(() => api.stop());

function putPipeline({ metadata, spec }: typeof PIPELINE) {
  const template = aTemplate();
  const own = { ...template.metadata, ...metadata, uid: metadata.name };
  api.store.put({ ...template, metadata: own, spec });
}

const ask = (body: object = {}, who = ADA) =>
  request(api.server)
    .post(BASE)
    .set('Authorization', who)
    .send({ title: 'Old logs', actions: [ACTION], ...body });

async function workloadOf(name: string) {
  const found = await api.store.readWorkload({ namespace: 'demo', name });
  if (!found) throw new Error(`there is no workload ${name}`);
  return found;
}

it('asks once for each key, in the name of the caller', async () => {
  const first = await ask().set('Idempotency-Key', 'k');
  const { id, workload } = first.body;
  expect([first.status, first.body.url]).toEqual([
    201,
    `https://portal.example/agent-workloads/embedded/demo/${id}/gate?attempt=1&uid=${workload.uid}`,
  ]);
  expect(requesterOf(await workloadOf(id))).toMatchObject({
    by: 'user:default/ada',
  });
  expect((await ask().set('Idempotency-Key', 'k')).body).toEqual(first.body);
  const other = await ask({ title: 'All logs' }).set('Idempotency-Key', 'k');
  expect(other.status).toBe(409);
  expect((await ask()).body.id).not.toBe(id);
  const { body } = await request(api.server)
    .get(`${BASE}/${id}`)
    .set('Authorization', ADA);
  expect(body).toMatchObject({
    id,
    state: 'Pending',
    isEnded: false,
    actions: [],
  });
});

it('gives the content only to the workload that asked', async () => {
  const { id, workload } = (await ask()).body;
  const { parameters = {} } = (await workloadOf(id)).spec.orchestration;
  const key = { id, digest: parameters.portal_request ?? '' };
  expect(
    await requests.contentOf({ ...key, workloadUid: workload.uid }),
  ).toMatchObject({
    proposal: JSON.stringify({ actions: [ACTION] }),
  });
  expect(
    await requests.contentOf({ ...key, workloadUid: 'other' }),
  ).toBeUndefined();
});

it('lets only listed services ask alone, as an unknown requester', async () => {
  const refused = await ask({}, service('other'));
  expect([refused.status, refused.body.error.message]).toEqual([
    403,
    expect.stringContaining('agentWorkloads.approvals.services'),
  ]);
  const { body } = await ask({}, service('nightly')).query({ dryRun: true });
  expect(body.terms).toMatchObject({ requiredApprovals: 2, mode: 'Manual' });
  const { id } = (await ask({}, service('nightly'))).body;
  expect(requesterOf(await workloadOf(id))).toEqual({ kind: 'unknown' });
});

it('tells nothing to somebody without the permissions', async () => {
  const { id } = (await ask()).body;
  api.decisions['agentworkload.create'] = { result: AuthorizeResult.DENY };
  api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  await api.forget();
  expect((await ask({ actions: [aDatabase({})] })).status).toBe(403);
  const read = (name: string) =>
    request(api.server).get(`${BASE}/${name}`).set('Authorization', ADA);
  expect((await read(id)).body.error.message.replace(id, 'x')).toBe(
    (await read('x')).body.error.message,
  );
});

it('takes null for what a program leaves open', async () => {
  const open = { description: null, files: null, mode: null, webhook: null };
  expect((await ask(open)).status).toBe(201);
});

it('sends the request in parts to a pipeline whose step asks', async () => {
  const names = PIPELINE.spec.arguments.parameters.slice(2);
  putPipeline({
    spec: {
      ...PIPELINE.spec,
      arguments: { parameters: names },
      volumes: [
        { name: 'in', configMap: { name: '{{workflow.name}}-request' } },
      ],
    },
    metadata: {
      ...PIPELINE.metadata,
      name: 'old',
      annotations: {
        'agent-workloads.io/user-parameters': names
          .map(({ name }: { name: string }) => name)
          .join(),
      },
    },
  });
  const origin = { task: 't', parameters: { note: '🦊'.repeat(900) } };
  const { id } = (await ask({ pipeline: 'old', origin })).body;
  const { parameters = {} } = (await workloadOf(id)).spec.orchestration;
  expect(JSON.parse(Object.values(parameters).join(''))).toEqual({
    ...origin,
    proposal: { actions: [ACTION] },
  });
  const files = [{ name: 'a.md', text: 'a' }];
  expect((await ask({ pipeline: 'old', files })).body.error.message).toContain(
    'takes no files',
  );
});

const using = (use: string) => ({ actions: [{ ...ACTION, use }] });
it.each<[string, object, string]>([
  ['nothing', { actions: [] }, 'no action and no question'],
  [
    'the same id twice',
    { actions: [ACTION, ACTION] },
    'another action has the id',
  ],
  [
    'a large file',
    { files: [{ name: 'a', text: 'x'.repeat(524_288) }] },
    '513 KiB, and 512 KiB',
  ],
  [
    'a path as a name',
    { files: [{ name: '../a', text: '' }] },
    'Remove folders',
  ],
  [
    'a text as Base64',
    { files: [{ name: 'a', base64: 'data:,a' }] },
    'not in Base64',
  ],
  [
    'another webhook',
    { webhook: 'https://bot.example.org/a' },
    'does not call https://bot.example.org',
  ],
  [
    'the requester as the only approver',
    { approvers: ['User:Ada'] },
    'Nobody could approve but',
  ],
  ['too few approvers', { requiredApprovals: 3 }, 'only 2 people can approve'],
  [
    'a name as an approver',
    { approvers: ['grace'] },
    'Write e.g. user:default/adam',
  ],
  [
    'a misspelled value',
    { actions: [aDatabase({ name: 'a', szie: 'x' })] },
    'no field szie. It has: name, size',
  ],
  ['an unknown pipeline', { pipeline: 'x' }, 'kubectl apply -n demo'],
  [
    'an unknown action',
    using('shop:refunds'),
    'There are: shop:pay, shop:refund',
  ],
  ['an action of an unlisted plugin', using('other:a'), 'pluginSources'],
  ['an action with secrets', using('shop:pay'), 'needs secrets'],
  ['a wrong input', using('shop:refund'), 'requires property "amount"'],
  [
    'an unknown template',
    { actions: [aDatabase({}, 'x')] },
    'the catalog has no template:default/x',
  ],
  [
    'a template with secrets',
    { actions: [aDatabase({}, 'token')] },
    'needs secrets',
  ],
  [
    'wrong values',
    { actions: [aDatabase({ name: 'A' })] },
    'parameters.values.name does not match',
  ],
])('refuses %s before anybody is asked', async (_, given, message) => {
  const { status, body } = await ask(given);
  expect([status, body.error.message]).toEqual([
    400,
    expect.stringContaining(message),
  ]);
  expect(api.store.workloads.list()).toEqual([]);
});

it('does not call an action unknown if its plugin is down', async () => {
  expect((await ask(using('down:a'))).status).toBe(503);
});

it('refuses a number that JavaScript would change', async () => {
  const { status, body } = await request(api.server)
    .post(BASE)
    .set({ Authorization: ADA, 'Content-Type': 'application/json' })
    .send(
      '{"title":"a","actions":[{"id":"1","title":"a","parameters":{"n":12345678901234567891}}]}',
    );
  expect([status, body.error.message]).toEqual([
    400,
    expect.stringContaining('too many digits'),
  ]);
});

it('refuses a number of an AI tool that JavaScript may have changed', async () => {
  const actions = [{ ...ACTION, parameters: { account: 2 ** 62 } }];
  await expect(
    api.actionsRegistry.invoke({
      id: 'test:request-approval',
      input: { idempotencyKey: 'one-call', title: 'Pay', actions },
      credentials: mockCredentials.user('user:default/ada'),
    }),
  ).rejects.toThrow('the number in "account" has too many digits');
});
