import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createPageFetch } from './createPageFetch';
import { isOutcomeUnknown } from './format/errors';

const REF = { cluster: 'c', namespace: 'n', name: 'nightly' };
const ONCE = { idempotencyKey: 'one-click' };

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

function setUp(respond: () => Promise<Response>) {
  const fetch = jest.fn((_url: unknown, _init?: RequestInit) => respond());
  const api = new AgentWorkloadsClient({
    discoveryApi: { getBaseUrl: async () => 'http://portal.test' },
    fetchApi: createPageFetch({ fetch }),
  });
  return { api, fetch };
}

async function getError(call: Promise<unknown>) {
  const result = call.catch(error => error);
  await jest.advanceTimersByTimeAsync(45_000);
  return result;
}

it('gives up on a read that hangs', async () => {
  const { api } = setUp(() => new Promise(() => {}));
  const error = await getError(api.getWorkload(REF));
  expect(String(error)).toMatch(/didn’t respond within 45 seconds/);
  expect(isOutcomeUnknown(error)).toBe(false);
});

it('says that a write that hangs may have taken effect', async () => {
  const { api, fetch } = setUp(() => new Promise(() => {}));
  const error = await getError(api.runCronWorkflow(REF, ONCE));
  expect(isOutcomeUnknown(error)).toBe(true);
  expect(fetch).toHaveBeenCalledTimes(1);
});

it('shows which service a write waits for, and asks about the same write at the next try', async () => {
  const error = { name: 'OutcomeUnknownError', message: 'The database hangs' };
  const { api, fetch } = setUp(async () =>
    Response.json({ error }, { status: 503 }),
  );
  const first = await getError(api.runCronWorkflow(REF, ONCE));
  const second = await getError(api.runCronWorkflow(REF, ONCE));
  expect([first, second]).toMatchObject([error, error]);
  expect(isOutcomeUnknown(first)).toBe(true);
  const ids = fetch.mock.calls.map(([, init]) =>
    new Headers(init?.headers).get('Write-Id'),
  );
  expect(ids).toEqual([expect.any(String), ids[0]]);
});

it('spells out direction overrides, except in the values that a page sends back', async () => {
  const text = '\u202egnp.exe';
  const body = (shown: string) => ({
    objective: shown,
    questions: [{ text: shown, default: text }],
    parameters: [{ description: shown, value: text }],
    actions: [{ title: shown, parameters: { file: text } }],
  });
  const { api } = setUp(async () => Response.json(body(text)));
  const run = { ...REF, name: 'policy' };
  expect(await api.getWorkload(run)).toEqual(body('<U+202E>gnp.exe'));
  expect(await api.getPolicy(REF)).toEqual(body(text));
});
