import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GateDossier } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import request from 'supertest';
import { parse } from 'yaml';
import { toKubeTimestamp } from '../../core/domain/time';
import { RegoEngine } from '../../core/policy/RegoEngine';
import { RegoPolicyEvaluator } from '../../core/policy/RegoPolicyEvaluator';
import { reconcile } from '../../core/reconciler/reconcile';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { aTemplate } from '../../testUtils';
import { advanceWorkflow } from '../../testUtils/advanceWorkflow';

const BASE = '/api/agent-workloads';
const ADA = 'user:default/ada';
const APPROVERS = ['user:default/grace'];
const example = (file: string) =>
  readFileSync(join(__dirname, '../../../../../examples', file), 'utf8');
const PIPELINE = parse(example('approvals/pipeline.yaml'));
const DROP = { id: 'drop', title: 'Drop the database', destructive: true };
const RESTART = { id: 'restart', title: 'Restart', destructive: false };
const CLAIMS = { confidence: 1, actions: [DROP] };

const timeoutMs = 30_000;
const rego = new RegoEngine({ timeoutMs });
const policy = new RegoPolicyEvaluator({
  settings: {
    teams_may_overrule: {
      reasons: ['confidence-unknown', 'action-confidence-low'],
      actionsPerDay: 1,
    },
  },
  timeoutMs,
});
beforeAll(() => policy.compile(), timeoutMs);
afterAll(() => Promise.all([rego.stop(), policy.stop()]));

let api: Awaited<ReturnType<typeof startApi>>;
beforeEach(async () => {
  api = await startApi({
    policy,
    openRegoEngine: () => rego,
    config: { approvals: { cluster: 'embedded', namespace: 'demo' } },
  });
  const template = aTemplate();
  const metadata = { ...template.metadata, ...PIPELINE.metadata, uid: 'p' };
  api.store.put({ ...template, metadata, spec: PIPELINE.spec });
});
afterEach(() => api.stop());

const call = (method: 'get' | 'put' | 'post', path: string, as = ADA) =>
  request(api.server)
    [method](BASE + path)
    .set('Authorization', mockCredentials.user.header(as));

async function settle(name: string) {
  for (let turn = 0; turn < 6; turn += 1) {
    const { signal } = new AbortController();
    await reconcile(api.ports, { namespace: 'demo', name }, signal);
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
  return (await call('get', `/workloads/embedded/demo/${name}/approval`)).body;
}

const TERMS = { mode: 'PolicyThenManual', approvers: APPROVERS };
async function ask(content: object) {
  const sent = { title: 'Cleanup', ...TERMS, ...content };
  const { body } = await call('post', '/approvals').send(sent).expect(201);
  return settle(body.id);
}

async function savePolicy(text: string) {
  const path = '/pipelines/embedded/demo/approvals/policy';
  const { version } = (await call('get', path)).body;
  await call('put', path, APPROVERS[0])
    .send({ text, tests: '', version })
    .expect(200);
  api.clock.advance(2_000);
}

const WAITING = { state: 'Waiting', mayProceed: false };
const UNCOUNTED = {
  ...WAITING,
  policyReasons: expect.arrayContaining([
    expect.stringContaining('what a request says about itself'),
  ]),
};
const AUTO_APPROVED = { state: 'Approved', by: ['policy'] };

it('adds up the actions of a large request for the inbox', async () => {
  const refund = (index: number) => ({
    id: `refund-${index}`,
    title: 'Refund',
    destructive: index === 0,
    parameters: { amount: 10.25, currency: 'EUR' },
  });
  const large = await ask({ actions: [0, 1, 2, 3].map(refund) });
  const small = await ask({ actions: [1, 2, 3].map(refund) });
  const workloads = [large, small].map(({ id }) => `embedded/demo/${id}`);
  const read = async (summary: boolean) => {
    const { body } = await call('get', '/gates/previews').query({
      workloads: workloads.join(),
      summary,
    });
    return body.items.map(
      ({ dossiers: [{ actions, totals }] }: { dossiers: [GateDossier] }) => [
        actions.length,
        totals,
      ],
    );
  };
  const sums = [{ value: '41', currency: 'EUR' }];
  expect(await read(true)).toEqual([
    [0, { actions: 4, destructive: 1, failedChecks: 0, sums, unreadable: 0 }],
    [3, undefined],
  ]);
  expect(await read(false)).toEqual([
    [4, undefined],
    [3, undefined],
  ]);
});

describe('without a policy for its pipeline', () => {
  it.each([
    ['claims to be sure', CLAIMS],
    ['claims to be harmless', { confidence: 1, actions: [RESTART] }],
  ])('a request waits if it %s', async (_, content) => {
    expect(await ask(content)).toMatchObject(UNCOUNTED);
  });

  it('a request of an MCP client waits', async () => {
    const { output } = await api.actionsRegistry.invoke({
      id: 'test:request-approval',
      input: {
        title: 'Cleanup',
        idempotencyKey: 'cleanup-1',
        ...TERMS,
        ...CLAIMS,
      },
      credentials: mockCredentials.user(ADA),
    });
    expect(await settle((output as { id: string }).id)).toMatchObject(
      UNCOUNTED,
    );
  });

  it.each([
    ['request_01', 'PolicyThenManual', CLAIMS],
    ['request_02', 'PolicyThenManual', CLAIMS],
    ['request_01', 'Policy', CLAIMS],
    ['request_01', 'PolicyThenManual', { actions: [] }],
  ])(
    'a request in the parameter %s waits in the mode %s: %j',
    async (part, mode, proposal) => {
      await call('post', '/workloads')
        .send({
          cluster: 'embedded',
          namespace: 'demo',
          name: 'parts',
          objective: 'Cleanup',
          pipeline: { name: 'approvals' },
          parameters: { [part]: JSON.stringify({ proposal }) },
          approval: { ...TERMS, mode },
        })
        .expect(201);
      expect(await settle('parts')).toMatchObject(UNCOUNTED);
    },
  );
});

it("follows the decision of the team's own policy", async () => {
  await savePolicy(example('policies/amount-limit.rego'));
  const pay = (amount: number) =>
    ask({
      confidence: 1,
      actions: [{ ...RESTART, parameters: { amount, currency: 'EUR' } }],
    });
  expect(await pay(40)).toMatchObject(AUTO_APPROVED);
  expect(await pay(240)).toMatchObject(WAITING);
});

const DENIAL = `deny contains {"code": "blocked", "message": "Blocked."} if {
	input.actions[_].parameters.customer == "blocked-1"
}`;

it.each([
  `${DENIAL}
decision := {"verdict": "deny", "reasons": deny} if count(deny) > 0
else := {"verdict": "allow"}`,
  `${DENIAL}
default decision := {"verdict": "allow"}
decision := {"verdict": "deny", "reasons": deny} if count(deny) > 0`,
  `decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	action.id == "format"
	verdict := {"id": action.id, "verdict": "deny"}
]}`,
])('a policy that only denies approves no request: %s', async text => {
  const { id } = await ask(CLAIMS);
  await savePolicy(`package agent_workloads.gate\n${text}`);
  expect(await settle(id)).toMatchObject(UNCOUNTED);
  expect(await ask({ confidence: 1, actions: [RESTART] })).toMatchObject(
    UNCOUNTED,
  );
});

it.each([
  'decision := {"verdict": "allow"} if input.actions[0].id == "restart"\nelse := {"verdict": "deny"}',
  `decision := {"verdict": "allow"} if input.requester == "${ADA}"`,
  'decision := {"verdict": "review"} if input.actions[0].id == "drop"\nelse := {"verdict": "allow"}',
])(
  'follows a policy that says what is allowed, or what needs a person: %s',
  async text => {
    await savePolicy(`package agent_workloads.gate\n${text}`);
    expect(await ask({ confidence: 1, actions: [RESTART] })).toMatchObject(
      AUTO_APPROVED,
    );
  },
);

describe.each([1, undefined])('with the confidence %s', confidence => {
  it("a team's rule approves only what it covers, within the platform's limits", async () => {
    await savePolicy(`package agent_workloads.gate
decision := {"verdict": "allow"}
pass_alone["routine"] := {"actions": ["restart", "drop"]}`);
    const askFor = (action: object) => ask({ confidence, actions: [action] });
    for (const action of [
      { ...RESTART, id: 'other' },
      DROP,
      { ...RESTART, destructive: undefined },
    ])
      expect(await askFor(action)).toMatchObject(WAITING);
    expect(await askFor(RESTART)).toMatchObject(AUTO_APPROVED);
    expect(await askFor(RESTART)).toMatchObject(WAITING);
  });
});
