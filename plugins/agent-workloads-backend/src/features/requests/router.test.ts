import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mockCredentials } from '@backstage/backend-test-utils';
import { InputError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import type { JsonObject } from '@backstage/types';
import type { Knex } from 'knex';
import request from 'supertest';
import { parse } from 'yaml';
import {
  aBackstage,
  aDatabase,
} from '../../core/execution/__testUtils__/aBackstage';
import { RequestStore } from '../../core/storage/RequestStore';
import { aTemplate, requesterOf } from '../../testUtils';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { reconcile } from '../../core/reconciler/reconcile';
import { toKubeTimestamp } from '../../core/domain/time';
import { advanceWorkflow } from '../../testUtils/advanceWorkflow';
import { until } from '../../testUtils/until';

const BASE = '/api/agent-workloads/approvals';
const ADA = mockCredentials.user.header('user:default/ada');
const ACTION = { id: '1', title: 'Delete the old logs' };
const PIPELINE = parse(
  readFileSync(
    join(__dirname, '../../../../../examples/approvals/pipeline.yaml'),
    'utf8',
  ),
);
const service = (subject: string) =>
  mockCredentials.service.header({
    onBehalfOf: mockCredentials.service(subject),
    targetPluginId: 'agent-workloads',
  });

let api: Awaited<ReturnType<typeof startApi>>;
let requests: RequestStore;
let knex: Knex;
beforeEach(async () => {
  const labels = { type: 'object', properties: { team: { type: 'string' } } };
  api = await startApi({
    offered: aBackstage({ bucket: { parameters: { properties: { labels } } } }),
    config: {
      approvals: {
        cluster: 'embedded',
        namespace: 'demo',
        services: ['nightly', 'ci'],
        maxOpenRequests: 3,
        webhooks: [{ origin: 'https://bot.example', secret: 'a'.repeat(32) }],
      },
    },
  });
  knex = api.db;
  ({ requests } = api.services.execution);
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

const read = (id: string, who = ADA) =>
  request(api.server).get(`${BASE}/${id}`).set('Authorization', who);
const withdraw = (id: string, who = ADA) =>
  request(api.server).delete(`${BASE}/${id}`).set('Authorization', who);
const send = (body: Buffer | string, type = 'application/json') =>
  request(api.server)
    .post(BASE)
    .set({ Authorization: ADA, 'Content-Type': type })
    .serialize(bytes => bytes)
    .send(body);
const invoke = async (name: string, input: JsonObject) => {
  const { output } = await api.actionsRegistry.invoke({
    id: `test:${name}`,
    input,
    credentials: mockCredentials.user('user:default/ada'),
  });
  return output as JsonObject;
};
const nested = (levels: number) =>
  `${'{"a":'.repeat(levels)}1${'}'.repeat(levels)}`;

/** Ends a request as the reconciler would. */
async function finish(id: string) {
  api.store.put({ ...(await workloadOf(id)), status: { phase: 'Failed' } });
}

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
  expect(first.body.isNew).toBe(true);
  expect((await ask().set('Idempotency-Key', 'k')).body).toEqual({
    ...first.body,
    isNew: false,
  });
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

it("finds an unconfirmed request again although the pipeline's defaults have changed", async () => {
  jest
    .spyOn(requests, 'bindToWorkload')
    .mockRejectedValueOnce(new Error('crash'));
  await ask().set('Idempotency-Key', 'k').expect(500);
  const changed = structuredClone(PIPELINE);
  Object.assign(changed.metadata.annotations, {
    'agent-workloads.io/gate-seconds': '600',
    'agent-workloads.io/approval-defaults': '{"onTimeout":"Hold"}',
  });
  putPipeline(changed);
  expect((await ask().set('Idempotency-Key', 'k')).body).toMatchObject({
    isNew: false,
  });
});

it('finds the request of a task from 0.4.0, which sent the default timeout itself', async () => {
  const repeat = (timeout?: number) =>
    ask({ origin: { task: 't' }, timeout }).set('Idempotency-Key', 'k');
  await repeat(259_200).expect(201);
  expect((await repeat()).body).toMatchObject({ isNew: false });
  await repeat(600).expect(409);
});

describe('required actions', () => {
  const schema = { type: 'object', properties: { days: { type: 'number' } } };
  const actions = ['1', '2'].map(id => ({
    ...ACTION,
    id,
    schema,
    parameters: { days: 7 },
  }));

  async function openGate(origin: object) {
    const approvers = ['user:default/grace'];
    const { id: name } = (await ask({ actions, approvers, origin })).body;
    for (let turn = 0; turn < 4; turn += 1) {
      await reconcile(
        api.ports,
        { namespace: 'demo', name },
        new AbortController().signal,
      );
      for (const workflow of api.store.workflows.list())
        api.store.put(
          advanceWorkflow(workflow, {
            tasks: [{ name: 'gate', gate: true }],
            spec: PIPELINE.spec,
            ends: {},
            now: toKubeTimestamp(api.clock.now()),
            proposalKey: () => '',
          }),
        );
    }
    const { nodeId, evidenceDigest } =
      (await workloadOf(name)).status?.gates?.[0] ?? {};
    const path = `/api/agent-workloads/workloads/embedded/demo/${name}`;
    const headers = {
      Authorization: mockCredentials.user.header('user:default/grace'),
      'Idempotency-Key': 'one-decision',
    };
    const { body: dossier } = await request(api.server)
      .get(`${path}/attempts/1/gates/${nodeId}`)
      .set(headers)
      .expect(200);
    const approve = (selection: object) =>
      request(api.server)
        .post(`${path}/gates/${nodeId}/decisions`)
        .set(headers)
        .send({ decision: 'approve', evidenceDigest, selection });
    return { dossier, approve };
  }

  it('cannot be excluded or edited', async () => {
    const { dossier, approve } = await openGate({ requiredActions: ['1'] });
    expect(dossier.actions[0].isRequired).toBe(true);
    expect(dossier.actions[1].isRequired).toBeUndefined();
    await approve({ excluded: ['1'] }).expect(400, /run it as proposed/);
    await approve({ edited: { 1: { days: 1 } } }).expect(
      400,
      /run it as proposed/,
    );
    await approve({ excluded: ['2'] }).expect(201);
  });

  it('are unknown if the template reads the whole output, and the gate says so', async () => {
    const { dossier } = await openGate({ readsWholeOutput: true });
    expect(dossier.warnings).toEqual([expect.stringContaining('as a whole')]);
  });

  it('come with warnings about its steps, which the gate shows', async () => {
    const stepWarnings = ['The step expose still runs'];
    const { dossier } = await openGate({ stepWarnings });
    expect(dossier.warnings).toEqual(stepWarnings);
  });

  it('do not make the repeated call of a task from 0.3.0 another one', async () => {
    await ask({ origin: { task: 't' } }).set('Idempotency-Key', 'k');
    const origin = { task: 't', requiredActions: ['1'], stepWarnings: ['x'] };
    expect(
      (await ask({ origin }).set('Idempotency-Key', 'k')).body,
    ).toMatchObject({ isNew: false });
  });
});

it('gives the content only to the workload that asked', async () => {
  const { id, workload } = (await ask()).body;
  const { parameters = {} } = (await workloadOf(id)).spec.orchestration;
  const key = { id, digest: parameters.portal_request ?? '' };
  expect(
    await requests.getContent({ ...key, workloadUid: workload.uid }),
  ).toMatchObject({
    proposal: JSON.stringify({ actions: [ACTION] }),
  });
  expect(
    await requests.getContent({ ...key, workloadUid: 'other' }),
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
    'be sent to https://bot.example.org',
  ],
  [
    'the requester as the only approver',
    { approvers: ['User:Ada'] },
    'The only possible approver is',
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
  ['an unknown field', { timeoutSeconds: 60 }, 'unknown field timeoutSeconds'],
  [
    'an unknown field of a file',
    { files: [{ name: 'a', content: 'a' }] },
    'unknown field files.0.content. Possible fields: name, text, base64',
  ],
  [
    'color codes in the title',
    { title: 'Plan: \u001b[32m1 to add' },
    'title has the control character U+001B',
  ],
  [
    'large metadata',
    { metadata: { a: 'x'.repeat(4096) } },
    'metadata has 4104 bytes',
  ],
  [
    'deep metadata',
    { metadata: JSON.parse(nested(70)) },
    'metadata has more than 64 nested levels',
  ],
  [
    'a deep origin',
    { origin: { parameters: JSON.parse(nested(70)) } },
    'origin has more than 64 nested levels',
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

describe('the body of a request', () => {
  const TITLE = 'Büro Köln';
  const text = JSON.stringify({ title: TITLE, actions: [ACTION] });

  it.each(['', '; charset=utf-8', '; charset=ISO-8859-1'])(
    'is refused in Latin-1 with the type application/json%s',
    async charset => {
      const { status, body } = await send(
        Buffer.from(text, 'latin1'),
        `application/json${charset}`,
      );
      expect([status, body.error.message]).toEqual([
        400,
        expect.stringContaining('it is not UTF-8'),
      ]);
    },
  );

  it.each(['utf8', 'utf16le'] as const)(
    'is read in %s with a byte order mark',
    async encoding => {
      const { body } = await send(Buffer.from(`\ufeff${text}`, encoding));
      expect((await read(body.id)).body.title).toBe(TITLE);
    },
  );

  it('is refused by field with thousands of levels', async () => {
    const { body } = await send(`{"title":"a","actions":[${nested(50_000)}]}`);
    expect(body.error.message).toContain('actions has more than 64 nested');
  });

  it('may have empty values for what is left out, also over MCP', async () => {
    const database = aDatabase({ name: 'shop' });
    const empty = {
      cluster: '',
      namespace: '',
      pipeline: '',
      webhook: '',
      mode: '',
      timeout: '',
      approvers: [''],
      metadata: null,
      files: [{ name: 'a', text: '', base64: 'YQ==' }],
      actions: [
        { ...ACTION, use: '', kind: '' },
        { ...database, parameters: { ...database.parameters, secrets: null } },
      ],
    };
    const origin = { task: '', template: null };
    expect((await ask({ ...empty, origin })).body).toMatchObject({
      isNew: true,
    });
    const input = {
      ...empty,
      title: 'Half \ud83e',
      idempotencyKey: 'one-call',
    };
    expect(await invoke('request-approval', input as JsonObject)).toMatchObject(
      { isNew: true },
    );
  });
});

it('keeps the kind of an action, also over MCP', async () => {
  const body = { title: 'Logs', actions: [{ ...ACTION, kind: 'delete' }] };
  const overMcp = { ...body, idempotencyKey: 'one-call' };
  for (const { id } of [
    (await ask(body)).body,
    await invoke('request-approval', overMcp),
  ]) {
    const stored = await knex('requests').where({ id }).first();
    expect(JSON.parse(JSON.parse(stored.content).proposal)).toMatchObject({
      actions: body.actions,
    });
  }
});

it('returns metadata, and keeps it out of the workload', async () => {
  const metadata = { thread: 't-1' };
  const [plain, own] = [(await ask()).body, (await ask({ metadata })).body];
  expect((await read(own.id)).body.metadata).toEqual(metadata);
  expect((await workloadOf(own.id)).spec).toEqual(
    (await workloadOf(plain.id)).spec,
  );
});

it('takes an approver who is named twice as one', async () => {
  const approvers = ['user:default/grace', 'user:default/grace'];
  const { spec } = await workloadOf((await ask({ approvers })).body.id);
  expect(spec.approval?.approvers).toEqual(['user:default/grace']);
});

it('gives the warnings of the dry run', async () => {
  const given = { approvers: ['user:default/grace', 'user:default/lnus'] };
  const { warnings } = (await ask(given).query({ dryRun: true })).body;
  expect(warnings).toEqual([expect.stringContaining('lnus')]);
  expect((await ask(given)).body.warnings).toEqual(warnings);
});

it('warns the caller about a nested value that the form of a template lacks', async () => {
  const actions = [aDatabase({ labels: { team: 'a', site: 'b' } }, 'bucket')];
  const { status, body } = await ask({ actions });
  expect([status, body.warnings]).toEqual([
    201,
    [expect.stringContaining('no field labels.site. It has: team')],
  ]);
});

describe('a workload that the cluster refuses', () => {
  it('fails the dry run too', async () => {
    jest
      .spyOn(api.store, 'createWorkload')
      .mockRejectedValue(new InputError('no team label'));
    const message = expect.stringContaining('no team label');
    expect((await ask().query({ dryRun: true })).body.problems).toEqual([
      { message },
    ]);
    expect((await ask()).body.error.message).toEqual(message);
  });

  it('does not use up its key', async () => {
    const create = api.store.createWorkload.bind(api.store);
    jest
      .spyOn(api.store, 'createWorkload')
      .mockImplementationOnce(create)
      .mockRejectedValueOnce(new InputError('no team label'));
    expect((await ask().set('Idempotency-Key', 'k')).status).toBe(400);
    expect(
      (await ask({ title: 'Other' }).set('Idempotency-Key', 'k')).status,
    ).toBe(201);
  });
});

describe('withdrawing', () => {
  const STOPPED = { state: 'Failed', isStopped: true, mayProceed: false };

  it('lets a service withdraw only its own request, any number of times', async () => {
    const { id } = (await ask({}, service('ci'))).body;
    expect((await withdraw(id, service('nightly'))).status).toBe(404);
    expect(api.failedEvents).toEqual(['approval-withdraw']);
    const { body } = await withdraw(id, service('ci'));
    expect(body).toMatchObject({
      ...STOPPED,
      message: 'Stopped by service ci',
    });
    expect((await withdraw(id, service('ci'))).body).toEqual(body);
    expect((await workloadOf(id)).status?.stopRequest?.by).toBe('service ci');
  });

  it('needs the permission to stop, except for the requester', async () => {
    const grace = mockCredentials.user.header('user:default/grace');
    const [first, second] = [(await ask()).body, (await ask()).body];
    expect((await withdraw(first.id, grace)).body).toMatchObject(STOPPED);
    api.decisions['agentworkload.stop'] = { result: AuthorizeResult.DENY };
    await api.forget();
    expect((await withdraw(second.id, grace)).status).toBe(403);
    expect(await invoke('withdraw-approval', { id: second.id })).toMatchObject(
      STOPPED,
    );
  });

  it('shows that it came too late', async () => {
    const { id } = (await ask()).body;
    await finish(id);
    expect((await withdraw(id)).body).toMatchObject({
      isStopped: false,
      isEnded: true,
    });
  });

  it('works for a request without a recorded caller once its key is repeated', async () => {
    const again = () => ask({}, service('ci')).set('Idempotency-Key', 'k');
    const { id } = (await again()).body;
    await knex('requests').update({ caller: null });
    expect((await withdraw(id, service('ci'))).body.error.message).toContain(
      'same Idempotency-Key',
    );
    await again();
    expect((await withdraw(id, service('ci'))).body).toMatchObject(STOPPED);
  });
});

describe('a long poll', () => {
  /** Returns once the call has set its timer of 25 seconds. The clock stands still. */
  async function startPoll(id: string, wait: number) {
    const schedule = jest.spyOn(api.clock, 'schedule');
    const answer = read(id)
      .query({ wait })
      .then(({ body }) => body);
    await until(() => schedule.mock.calls.some(([, ms]) => ms === 25_000));
    return { answer };
  }

  it('ends when the request does', async () => {
    const { id } = (await ask()).body;
    const { answer } = await startPoll(id, 25);
    await finish(id);
    expect(await answer).toMatchObject({ isEnded: true });
  });

  it('waits at most 25 seconds', async () => {
    const { id } = (await ask()).body;
    const { answer } = await startPoll(id, 600);
    await api.clock.advance(25_000);
    expect(await answer).toMatchObject({ state: 'Pending' });
  });
});

describe('the limit of open requests', () => {
  const askMany = (count: number) =>
    Promise.all(Array.from({ length: count }, () => ask()));

  it('holds for parallel calls, dry runs and MCP, for each caller', async () => {
    await ask().set('Idempotency-Key', 'k');
    const statuses = (await askMany(5)).map(({ status }) => status);
    expect(statuses.sort()).toEqual([201, 201, 429, 429, 429]);
    expect((await ask().query({ dryRun: true })).status).toBe(429);
    await expect(
      invoke('request-approval', {
        idempotencyKey: 'one-call',
        title: 'a',
        actions: [ACTION],
      }),
    ).rejects.toThrow('has reached the limit of 3');
    expect((await ask().set('Idempotency-Key', 'k')).status).toBe(201);
    expect((await ask({}, service('ci'))).status).toBe(201);
  });

  it('does not count ended requests against parallel calls', async () => {
    for (const { body } of await askMany(2)) await finish(body.id);
    const statuses = (await askMany(3)).map(({ status }) => status);
    expect(statuses).toEqual([201, 201, 201]);
  });

  it('frees the places of ended, withdrawn and deleted requests', async () => {
    const [ended, withdrawn, deleted] = (await askMany(3)).map(
      ({ body }) => body,
    );
    await finish(ended.id);
    await withdraw(withdrawn.id);
    await api.store.deleteWorkload(deleted.workload, deleted.workload.uid);
    const statuses = (await askMany(4)).map(({ status }) => status);
    expect(statuses.sort()).toEqual([201, 201, 201, 429]);
  });
});

it('says who deleted the workload of an ended request', async () => {
  const { id, workload } = (await ask()).body;
  await finish(id);
  await request(api.server)
    .delete(`/api/agent-workloads/workloads/embedded/demo/${id}`)
    .query({ uid: workload.uid })
    .set('Authorization', ADA);
  expect((await read(id)).body).toMatchObject({
    isStopped: true,
    message: 'Deleted by user:default/ada',
  });
});

it('fails a request that the database has lost, and does not ask again with its key', async () => {
  const first = (await ask().set('Idempotency-Key', 'k')).body;
  await knex('requests').delete();
  expect((await ask().set('Idempotency-Key', 'k')).body).toEqual({
    ...first,
    isNew: false,
  });
  expect((await read(first.id)).body).toMatchObject({
    state: 'Failed',
    message: expect.stringContaining('restored from a backup'),
  });
  expect(await requests.get(first.id)).toBeUndefined();
});
