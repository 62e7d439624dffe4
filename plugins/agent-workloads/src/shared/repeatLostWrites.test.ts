import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { OutcomeUnknownError } from './format/errors';
import { newIdempotencyKey } from './idempotencyKey';
import { repeatLostWrites } from './repeatLostWrites';

type Reply = () => Response | Promise<Response>;

const REF = { cluster: 'c', namespace: 'n', name: 'nightly' };
const DONE = { changed: true, message: 'Done' };

const done: Reply = () => Response.json(DONE);
const offline: Reply = () => Promise.reject(new TypeError('Failed to fetch'));
const proxy =
  (status: number): Reply =>
  () =>
    new Response('<html>', { status });
const backend =
  (status: number): Reply =>
  () =>
    Response.json({ error: { name: 'Error', message: 'No.' } }, { status });
const cutOff: Reply = () =>
  Object.assign(new Response('{'), {
    clone: () => ({ text: () => Promise.reject(new TypeError('terminated')) }),
  });
const OUTAGE = [offline, offline, offline, offline];

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

/** The result of a call, or its error. */
async function settle(call: Promise<unknown>): Promise<unknown> {
  const result = call.catch((error: unknown) => error);
  await jest.advanceTimersByTimeAsync(10_000);
  return result;
}

function setUp(replies: Reply[]) {
  const sent: Headers[] = [];
  const api = new AgentWorkloadsClient({
    discoveryApi: { getBaseUrl: async () => 'http://portal.test' },
    fetchApi: repeatLostWrites({
      async fetch(_, init) {
        sent.push(new Headers(init?.headers));
        return (replies[sent.length - 1] ?? done)();
      },
    }),
  });
  return {
    api,
    sent,
    count: (header: string) => new Set(sent.map(each => each.get(header))).size,
    runNow: () =>
      settle(api.runCronWorkflow(REF, { idempotencyKey: newIdempotencyKey() })),
  };
}

it.each([
  ['a network error', offline],
  ['a body that breaks off', cutOff],
  ['a proxy’s 502', proxy(502)],
  ['a proxy’s 503', proxy(503)],
  ['a proxy’s 504', proxy(504)],
])('asks again with the same ID after %s', async (_, lost) => {
  const { runNow, sent, count } = setUp([lost]);
  expect(await runNow()).toEqual(DONE);
  expect(sent).toHaveLength(2);
  expect(sent[0]?.get('Write-Id')).toMatch(/.{32}/);
  expect(count('Write-Id')).toBe(1);
});

it('reports a refusal whose response was lost', async () => {
  const { runNow } = setUp([offline, backend(409)]);
  expect(await runNow()).toMatchObject({ status: 409, message: 'No.' });
});

it.each([
  ['is unreachable', offline],
  ['is starting', backend(503)],
  ['has lost the session', backend(401)],
  ['limits the rate', backend(429)],
  ['is unknown to the proxy', proxy(404)],
])(
  'says that the outcome is unknown if the backend then %s',
  async (_, reply) => {
    const { runNow } = setUp([offline, reply, reply, reply]);
    expect(await runNow()).toBeInstanceOf(OutcomeUnknownError);
  },
);

it('asks about the same write when the user tries again, and then starts a new one', async () => {
  const { runNow, count } = setUp([...OUTAGE, backend(503)]);
  await runNow();
  expect(await runNow()).toEqual(DONE);
  expect([count('Write-Id'), count('Idempotency-Key')]).toEqual([1, 1]);
  await runNow();
  expect([count('Write-Id'), count('Idempotency-Key')]).toEqual([2, 2]);
});

it('reports the backend’s own error at once, and keeps the key for the next try', async () => {
  const { runNow, count } = setUp([backend(503)]);
  expect(await runNow()).toMatchObject({ status: 503, message: 'No.' });
  await runNow();
  expect([count('Write-Id'), count('Idempotency-Key')]).toEqual([2, 1]);
});

it('starts a new write once another has succeeded', async () => {
  const { api, count } = setUp(OUTAGE);
  for (const suspend of [true, false, true])
    await settle(api.setCronWorkflowSuspension(REF, { suspend }));
  expect(count('Write-Id')).toBe(3);
});

it('starts a new write if the unknown one is long ago', async () => {
  const { runNow, count } = setUp(OUTAGE);
  await runNow();
  jest.advanceTimersByTime(600_000);
  await runNow();
  expect(count('Idempotency-Key')).toBe(2);
});

it('repeats neither reads nor dry runs', async () => {
  const { api, sent } = setUp(OUTAGE);
  for (const call of [
    () => api.getPolicy(REF),
    () => api.tryPolicy(REF, { text: '', tests: '' }),
    () => api.deletePipeline(REF, { dryRun: true }),
    () => api.lintPipeline('c', { manifest: {} }),
  ])
    expect(await settle(call())).toMatchObject({
      code: 'ServiceUnavailableError',
    });
  expect(sent.map(each => each.has('Write-Id'))).toEqual([
    false,
    false,
    false,
    false,
  ]);
});

it('takes the deletion of a run called plan for a write', async () => {
  const { api } = setUp([offline]);
  expect(
    await settle(api.deleteWorkload({ ...REF, name: 'plan' }, 'uid')),
  ).toEqual(DONE);
});
