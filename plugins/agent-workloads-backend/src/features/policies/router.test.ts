import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  createMockDirectory,
  mockCredentials,
} from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { RegoEngine } from '../../core/policy/RegoEngine';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { openTestDatabase } from '../../testUtils/openTestDatabase';

// A busy machine may need seconds to start a thread.

const PATH =
  '/api/agent-workloads/pipelines/embedded/demo/visual-analysis-template/policy';
const PLACE = { namespace: 'demo', pipeline: 'visual-analysis-template' };
const COMMAND = resolvePackagePath(
  '@agent-workloads/backstage-plugin-agent-workloads-common',
  'bin/policy.js',
);
const GOVERN = 'agentworkload.pipeline.govern';

const limit = (amount: number) => `package agent_workloads.gate

default decision := {"verdict": "review"}

decision := {"verdict": "allow"} if every one in input.actions {
	one.parameters.amount <= ${amount}
}
`;
const TESTS = `package agent_workloads.gate_test

test_large if data.agent_workloads.gate.decision.verdict == "review" with input as {"actions": [{"parameters": {"amount": 900}}]}
`;

const rego = new RegoEngine({ timeoutMs: 30_000 });
afterAll(() => rego.stop());

async function start() {
  const knex = openTestDatabase();
  const started = await startApi({
    db: knex,
    openRegoEngine: () => rego,
    policy: {
      engine: 'test',
      evaluate: async () => ({ verdict: 'allow', reasons: [] }),
    },
  });
  return {
    ...started,
    gateEvaluations: started.services.gateEvaluations,
    knex,
  };
}
let api: Awaited<ReturnType<typeof start>>;
beforeEach(async () => {
  api = await start();
});
afterEach(() => api.stop());

const ada = mockCredentials.user.header('user:default/ada');
const read = async () =>
  (await request(api.server).get(PATH).set('Authorization', ada)).body;
const save = (body: object, as = ada) =>
  request(api.server).put(PATH).set('Authorization', as).send(body);
const tryOut = (body: object) =>
  request(api.server)
    .post(`${PATH}/trials`)
    .set('Authorization', ada)
    .send({ text: '', tests: '', ...body });

async function past(
  amount: number,
  outcome: 'Approved' | 'Rejected',
  pipeline = PLACE.pipeline,
  input: Partial<PolicyInput> = {},
) {
  const place = { ...PLACE, pipeline };
  await api.gateEvaluations.add(api.store.clusterUid, place, {
    workflowUid: `uid-${amount}`,
    nodeId: 'gate',
    openedAt: '2026-11-01T12:00:00Z',
    by: ['user:default/grace'],
    rule: 'amount',
    at: '2026-11-20T12:00:00Z',
    outcome,
    byPolicy: false,
    pipelineDigest: 'sha256:1',
    input: {
      workload: { name: `refund-${amount}` },
      gate: { name: 'gate', attempt: 1, terms: { mode: 'PolicyThenManual' } },
      actions: [{ id: 'a', title: 'Refund', parameters: { amount } }],
      ...input,
    } as unknown as PolicyInput,
    platform: { verdict: 'allow', reasons: [] },
  });
}

it('saves the policy of a pipeline, and records who changed it', async () => {
  const before = await read();
  expect(before).toMatchObject({ text: '', mayEdit: true, changes: [] });
  const saved = await save({
    text: limit(100),
    tests: TESTS,
    version: before.version,
  });
  expect(saved.status).toBe(200);
  expect(saved.body).toMatchObject({
    text: limit(100),
    tests: TESTS,
    revision: expect.stringMatching(/^sha256:/),
    changes: [{ author: 'user:default/ada', policy: limit(100), tests: TESTS }],
  });
  const { files } = await api.store.readPolicies('demo');
  expect(Object.keys(files)).toEqual([
    'visual-analysis-template.rego',
    'visual-analysis-template_test.rego',
  ]);
});

it('saves a policy with an unknown field, and warns when people try, save and open it', async () => {
  await past(40, 'Approved');
  const text = `package agent_workloads.gate
decision := {"verdict": "allow", "reasons": [], "control": "SOX-17"}`;
  const warnings = [expect.stringContaining('unknown field "control"')];
  expect((await tryOut({ text })).body).toMatchObject({
    warnings,
    past: { verdicts: { allow: { Approved: 1 } } },
  });
  const saved = await save({
    text,
    tests: '',
    version: (await read()).version,
  });
  expect(saved.body).toMatchObject({ text, warnings });
  expect(await read()).toMatchObject({ warnings });
});

it('auto-approves nothing in a trial after an error, whatever the policy sets', async () => {
  await past(40, 'Approved');
  const text = `package agent_workloads.gate
strict_errors := false
decision := {"verdict": "deny"} if lower(input.actions[0].parameters.amount) == "all"
else := {"verdict": "allow"}`;
  expect((await tryOut({ text })).body).toMatchObject({
    warnings: [
      expect.stringMatching(/strict_errors has no effect.*Delete it/),
      expect.stringMatching(/line 3.*lower/),
    ],
    past: { verdicts: { allow: { Approved: 0 }, review: { Approved: 1 } } },
  });
});

it('names at Save what can never work, and in a trial also what failed', async () => {
  await past(40, 'Approved');
  const text = `package agent_workloads.gate
decision := {"verdict": "deny"} if regex.match("(", input.actions[0].title)
else := {"verdict": "reject"} if contains(json.marshal(input.actions), "&&")
else := {"verdict": "deny"} if lower(input.actions[0].parameters.amount) == "all"
else := {"verdict": "allow"}`;
  const inText = [
    /line 2.*can never work/,
    /line 3.*json.marshal escapes/,
    /"reject" is unknown/,
  ];
  const matching = (patterns: RegExp[]) =>
    patterns.map(pattern => expect.stringMatching(pattern));
  expect((await tryOut({ text })).body).toMatchObject({
    warnings: matching([...inText, /line 4.*lower/]),
    past: { verdicts: { review: { Approved: 1 } } },
  });
  const { version } = await read();
  expect((await save({ text, tests: '', version })).body.warnings).toEqual(
    matching(inText),
  );
});

it('removes a policy that is saved without text', async () => {
  const first = await save({
    text: limit(100),
    tests: '',
    version: (await read()).version,
  });
  await save({ text: '', tests: '', version: first.body.version });
  expect((await api.store.readPolicies('demo')).files).toEqual({});
});

describe('the policy of a pipeline that is gone', () => {
  beforeEach(async () => {
    // Somebody renamed `refunds`.
    const files = { 'refunds.rego': limit(100), 'refunds_test.rego': TESTS };
    await api.store.changePolicies('demo', files, '');
    await past(40, 'Approved', 'refunds');
  });

  it('moves to the new pipeline', async () => {
    const { version, leftOvers } = await read();
    expect(leftOvers).toEqual([
      { pipeline: 'refunds', text: limit(100), tests: TESTS, isAsked: true },
    ]);
    const [{ pipeline: replaces, text, tests }] = leftOvers;
    const { body } = await save({ text, tests, version, replaces });
    expect(body).toMatchObject({ text: limit(100), tests: TESTS });
    expect(body.leftOvers).toBeUndefined();
    const { files } = await api.store.readPolicies('demo');
    expect(Object.keys(files)).toEqual([
      'visual-analysis-template.rego',
      'visual-analysis-template_test.rego',
    ]);
  });

  it('stays where it is if somebody says that it is not for the new pipeline', async () => {
    const { version } = await read();
    const { body } = await save({ text: '', tests: '', version });
    expect(body.leftOvers).toMatchObject([
      { pipeline: 'refunds', isAsked: false },
    ]);
  });
});

it('says that a policy is in a ConfigMap with another name', async () => {
  const copy = 'agent-workloads-policies-7h2k';
  const file = 'visual-analysis-template.rego';
  const files = { [file]: limit(10) };
  const found = { configMap: copy, files, unreadable: {} };
  api.store.policyCopies.set('demo', [found]);
  const { problem, version } = await read();
  expect(problem).toContain(`${copy} has it`);
  const saved = await save({ text: limit(100), tests: '', version });
  expect(saved.body.problem).toContain(`${copy} has another text`);
  const same = await save({ ...saved.body, text: limit(10) });
  expect(same.body.problem).toBeUndefined();
});

it('does not overwrite the change of another person', async () => {
  const { version } = await read();
  await save({ text: limit(100), tests: '', version });
  const late = await save({ text: limit(900), tests: '', version });
  expect(late.status).toBe(409);
  expect(late.body.error.message).toContain('Somebody changed the policy');
});

it('refuses a policy that is not valid, and says where it is wrong', async () => {
  const { version } = await read();
  const text = 'package agent_workloads.gate\ndecision := {';
  const response = await save({ text, tests: '', version });
  expect(response.status).toBe(400);
  expect(response.body.error.message).toContain('line 2, column');
  expect((await tryOut({ text })).body.problem).toContain('line 2, column');
});

it('refuses a policy whose tests fail', async () => {
  const { version } = await read();
  const response = await save({ text: limit(1000), tests: TESTS, version });
  expect(response.status).toBe(400);
  expect(response.body.error.message).toContain('These tests fail: test_large');
});

it('lets only people with the permission change or try a policy', async () => {
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  const { version, mayEdit } = await read();
  expect(mayEdit).toBe(false);
  const body = { text: limit(1), tests: '', version };
  expect((await save(body)).status).toBe(403);
  expect((await tryOut({ text: limit(1) })).status).toBe(403);
  const service = mockCredentials.service.header();
  expect((await save(body, service)).status).toBe(403);
});

it('tries a policy on past gates, on its tests and on a proposal', async () => {
  await past(40, 'Approved');
  await past(60, 'Rejected');
  await past(900, 'Approved');
  const proposal = JSON.stringify({
    actions: [
      {
        id: 'b',
        title: 'Refund',
        parameters: { amount: 500 },
        schema: { $ref: '#/$defs/Refund' },
      },
    ],
  });
  const { body } = await tryOut({ text: limit(100), tests: TESTS, proposal });
  expect(body).toMatchObject({
    tests: [{ name: 'test_large', passed: true }],
    past: {
      gates: 3,
      verdicts: {
        allow: { Approved: 1, Rejected: 1 },
        review: { Approved: 1 },
      },
    },
    proposed: {
      verdict: 'review',
      actionVerdicts: 'r',
      notes: [expect.stringContaining("people can't edit the parameters")],
    },
  });
});

it("tells the policy whether the tried proposal is empty, not the last gate's", async () => {
  await past(0, 'Approved', PLACE.pipeline, {
    actions: [],
    nothingProposed: true,
  });
  const text = `package agent_workloads.gate
default decision := {"verdict": "review"}
decision := {"verdict": "allow"} if input.nothingProposed`;
  const verdictOf = async (actions: object[]) =>
    (await tryOut({ text, proposal: JSON.stringify({ actions }) })).body
      .proposed.verdict;
  expect(await verdictOf([])).toBe('allow');
  expect(await verdictOf([{ id: 'b', title: 'Refund' }])).toBe('review');
});

it('answers 404 for a pipeline that does not exist', async () => {
  const response = await request(api.server)
    .get(PATH.replace('visual-analysis-template', 'ghost'))
    .set('Authorization', ada);
  expect(response.status).toBe(404);
});

describe('the command agent-workloads-policy', () => {
  const folder = createMockDirectory();
  const command = async (text: string, token = 'user:default/ada') => {
    folder.setContent({ 'own.rego': text, 'own_test.rego': TESTS });
    const address = api.server.address();
    const port = typeof address === 'object' ? address?.port : undefined;
    return promisify(execFile)(
      process.execPath,
      [
        COMMAND,
        `http://127.0.0.1:${port}`,
        'embedded/demo/visual-analysis-template',
        folder.resolve('own.rego'),
        folder.resolve('own_test.rego'),
      ],
      {
        env: {
          AGENT_WORKLOADS_TOKEN: mockCredentials.user.token(token),
        },
      },
    );
  };

  it('says which tests pass, and what the policy would have done', async () => {
    await past(40, 'Rejected');
    await past(900, 'Approved');
    const { stdout } = await command(limit(100));
    expect(stdout).toBe(
      [
        '✔ test_large',
        '1 of the last 2 gates would have passed without people. In fact, 0 did. People had rejected 1 of them.',
        '',
      ].join('\n'),
    );
  });

  it('prints warnings without failing', async () => {
    const { stderr } = await command(`${limit(100)}\nwarn contains "Large"`);
    expect(stderr).toContain('Warning: The rule warn has no effect');
  });

  it('fails if a test fails or the policy is not valid', async () => {
    await expect(command(limit(1000))).rejects.toMatchObject({
      code: 1,
      stderr: '1 of 1 tests failed\n',
    });
    await expect(command('package x\nallow if {')).rejects.toMatchObject({
      stderr: expect.stringContaining('line 2, column'),
    });
  });
});

it('lets only those who may govern confirm a policy from before the upgrade, in the version that they saw', async () => {
  await api.knex('legacy_policy_scans').delete();
  const text = `package agent_workloads.gate
decision := {"verdict": "deny"} if not input.requester in {"ada"}`;
  await api.store.changePolicies(
    PLACE.namespace,
    { [`${PLACE.pipeline}.rego`]: text },
    '',
  );
  const { version, upgradeReview } = await read();
  expect(upgradeReview).toEqual({ findings: [] });
  const confirm = async (body: object) =>
    (
      await request(api.server)
        .post(`${PATH}/confirmations`)
        .set('Authorization', ada)
        .send(body)
    ).status;
  expect(await confirm({ version: 'older' })).toBe(409);
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  expect(await confirm({ version })).toBe(403);
  expect(await read()).toHaveProperty('upgradeReview');
  delete api.decisions[GOVERN];
  expect(await confirm({ version })).toBe(200);
  expect(await read()).not.toHaveProperty('upgradeReview');
});

it("refuses to confirm a policy from before the upgrade that doesn't compile, and releases it with a save", async () => {
  await api.knex('legacy_policy_scans').delete();
  const policyOf = (verdict: string) =>
    `package agent_workloads.gate\ndecision := {"verdict": ${verdict}}`;
  const files = { [`${PLACE.pipeline}.rego`]: policyOf('nothing()') };
  await api.store.changePolicies(PLACE.namespace, files, '');
  const { version, upgradeReview } = await read();
  expect(upgradeReview.findings).toEqual([
    { line: 2, isError: true, message: expect.stringContaining('nothing') },
  ]);
  await request(api.server)
    .post(`${PATH}/confirmations`)
    .set('Authorization', ada)
    .send({ version })
    .expect(409);
  await request(api.server)
    .put(PATH)
    .set('Authorization', ada)
    .send({ text: policyOf('"allow"'), tests: '', version })
    .expect(200);
  expect(await read()).not.toHaveProperty('upgradeReview');
});

it.each([
  [
    'autoApprovalLimits',
    { amountPerDay: { eur: 5 } },
    400,
    'currencies in capitals',
  ],
  ['autoApprovalLimits', { amountperday: { EUR: 5 } }, 400, 'amountperday'],
  ['auto_approval_limits', { amount_per_day: 5 }, 400, 'Did you mean'],
  ['dailyLimit', 500, 200, 'which limits nothing'],
])(
  'says at Save that %s: %j is no limit',
  async (field, value, status, why) => {
    const decision = JSON.stringify({ verdict: 'allow', [field]: value });
    const text = `package agent_workloads.gate\ndecision := ${decision}`;
    const saved = await save({
      text,
      tests: '',
      version: (await read()).version,
    });
    expect([saved.status, saved.text]).toEqual([
      status,
      expect.stringContaining(why),
    ]);
  },
);
