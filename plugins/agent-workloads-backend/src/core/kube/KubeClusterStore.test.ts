import {
  createServer,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { mockServices } from '@backstage/backend-test-utils';
import { findWorkloadGaps } from '../api/inventory/cacheGaps';
import { systemClock } from '../runtime/Clock';
import { retryOnConflict } from '../runtime/retryOnConflict';
import { aDecision, aGate, aWorkflow, aWorkload } from '../../testUtils';
import {
  aConnectedNamespace,
  READ_ONLY,
} from '../../testUtils/aConnectedNamespace';
import { getClusterTemplates } from './templates';
import {
  aServedSchema,
  SCHEMA_PATH,
  withoutDoubt,
} from '../../testUtils/aServedSchema';
import { connectCluster, type ConnectOptions } from './connectCluster';
import { until } from '../../testUtils/until';

interface Seen {
  method: string;
  path: string;
  query: URLSearchParams;
  contentType?: string;
  body: Record<string, unknown>;
}
type Answer = [number, unknown] | ((response: ServerResponse) => void);

/** An API server that gives a test's answers and records the requests, except those of the manifests' check. */
async function anApi(
  answer: (seen: Seen) => Answer,
  options: Partial<ConnectOptions> = {},
) {
  const seen: Seen[] = [];
  const served = { schema: aServedSchema() };
  const server = createServer(async (request: IncomingMessage, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk);
    const url = new URL(request.url ?? '', 'http://localhost');
    const asked: Seen = {
      method: request.method ?? '',
      path: url.pathname,
      query: url.searchParams,
      contentType: request.headers['content-type'],
      body: JSON.parse(Buffer.concat(chunks).toString() || '{}'),
    };
    const isCheck =
      asked.path === SCHEMA_PATH ||
      (asked.path.endsWith('/selfsubjectaccessreviews') && !asked.body.kind);
    if (!isCheck) seen.push(asked);
    const answered: Answer = isCheck ? [200, served.schema] : answer(asked);
    if (typeof answered === 'function') {
      answered(response);
      return;
    }
    response.writeHead(answered[0], { 'content-type': 'application/json' });
    response.end(JSON.stringify(answered[1]));
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const connection = connectCluster({
    cluster: {
      name: 'test',
      access: {
        kind: 'token',
        url: `http://127.0.0.1:${port}`,
        serviceAccountToken: 'portal-token',
        skipTLSVerify: true,
      },
    },
    namespaces: ['demo'],
    clusterTemplates: true,
    lease: { namespace: 'demo', name: 'lease' },
    ...options,
    clock: systemClock,
    logger: mockServices.logger.mock(),
  });
  const close = async () => {
    await connection.store.stop();
    server.closeAllConnections();
    await new Promise(resolve => server.close(resolve));
  };
  return { ...connection, seen, served, close };
}

const REF = { namespace: 'demo', name: 'competitors' };
const status = (code: number, rest: object = {}) =>
  [code, { kind: 'Status', message: 'refused', ...rest }] satisfies Answer;

it("watches ClusterWorkflowTemplates for a connection, and doesn't allow them in environments", async () => {
  const templates = [{ name: '*', clusterScope: true, parameters: [] }];
  const { store, close } = await anApi(() => status(403), {
    clusterTemplates: false,
    connections: [aConnectedNamespace({ namespace: 'team', templates })],
  });
  await close();
  expect(getClusterTemplates(store, 'team')).toBeDefined();
  expect(getClusterTemplates(store, 'demo')).toBeUndefined();
});

it.each<[number, string]>([
  [409, 'ConflictError'],
  [404, 'NotFoundError'],
  [422, 'InputError'],
  [400, 'InputError'],
  [500, 'ServiceUnavailableError'],
])('an answer of %i is a %s', async (code, name) => {
  const api = await anApi(() => status(code));
  const create = api.store.createWorkflow({
    metadata: { namespace: 'demo', name: 'x' },
  });
  await expect(create).rejects.toMatchObject({
    name,
    message: 'creating Workflow x: refused',
    cause: { statusCode: code },
  });
  await api.close();
});

describe('after a 429', () => {
  /** Refuses the first requests. */
  function aBusyApi(refusals: number, retryAfter: string = '0') {
    let count = 0;
    return anApi(() =>
      ++count > refusals
        ? [200, aWorkload()]
        : response =>
            response
              .writeHead(429, { 'retry-after': retryAfter })
              .end('Too many requests'),
    );
  }
  const BUSY = { name: 'ServiceUnavailableError', cause: { statusCode: 429 } };

  it('repeats reads and writes', async () => {
    const [reading, writing] = [await aBusyApi(3), await aBusyApi(1)];
    expect(await reading.store.readWorkload(REF)).toEqual(aWorkload());
    await writing.store.setFinalizers('AgentWorkload', aWorkload(), []);
    expect(writing.seen).toEqual([writing.seen[0], writing.seen[0]]);
    await Promise.all([reading.close(), writing.close()]);
  });

  it.each([
    ['after three retries', '0', 4],
    ['at once if the wait would be long', '11', 1],
  ])('gives up %s', async (_, retryAfter, requests) => {
    const api = await aBusyApi(Infinity, retryAfter);
    const read = async () => () => api.store.readWorkload(REF);
    await expect(retryOnConflict(5, read)).rejects.toMatchObject(BUSY);
    expect(api.seen).toHaveLength(requests);
    await api.close();
  });

  it('stops waiting when the caller aborts', async () => {
    const api = await aBusyApi(1, '9');
    const signal = AbortSignal.timeout(200);
    await expect(
      api.store.listEvents(
        'demo',
        [{ kind: 'Pod', name: 'a', uid: 'a' }],
        signal,
      ),
    ).rejects.toThrow();
    expect(api.seen.length).toBeLessThan(2);
    await api.close();
  });

  it('repeats what approves or starts a run only together with its checks', async () => {
    const { store, resolver, seen, close } = await aBusyApi(6);
    const workflow = aWorkflow('waiting');
    const gate = {
      namespace: 'demo',
      workflowName: 'a',
      workflowUid: 'a',
      nodeId: 'a',
    };
    const resolution = {
      phase: 'Succeeded',
      message: '',
      finishedAt: '',
    } as const;
    const { signal } = new AbortController();
    const writeStatus = () => store.replaceStatus(aWorkload(), {});
    for (const write of [
      writeStatus,
      () => store.createWorkflow(workflow),
      () => store.patchWorkflow(REF, []),
      () => store.replaceWorkflow(workflow),
      () => resolver.resolveGate(gate, resolution, { signal }),
    ])
      await expect(write()).rejects.toMatchObject(BUSY);
    expect(seen).toHaveLength(5);
    const check = jest.fn(async () => writeStatus);
    expect(await retryOnConflict(1, check)).toEqual(aWorkload());
    expect(check).toHaveBeenCalledTimes(2);
    await close();
  });
});

it('does not make our own lack of rights the fault of whoever asks', async () => {
  const api = await anApi(() => status(403));
  const read = api.store.readWorkload(REF);
  await expect(read).rejects.toMatchObject({
    name: expect.not.stringMatching('NotAllowed'),
    message: expect.stringContaining("backend's service account"),
  });
  await api.close();
});

it.each([
  {
    code: 403,
    message: 'pods "x" is forbidden',
    says: /allowed to do this \(reading the log of pod/,
  },
  {
    code: 400,
    message: 'container "main" in pod "x" is waiting to start: PodInitializing',
    says: /has not started yet/,
  },
])('says why a pod has no log: $message', async ({ code, message, says }) => {
  const api = await anApi(() => status(code, { message }));
  const { signal } = new AbortController();
  const options = { container: 'main', follow: true, signal };
  await expect(api.store.openPodLog(REF, options)).rejects.toThrow(says);
  expect(api.seen[0]?.path).toMatch(/\/pods\/competitors\/log$/);
  await api.close();
});

it('reads the last lines of a step, not those that Argo wrote after them', async () => {
  const argo = 'time=2026-12-17T10:00:01Z level=INFO msg="x" argo=true\n';
  const api = await anApi(({ query }) => response => {
    const lines = ['one\n', 'two\n', 'three\n', argo, argo];
    response.end(lines.slice(-Number(query.get('tailLines'))).join(''));
  });
  const { signal } = new AbortController();
  const options = { container: 'main', follow: false, tail: 2, signal };
  const log = await api.store.openPodLog(REF, options);
  expect(await text(log)).toBe('two\nthree\n');
  await api.close();
});

it('keeps the field paths of what the schema refuses', async () => {
  const details = { causes: [{ field: 'spec.jobId', message: 'must match' }] };
  const api = await anApi(() => status(422, { details }));
  const { spec } = aWorkload();
  const create = api.store.createWorkload(
    { metadata: REF, spec },
    { dryRun: true },
  );
  await expect(create).rejects.toThrow('spec.jobId: must match');
  expect(api.seen[0]?.query.get('dryRun')).toBe('All');
  await api.close();
});

it('takes a missing object for missing, and a dead server for dead', async () => {
  const api = await anApi(() => status(404));
  expect(await api.store.readWorkflow(REF)).toBeUndefined();
  await api.close();
  await expect(api.store.readWorkflow(REF)).rejects.toMatchObject({
    name: 'ServiceUnavailableError',
  });
});

it('writes status, decisions and finalizers conditionally', async () => {
  const workload = aWorkload({ status: { gates: [aGate()] } });
  const api = await anApi(({ body }) => [200, body]);
  const gate = aGate();
  await api.store.appendDecision(workload, gate, aDecision(gate));
  await api.store.setFinalizers('Workflow', aWorkflow(), ['x']);
  await api.store.deleteWorkload(REF, 'uid-9');
  expect(api.seen).toMatchObject([
    {
      method: 'PUT',
      path: '/apis/agent-workloads.io/v1alpha1/namespaces/demo/agentworkloads/competitors/status',
      body: {
        metadata: { resourceVersion: '1' },
        status: { gates: [{ decisions: [{ by: 'user:default/grace' }] }] },
      },
    },
    {
      method: 'PATCH',
      contentType: 'application/merge-patch+json',
      body: {
        metadata: {
          uid: 'workflow-uid-1',
          resourceVersion: '1',
          finalizers: ['x'],
        },
      },
    },
    { method: 'DELETE', body: { preconditions: { uid: 'uid-9' } } },
  ]);
  await api.close();
});

it('tells a failed test of a patch from an object that the schema refuses', async () => {
  const answers = [status(422), status(422, { details: { kind: 'Workflow' } })];
  const api = await anApi(() => answers.shift() ?? status(500));
  const patch = () =>
    api.store.patchWorkflow(REF, [{ op: 'test', path: '/a', value: 1 }]);
  await expect(patch()).rejects.toMatchObject({ name: 'ConflictError' });
  await expect(patch()).rejects.toMatchObject({ name: 'InputError' });
  expect(api.seen[0]?.contentType).toBe('application/json-patch+json');
  await api.close();
});

it('changes only spec.suspend of the CronWorkflow that it saw', async () => {
  const api = await anApi(({ body }) => [200, body]);
  const { apiVersion, metadata } = aWorkflow();
  const cron = { apiVersion, kind: 'CronWorkflow', metadata } as const;
  await api.store.setCronSuspension(cron, { suspend: true, fieldManager: 'a' });
  await api.store.setCronSuspension(cron, { suspend: false });
  await api.close();
  const { uid, resourceVersion } = metadata;
  expect(
    api.seen.map(({ query, body }) => [
      new URLSearchParams(query).get('fieldManager'),
      body,
    ]),
  ).toEqual([
    ['a', { metadata: { uid, resourceVersion }, spec: { suspend: true } }],
    [null, { metadata: { uid, resourceVersion }, spec: { suspend: null } }],
  ]);
});

it('stores the first policy of an environment without the texts that it does not have', async () => {
  const api = await anApi(({ body }) => [201, body]);
  const files = { 'refunds.rego': 'package a', 'refunds_test.rego': null };
  await api.store.changePolicies('demo', files, '');
  expect(api.seen.at(-1)?.body.data).toEqual({ 'refunds.rego': 'package a' });
  await api.close();
});

it('finds policies that Kustomize gave another name, without reading the files of runs', async () => {
  const copy = 'agent-workloads-policies-7h2k';
  const api = await anApi(({ path }) => [
    200,
    path.endsWith('/configmaps')
      ? { items: [copy, 'other'].map(name => ({ metadata: { name } })) }
      : { metadata: { name: copy }, binaryData: { 'pay.rego': '' } },
  ]);
  const copies = await api.store.findPolicyCopies('demo');
  expect(copies).toEqual([
    { configMap: copy, files: { 'pay.rego': '' }, unreadable: {} },
  ]);
  expect(api.seen.map(({ query }) => query.get('labelSelector'))).toEqual([
    '!agent-workloads.io/workload',
    null,
  ]);
  await api.close();
});

it('reads unchanged policies with one request, and sees each change at once', async () => {
  const aPolicy = (uid: string, resourceVersion: string, rego: string) => ({
    metadata: { name: 'agent-workloads-policies', uid, resourceVersion },
    data: { 'a.rego': rego },
  });
  let stored: ReturnType<typeof aPolicy> | undefined;
  let mayList = true;
  const { store, seen, close } = await anApi(({ path }) => {
    if (!path.endsWith('/configmaps'))
      return stored ? [200, stored] : status(404);
    const items = stored ? [{ metadata: stored.metadata }] : [];
    return mayList ? [200, { items }] : status(403);
  });
  const read = async (next: typeof stored) => {
    stored = next;
    seen.length = 0;
    const [{ files }] = await Promise.all([
      store.readPolicies('demo'),
      store.findPolicyCopies('demo'),
    ]);
    return [files['a.rego'], seen.length];
  };
  expect(await read(aPolicy('a', '1', 'first'))).toEqual(['first', 2]);
  expect(await read(stored)).toEqual(['first', 1]);
  expect(await read(aPolicy('a', '2', 'changed'))).toEqual(['changed', 2]);
  expect(await read(aPolicy('b', '2', 'recreated'))).toEqual(['recreated', 2]);
  expect(await read(undefined)).toEqual([undefined, 2]);
  expect(await read(aPolicy('c', '3', 'back'))).toEqual(['back', 2]);
  mayList = false;
  expect(await read(aPolicy('c', '4', 'unlisted'))).toEqual(['unlisted', 2]);
  await close();
});

it('counts an Event that is said again', async () => {
  let first = true;
  const api = await anApi(({ method }) => {
    if (method === 'GET')
      return [200, { metadata: { resourceVersion: '7' }, count: 4 }];
    if (method === 'PUT' || first) {
      first = false;
      return [201, {}];
    }
    return status(409);
  });
  const event = {
    type: 'Normal',
    reason: 'GateOpened',
    message: 'waits',
  } as const;
  api.store.recordEvent(aWorkload(), event);
  api.store.recordEvent(aWorkload(), event);
  await until(() => api.seen.some(({ method }) => method === 'PUT'));
  const [created, , , counted] = api.seen;
  expect(created?.body).toMatchObject({ reason: 'GateOpened', count: 1 });
  expect(counted?.body).toMatchObject({
    count: 5,
    metadata: { resourceVersion: '7' },
  });
  await api.close();
});

it('fills its caches, sees changes, and comes back when the server was away', async () => {
  let up = false;
  let watch: ServerResponse | undefined;
  const api = await anApi(({ path, query }) => {
    if (!up) return status(503);
    if (path.endsWith('/kube-system'))
      return [200, { metadata: { uid: 'cluster-9' } }];
    if (query.get('watch'))
      return response => {
        response.writeHead(200, { 'content-type': 'application/json' });
        response.flushHeaders();
        if (path.endsWith('/agentworkloads')) watch = response;
      };
    const items = path.endsWith('/agentworkloads') ? [aWorkload()] : [];
    return [200, { items, metadata: { resourceVersion: '5' } }];
  });
  const { store } = api;
  store.start();
  expect(() => store.clusterUid).toThrow(/has not answered yet/);
  up = true;
  await until(
    () => store.workloads.synced && store.clusterTemplates?.synced === true,
  );
  expect(store.clusterUid).toBe('cluster-9');
  expect(store.workloads.get(REF)).toMatchObject({ kind: 'AgentWorkload' });
  await until(() => watch !== undefined);
  const changed = aWorkload({
    metadata: { name: 'second', resourceVersion: '6' },
  });
  watch?.write(`${JSON.stringify({ type: 'ADDED', object: changed })}\n`);
  await until(() => store.workloads.list('demo').length === 2);
  const old = watch;
  watch = undefined;
  old?.write(`${JSON.stringify({ type: 'ERROR', object: { code: 410 } })}\n`);
  await until(() => watch !== undefined);
  expect(store.workloads.list()).toHaveLength(1);
  await api.close();
}, 20_000);

it.each([403, 404])(
  'reads workloads from a cluster that answers %i for schedules',
  async code => {
    const api = await anApi(({ path, query }) => {
      if (path.endsWith('/agentworkloadschedules')) return status(code);
      if (query.get('watch')) return response => response.flushHeaders();
      const metadata = { uid: 'cluster-9', resourceVersion: '5' };
      return [200, { items: [], metadata }];
    });
    const { workloads, schedules } = api.store;
    api.store.start();
    await until(
      () => workloads.synced && schedules.cache.problem !== undefined,
    );
    expect(workloads.problem).toBeUndefined();
    await api.close();
  },
);

it('holds a Lease through the API', async () => {
  const answers: Answer[] = [
    [200, { items: [] }],
    [201, {}],
    [
      200,
      {
        items: [
          {
            metadata: { name: 'lease', resourceVersion: '3' },
            spec: { holderIdentity: 'me', leaseDurationSeconds: 15 },
          },
        ],
      },
    ],
    status(409),
  ];
  const api = await anApi(() => answers.shift() ?? status(500));
  const lease = {
    holder: 'me',
    renewedAt: new Date(0),
    durationSeconds: 15,
    transitions: 0,
  };
  expect(await api.lease.read()).toBeUndefined();
  expect(await api.lease.create(lease)).toBe(true);
  const seen = await api.lease.read();
  expect(seen).toMatchObject({ holder: 'me', resourceVersion: '3' });
  expect(await api.lease.update({ ...lease, resourceVersion: '2' })).toBe(
    false,
  );
  expect(api.seen[1]?.body).toMatchObject({
    spec: { renewTime: '1970-01-01T00:00:00.000000Z' },
  });
  await api.close();
});

it("doesn't blame the connection if the credentials lack the backend's roles", async () => {
  const { store, close } = await anApi(() => status(403));
  store.start();
  await until(() => store.problem !== undefined);
  await close();
  expect(store.problem).toMatch(/^These credentials lack.*laptop.*refused/);
});

it('sends no write of any kind while another portal holds the cluster', async () => {
  const held = { 'agent-workloads.io/key-fingerprint': 'theirs' };
  const items = [{ metadata: { name: 'lease', annotations: held } }];
  const identity = { instance: 'default', keyFingerprint: 'ours', url: 'here' };
  const api = await anApi(() => [200, { items }], { identity });
  const { store } = api;
  const workload = aWorkload({ status: { gates: [aGate()] } });
  const gate = aGate();
  const writes = [
    store.createWorkload(workload, { dryRun: false }),
    store.appendDecision(workload, gate, aDecision(gate)),
    store.createWorkflow(aWorkflow()),
    store.patchWorkflow(REF, []),
    store.setFinalizers('Workflow', aWorkflow(), []),
    store.deleteWorkload(REF, 'uid-9'),
  ];
  for (const write of writes)
    await expect(write).rejects.toMatchObject({
      name: 'ServiceUnavailableError',
      message: expect.stringContaining('Another Backstage instance'),
    });
  store.recordEvent(workload, { type: 'Normal', reason: 'X', message: 'x' });
  await store.mayDeletePods('demo');
  await api.close();
  expect(api.seen.filter(({ method }) => method !== 'GET')).toMatchObject([
    { body: { kind: 'SelfSubjectAccessReview' } },
  ]);
});

it('sends only stops while the CRDs are outdated, and still reads', async () => {
  const api = await anApi(({ query }) =>
    query.has('watch')
      ? () => {}
      : [200, { items: [], metadata: { uid: 'uid', resourceVersion: '1' } }],
  );
  const { store, seen, served } = api;
  served.schema = aServedSchema(withoutDoubt);
  store.start();
  await until(() => store.workloads.synced);
  const gate = aGate();
  const workload = aWorkload({ status: { gates: [gate] } });
  for (const write of [
    () => store.createWorkload(workload, { dryRun: false }),
    () => store.appendDecision(workload, gate, aDecision(gate)),
    () => store.replaceStatus(workload, {}),
    () => store.createWorkflow(aWorkflow()),
    () => store.replaceWorkflow(aWorkflow()),
    () => store.patchWorkflow(REF, []),
  ])
    await expect(write()).rejects.toMatchObject({
      name: 'ServiceUnavailableError',
      message: store.manifestProblem,
    });
  await store.replaceStatus(workload, {}, { isStop: true });
  await store.patchWorkflow(REF, [], { isStop: true });
  await store.setFinalizers('Workflow', aWorkflow(), []);
  await store.deleteWorkflow(REF, 'uid');
  await api.stopNote.write('[]', undefined);
  await api.close();
  expect(
    seen
      .filter(({ method }) => method !== 'GET')
      .map(({ method, query }) => `${method} ${query}`.trim()),
  ).toEqual(['PUT fieldValidation=Strict', 'PATCH', 'PATCH', 'DELETE', 'POST']);
});

describe("a run's file with an attachment", () => {
  const aFile = (bytes: Buffer) => ({
    configMap: 'run-2-previous',
    name: 'previous.json',
    text: '{}',
    attachment: { name: 'previous.diff', bytes },
  });

  it.each([
    [Buffer.from('+café\r\n'), { data: { 'previous.diff': '+café\r\n' } }],
    [Buffer.from([0xe9]), { binaryData: { 'previous.diff': '6Q==' } }],
  ])(
    'keeps its bytes, and accepts no other in an existing ConfigMap: %#',
    async (bytes, expected) => {
      let stored: object | undefined;
      const api = await anApi(({ method, body }) => {
        if (method === 'POST' && stored)
          return [409, { reason: 'AlreadyExists' }];
        stored ??= body;
        return [200, stored];
      });
      const create = (content: Buffer) =>
        api.store.createFile(aWorkload(), aFile(content));
      const results = [
        await create(bytes),
        await create(bytes),
        await create(Buffer.from('other')),
      ];
      await api.close();
      expect(stored).toMatchObject(expected);
      expect(results).toEqual([true, true, false]);
    },
  );
});

it("checks a pattern's namespace again after a 403, and holds up no other", async () => {
  const unbound = new Set<string>();
  const reviews: string[] = [];
  const items = ['jobs-a', 'jobs-b'].map(name => ({
    metadata: { name, uid: name, resourceVersion: '1', labels: { argo: '' } },
  }));
  const pattern = {
    ...aConnectedNamespace({ namespace: 'jobs-*' }),
    label: { key: 'argo' },
    excludedNamespaces: [],
  };
  const { store, close } = await anApi(
    ({ path, query, body }) => {
      if (query.has('watch')) return () => {};
      if (path.endsWith('/kube-system'))
        return [200, { metadata: { uid: 'cluster' } }];
      if (path.endsWith('/selfsubjectaccessreviews')) {
        const { namespace } = Object(body.spec).resourceAttributes;
        reviews.push(namespace);
        return [201, { status: { allowed: !unbound.has(namespace) } }];
      }
      if (path.includes('/jobs-a/')) return [403, status(403)];
      const metadata = { resourceVersion: '1' };
      return [
        200,
        { metadata, items: path === '/api/v1/namespaces' ? items : [] },
      ];
    },
    { patterns: [pattern] },
  );
  try {
    store.start();
    await until(
      () => store.workloads.hasSynced('jobs-a') && reviews.length === 2,
    );
    unbound.add('jobs-a');
    await expect(
      store.readWorkload({ namespace: 'jobs-a', name: 'run' }),
    ).rejects.toThrow();
    await until(() => !store.workloads.hasSynced('jobs-a'));
    expect(store.workloads.getNamespaceProblem('jobs-a')?.message).toContain(
      'RoleBinding',
    );
    expect(store.workloads.hasSynced('jobs-b')).toBe(true);
    expect(reviews.filter(name => name === 'jobs-b')).toHaveLength(1);
  } finally {
    await close();
  }
});

describe.each<[string, Partial<ConnectOptions>]>([
  ['a list of environments', { namespaces: ['demo', 'team'] }],
  ['a selector', { namespaces: [], namespaceSelector: 'argo' }],
  ['its name', { connections: [aConnectedNamespace({ namespace: 'team' })] }],
  [
    'a pattern',
    {
      patterns: [
        {
          ...aConnectedNamespace({ namespace: 'te*' }),
          label: { key: 'argo' },
          excludedNamespaces: [],
        },
      ],
    },
  ],
])('without access to a namespace that it watches by %s', (_by, options) => {
  const findGaps = async (deletionTimestamp?: string) => {
    const items = ['demo', 'team'].map(name => ({
      metadata: {
        name,
        uid: name,
        resourceVersion: '1',
        labels: { argo: '' },
        ...(name === 'team' && { deletionTimestamp }),
      },
    }));
    const { store, close } = await anApi(({ path, query }) => {
      if (path.includes('/team/')) return [403, status(403)];
      if (query.has('watch')) return () => {};
      if (path.endsWith('/kube-system'))
        return [200, { metadata: { uid: 'cluster' } }];
      if (path.endsWith('/selfsubjectaccessreviews'))
        return [201, { status: { allowed: false } }];
      if (path === '/api/v1/namespaces/team') return [200, items[1]];
      const metadata = { resourceVersion: '1' };
      return [
        200,
        { metadata, items: path === '/api/v1/namespaces' ? items : [] },
      ];
    }, options);
    store.start();
    const isSettled = (kind: 'workloads' | 'workflows') =>
      store.resolve('demo', [kind]).isListed &&
      (store.resolve('team', [kind]).problem?.reason ?? 'NotListed') !==
        'NotListed';
    try {
      await until(() => isSettled('workloads') && isSettled('workflows'));
      const clusters = new Map([[store.name, store]]);
      const find = () => findWorkloadGaps(clusters, { includes: () => true });
      // A pattern's namespace can be unbound before the cluster-wide lists have ended.
      await until(() => !JSON.stringify(find()).includes('not listed yet'));
      return find();
    } finally {
      await close();
    }
  };

  it('says that lists are incomplete', async () => {
    expect(await findGaps()).toHaveLength(1);
  });

  it('warns nobody if the namespace is being deleted', async () => {
    expect(await findGaps('2026-11-23T12:00:00Z')).toEqual([]);
  });
});

it('sends no write to the Workflows or pods of a read-only connection, whatever its role allows', async () => {
  const { store, seen, close } = await anApi(() => [200, {}], {
    connections: [aConnectedNamespace(READ_ONLY)],
  });
  const metadata = { namespace: 'demo', name: 'run', uid: 'run' };
  const workflow = { metadata } as never;
  for (const write of [
    () => store.createWorkflow(workflow),
    () => store.replaceWorkflow(workflow),
    () => store.patchWorkflow(metadata, []),
    () => store.setFinalizers('Workflow', workflow, []),
    () => store.deleteWorkflow(metadata, 'run'),
    () => store.deletePod(metadata, 'run'),
  ])
    await expect(write()).rejects.toThrow('connected read-only');
  expect(seen).toEqual([]);
  await close();
});
