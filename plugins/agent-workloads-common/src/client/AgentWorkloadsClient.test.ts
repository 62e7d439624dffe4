import { AgentWorkloadsClient } from './AgentWorkloadsClient';

const BASE = 'http://backend.test/api/agent-workloads';
const REF = { cluster: 'embedded', namespace: 'demo', name: 'a b' };
const WORKLOAD = `${BASE}/workloads/embedded/demo/a%20b`;
const ONCE = { idempotencyKey: 'key-12345' };
const LAUNCH = {
  cluster: 'embedded',
  namespace: 'demo',
  objective: 'x',
  pipeline: { name: 'p' },
};
const DECISION = { decision: 'approve', evidenceDigest: 'sha256:0' } as const;
const MANIFESTS = { manifests: [{ apiVersion: 'v1', kind: 'Namespace' }] };

/** A client whose backend gives this answer, and the requests that it sent. */
function clientWith(answer: () => Response | Promise<Response>) {
  const sent: Request[] = [];
  const client = new AgentWorkloadsClient({
    discoveryApi: {
      getBaseUrl: async pluginId => `http://backend.test/api/${pluginId}`,
    },
    fetchApi: {
      async fetch(input, init) {
        sent.push(new Request(input, init));
        return answer();
      },
    },
  });
  return { client, sent };
}

type Call = (client: AgentWorkloadsClient) => Promise<unknown>;

it.each<[string, Call, string, unknown]>([
  [
    'repeats arrays and leaves out what is not asked',
    client =>
      client.listWorkloads({
        state: ['Running', 'Failed'],
        q: '',
        mine: true,
        owner: undefined,
      }),
    `GET ${BASE}/workloads?state=Running&state=Failed&mine=true`,
    undefined,
  ],
  [
    'names the workload that it deletes',
    client => client.deleteWorkload(REF, 'uid-1'),
    `DELETE ${WORKLOAD}?uid=uid-1`,
    undefined,
  ],
  [
    'encodes every part of a path',
    client => client.getWorkload(REF),
    `GET ${WORKLOAD}`,
    undefined,
  ],
  [
    'names one of several workloads with one name',
    client => client.listEvents({ ...REF, uid: 'uid-1' }, 2),
    `GET ${WORKLOAD}/attempts/2/events?uid=uid-1`,
    undefined,
  ],
  [
    'sends no uid of anything else',
    client => client.getSchedule({ ...REF, uid: 'uid-1' } as typeof REF),
    `GET ${BASE}/schedules/embedded/demo/a%20b`,
    undefined,
  ],
  [
    'reads a file inside a directory artifact',
    client =>
      client.readArtifact({
        workload: REF,
        attempt: 2,
        nodeId: 'n',
        artifact: 'shots',
        file: 'a/b&c.png',
      }),
    `GET ${WORKLOAD}/attempts/2/nodes/n/artifacts/shots?file=a%2Fb%26c.png`,
    undefined,
  ],
  [
    'sends a decision',
    client => client.decide(REF, 'node/1', DECISION, ONCE),
    `POST ${WORKLOAD}/gates/node%2F1/decisions`,
    DECISION,
  ],
  [
    'asks for a dry run before a launch',
    client => client.previewLaunch(LAUNCH, ONCE),
    `POST ${BASE}/workloads?dryRun=true`,
    LAUNCH,
  ],
  [
    'launches',
    client => client.launch(LAUNCH, ONCE),
    `POST ${BASE}/workloads`,
    LAUNCH,
  ],
  [
    'plans manifests in the cluster that is named',
    client => client.planManifests('a/b', MANIFESTS),
    `POST ${BASE}/clusters/a%2Fb/manifests/plan`,
    MANIFESTS,
  ],
  [
    'removes an environment',
    client => client.deleteEnvironment(REF, { dryRun: true }),
    `DELETE ${BASE}/environments/embedded/demo?dryRun=true`,
    undefined,
  ],
])('%s', async (_, call, line, body) => {
  const { client, sent } = clientWith(() => Response.json({}));
  await call(client);
  const [request] = sent;
  expect(`${request?.method} ${request?.url}`).toBe(line);
  const text = await request?.text();
  expect(text ? JSON.parse(text) : undefined).toEqual(body);
});

it('sends the token and the key that the caller gives', async () => {
  const { client, sent } = clientWith(() => Response.json({}));
  await client.launch(LAUNCH, { ...ONCE, token: 'abc' });
  await client.getWorkload(REF);
  expect(
    sent.map(({ headers }) => [
      headers.get('Authorization'),
      headers.get('Idempotency-Key'),
    ]),
  ).toEqual([
    ['Bearer abc', 'key-12345'],
    [null, null],
  ]);
});

it.each([
  [
    "the backend's own words",
    { error: { name: 'ConflictError', message: 'The gate is closed.' } },
    { code: 'ConflictError', message: 'The gate is closed.' },
  ],
  [
    'the status if the body says nothing',
    null,
    { code: 'ApiError', message: 'The backend answered 409 Conflict' },
  ],
])('fails with %s', async (_, body, error) => {
  const { client } = clientWith(() =>
    Response.json(body, { status: 409, statusText: 'Conflict' }),
  );
  await expect(client.getWorkload(REF)).rejects.toMatchObject({
    status: 409,
    ...error,
  });
});

it('tells a lost session from a backend that does not answer', async () => {
  const { client } = clientWith(() => {
    throw Object.assign(new Error('Request failed'), { statusCode: 401 });
  });
  await expect(client.getWorkload(REF)).rejects.toMatchObject({ status: 401 });
});

it('says why there is no answer', async () => {
  const { client } = clientWith(() => {
    throw new TypeError('fetch failed', { cause: new Error('ECONNREFUSED') });
  });
  await expect(client.getWorkload(REF)).rejects.toMatchObject({
    status: 0,
    code: 'ServiceUnavailableError',
    message: expect.stringContaining(
      `does not answer at ${WORKLOAD}: Error: ECONNREFUSED`,
    ),
  });
});

it('says that a file broke off on its way', async () => {
  const body = new ReadableStream({
    start: controller => controller.error(new TypeError('network error')),
  });
  const { client } = clientWith(() => new Response(body));
  const reading = client.readArtifact({
    workload: REF,
    attempt: 1,
    nodeId: 'n',
    artifact: 'shots',
  });
  await expect(reading).rejects.toThrow(/^The download was interrupted/);
});

it('passes on a log as it comes', async () => {
  const bytes = Buffer.from('größer\n');
  const body = new ReadableStream({
    start(controller) {
      // The second part starts within a letter.
      controller.enqueue(bytes.subarray(0, 3));
      controller.enqueue(bytes.subarray(3));
      controller.close();
    },
  });
  const { client, sent } = clientWith(() => new Response(body));
  const ref = { workload: REF, attempt: 1, nodeId: 'n', container: 'wait' };
  const parts: string[] = [];
  for await (const part of client.readLog(ref, { tail: 5 })) parts.push(part);
  expect(parts).toEqual(['', 'gr', 'ößer\n']);
  expect(sent[0]?.url).toBe(
    `${WORKLOAD}/attempts/1/nodes/n/log?container=wait&tail=5`,
  );
});

it('fails with the reason of the caller who cancels', async () => {
  const { client } = clientWith(() => Promise.reject(new Error('aborted')));
  const signal = AbortSignal.abort(new Error('not needed any more'));
  await expect(client.getWorkload(REF, { signal })).rejects.toThrow(
    'not needed any more',
  );
});
