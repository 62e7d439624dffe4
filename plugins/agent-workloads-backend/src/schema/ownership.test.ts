import { mockCredentials } from '@backstage/backend-test-utils';
import type { Connection } from '../core/domain/pipeline/connected/Connection';
import { RegoEngine } from '../core/policy/RegoEngine';
import { RegoPolicyEvaluator } from '../core/policy/RegoPolicyEvaluator';
import { FRAME } from '../features/policies/__testUtils__/pastGates';
import { allowIf, CREDENTIALS } from './__testUtils__/callers';
import { listOperations } from './__testUtils__/listOperations';
import { prepareCall } from './__testUtils__/prepareCall';
import {
  ADA,
  PIPELINE,
  readExample,
  REQUEST,
  startBusyPortal,
  type BusyPortal,
} from './__testUtils__/startBusyPortal';
import { ADMINISTRATOR, type Caller } from './__testUtils__/startPortal';

// With a stock policy, which allows everything, another team changes nothing and reads no content. Every operation of
// openapi.yaml and every MCP tool is called, so a new one can't be left out.

const TIMEOUT_MS = 120_000;
jest.setTimeout(TIMEOUT_MS);
const rego = new RegoEngine({ timeoutMs: TIMEOUT_MS });
const policy = new RegoPolicyEvaluator({
  settings: { teams_may_overrule: FRAME },
  timeoutMs: TIMEOUT_MS,
});
afterAll(() => Promise.all([rego.stop(), policy.stop()]));

const STOCK = allowIf(() => true);
const asUser = (ref: string): Caller => ({
  credentials: CREDENTIALS['a user'](ref),
  policy: STOCK,
});
const asService = (subject: string): Caller => ({
  credentials: mockCredentials.service(subject),
  policy: STOCK,
});
const EVE = 'user:default/eve';
const STRANGERS: Record<string, Caller> = {
  'a user of another team': asUser(EVE),
  'the scaffolder, for that user': {
    credentials: CREDENTIALS['a service acting for a user'](EVE),
    policy: STOCK,
  },
  'an unlisted service': asService('external:other'),
  'a service in approvals.services': asService('external:ci'),
  'MCP, for an unlisted service': asService('plugin:mcp-actions'),
  "Backstage's search": asService('plugin:search'),
};

interface Place {
  connection?: Partial<Connection>;
  /** The values, files and log lines of Ada's team. In an environment, also its titles. */
  content: RegExp[];
}

const PLACES: Record<string, Place> = {
  'an environment': {
    content: [
      /shop\.example/,
      /"Refund"/,
      /Refunding/,
      /Refund late parcels/,
      /Old logs/,
      /acme\/shop\/pulls/,
      /small-amounts/,
    ],
  },
  'a connected namespace': {
    connection: {},
    content: [
      /E-1042/,
      /E-1043/,
      /E-1000/,
      /"Refund"/,
      /Refunding/,
      /Amount is right/,
    ],
  },
};

/** The variants of a list that read other data. */
const EXTRA_QUERIES: Partial<Record<string, Array<Record<string, string>>>> = {
  listWorkloads: [
    { withParameters: 'true' },
    { withParameters: 'true', archived: 'true' },
  ],
  listDecidedGates: [{ withRuns: 'true' }],
  listBatches: [{ all: 'true' }],
};

const run = { cluster: 'embedded', namespace: 'demo' };
const TOOL_INPUTS: Partial<Record<string, (portal: BusyPortal) => object>> = {
  'list-environments': () => ({}),
  'get-workload': () => ({ ...run, name: 'waiting' }),
  'launch-workload': ({ launch }) => ({
    ...launch('new'),
    pipeline: PIPELINE,
    idempotencyKey: 'a-new-key',
  }),
  'request-approval': () => ({
    ...REQUEST,
    pipeline: PIPELINE,
    idempotencyKey: 'a-new-key',
  }),
  'get-approval': ({ ids }) => ({ id: ids.approval }),
  'withdraw-approval': ({ ids }) => ({ id: ids.approval }),
  'delete-environment': () => run,
  'add-rule': () => ({ pipeline: PIPELINE, rule: 'a', request: 'a' }),
};

/** Only an administrator may govern, and some requests need that to be prepared. */
const start = async ({ connection }: Place) => {
  const portal = await startBusyPortal(
    { policy, openRegoEngine: () => rego, administrators: [ADMINISTRATOR] },
    connection,
  );
  // A policy can quote values.
  if (!connection) {
    const path = { name: PIPELINE };
    const { version } = await portal.call('getPolicy', { path });
    const text = readExample('policies/amount-limit.rego');
    const body = { text, tests: '', version };
    await portal.call('putPolicy', { path, body }, ADMINISTRATOR);
  }
  const call: BusyPortal['call'] = (id, parts, user) =>
    portal.call(id, parts, /Policy/.test(id) ? ADMINISTRATOR : user);
  return { ...portal, call };
};

describe.each(Object.entries(PLACES))('in %s', (_, place) => {
  let portal: BusyPortal;
  /** What the team itself got from the same calls. */
  const shown: string[] = [];
  beforeAll(async () => {
    portal = await start(place);
  });
  afterAll(() => portal.stop());

  /** The answers to strangers that are a server error, have the team's content, or changed something. */
  async function listHarm(
    send: (caller: Caller) => Promise<{ status: number; text: string }>,
  ) {
    const harm = [];
    for (const [who, caller] of Object.entries(STRANGERS)) {
      const before = await portal.readState();
      const { status, text } = await send(caller);
      const leaks = [...place.content, /"readers"/].filter(each =>
        each.test(text),
      );
      const hasChanged = (await portal.readState()) !== before;
      if (status >= 500 || leaks.length > 0 || hasChanged)
        harm.push({ who, status, text, leaks, hasChanged });
    }
    return harm;
  }

  it.each(listOperations())('$id', async operation => {
    const call = await prepareCall(portal, operation, place.connection);
    // Everybody may ask with the pipeline in `approvals`, but with no other.
    if (operation.id === 'requestApproval')
      call.body = { ...REQUEST, pipeline: PIPELINE };
    const queries = [{}, ...(EXTRA_QUERIES[operation.id] ?? [])];
    for (const extra of queries) {
      const request = { ...call, query: { ...call.query, ...extra } };
      expect(
        await listHarm(portal.send.bind(portal, operation, request)),
      ).toEqual([]);
      if (operation.method === 'get')
        shown.push((await portal.send(operation, request, asUser(ADA))).text);
    }
  });

  it('has an input for each MCP tool', () => {
    expect(Object.keys(TOOL_INPUTS).sort()).toEqual(portal.tools.sort());
  });

  it.each(Object.entries(TOOL_INPUTS))('the tool %s', async (name, input) => {
    const values = input?.(portal) ?? {};
    expect(
      await listHarm(caller => portal.callTool(name, values, caller)),
    ).toEqual([]);
  });

  // Otherwise the tests above could pass because nobody gets it.
  it('has shown all of that content to the team itself', () => {
    const missing = place.content.filter(each => !each.test(shown.join()));
    expect(missing).toEqual([]);
  });
});
