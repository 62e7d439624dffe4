import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mockCredentials } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { parse } from 'yaml';
import { computeObjectionKey } from '../../core/domain/gate/objections';
import { RegoEngine } from '../../core/policy/RegoEngine';
import { RegoPolicyEvaluator } from '../../core/policy/RegoPolicyEvaluator';
import { aPastGate, FRAME } from './__testUtils__/pastGates';
import { EMPTY_POLICY } from './domain/editRules';
import { aTemplate } from '../../testUtils';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import { sendRuleDigests } from './sendRuleDigests';

const BASE =
  '/api/agent-workloads/pipelines/embedded/demo/visual-analysis-template';
const KEY = { namespace: 'demo', pipeline: 'visual-analysis-template' };
const GOVERN = 'agentworkload.pipeline.govern';
const [ADA, GRACE] = ['user:default/ada', 'user:default/grace'] as const;
const LAST = { workflowUid: 'refund-11', nodeId: 'gate' };
const example = (file: string) =>
  readFileSync(join(__dirname, '../../../../../examples', file), 'utf8');

const timeoutMs = 30_000;
const rego = new RegoEngine({ timeoutMs });
const platform = new RegoPolicyEvaluator({
  settings: { teams_may_overrule: FRAME },
  timeoutMs,
});
afterAll(() => Promise.all([rego.stop(), platform.stop()]));

async function start(requiredClaim?: string) {
  const use = {
    title: 'Add',
    readOnly: false,
    destructive: false,
    idempotent: true,
    input: {},
  };
  const started = await startApi({
    policy: platform,
    openRegoEngine: () => rego,
    config: {
      approvals: {
        cluster: 'embedded',
        namespace: 'demo',
        governors: ['group:default/risk'],
        requiredClaim,
      },
    },
  });
  const { execution, gateEvaluations, policyChanges } = started.services;
  jest
    .spyOn(execution.registry, 'loadDescriptors')
    .mockResolvedValue(() => use);
  return { ...started, gateEvaluations, policyChanges };
}
let api: Awaited<ReturnType<typeof start>>;
beforeEach(async () => {
  api = await start();
});
afterEach(() => {
  jest.restoreAllMocks();
  return api.stop();
});

const call = (method: 'get' | 'put' | 'post', path: string, as: string = ADA) =>
  request(api.server)
    [method](BASE + path)
    .set('Authorization', mockCredentials.user.header(as));
const rules = async () => (await call('get', '/rules').expect(200)).body;
const offer = async (as?: string) =>
  (await call('get', '/rules/offer', as).query(LAST).expect(200)).body.offer;
const take = async () =>
  call('post', '/rules').send({ ...LAST, id: (await offer()).id });

const preview = (choices?: object, as?: string) =>
  call('post', '/rules/previews', as).send({ ...LAST, actionId: 'a', choices });
const sendNotifications = () => sendRuleDigests({ ...api.services, rego });

async function save(text: string, as?: string) {
  const { version } = (await call('get', '/policy')).body;
  await call('put', '/policy', as)
    .send({ text, tests: '', version })
    .expect(200);
}

async function withKubectl(text: string) {
  const { version } = await api.store.readPolicies('demo');
  await api.store.changePolicies(
    'demo',
    { [`${KEY.pipeline}.rego`]: text },
    version,
  );
}

/** Approves a request for a rule, as a released version stored it. */
async function approveStoredRequest(stored: {
  name: string;
  [field: string]: unknown;
}) {
  const rule = { title: 'Old', tests: '', ...stored };
  const shown = { pipeline: 'a pipeline', rule: rule.title };
  await api.db('rule_requests').insert({
    id: rule.name,
    at: '2026-11-20T00:00:00Z',
    request: JSON.stringify({
      ref: {
        cluster: api.store.name,
        namespace: KEY.namespace,
        name: KEY.pipeline,
      },
      rule,
      by: ADA,
      shown,
    }),
  });
  await api.actionsRegistry.invoke({
    id: 'test:add-rule',
    input: { ...shown, request: rule.name },
    credentials: mockCredentials.user(GRACE),
  });
}

/** Twelve refunds from 120 down to 10 EUR, one on each day. */
async function decided({ rejected = -1 } = {}) {
  for (let place = 0; place < 12; place += 1) {
    const name = `refund-${place}`;
    const at = `2026-11-${10 + place}T09:00:00Z`;
    const parameters = {
      customer: `Secret ${'abcdefghijkl'[place]}`,
      amount: 120 - 10 * place,
      currency: 'EUR',
    };
    const title = `Refund "${place}"`;
    const actions = [{ id: 'a', kind: 'refund', title, parameters }];
    const by = place % 2 ? ADA : GRACE;
    const gate = aPastGate({
      name,
      at,
      by,
      actions,
      isRejected: place === rejected,
    });
    await api.gateEvaluations.add(api.store.clusterUid, KEY, gate);
    if (place % 3) await api.gateEvaluations.markApprovedInUi({ id: name, at });
  }
}

it('says the rules of the platform in words, and which of them teams may overrule', async () => {
  const { rules: all, frame, problems } = await rules();
  expect(problems).toEqual([]);
  expect(all.map((rule: { verdict?: string }) => rule.verdict).sort()).toEqual([
    ...Array(2).fill('allow'),
    ...Array(2).fill('deny'),
    ...Array(9).fill('review'),
  ]);
  expect(
    all.filter((rule: { mayOverrule: boolean }) => rule.mayOverrule),
  ).toMatchObject([
    { title: expect.stringContaining('if the confidence is below') },
  ]);
  expect(frame.amountPerDay).toEqual([{ value: '500', currency: 'EUR' }]);
});

it.each([
  ['amount-limit', 'review'],
  ['domains', 'deny'],
  ['destructive', undefined],
])(
  'reads the verdict of the example %s from its source',
  async (name, verdict) => {
    await save(example(`policies/${name}.rego`));
    const { source, verdict: read } = (await rules()).rules.at(-1);
    expect([source, read]).toEqual(['pipeline', verdict]);
  },
);

it('says a rule without a title with the reason that its text gives today', async () => {
  await decided();
  const text = example('policies/amount-limit.rego');
  await save(text.replace(/^# (METADATA|title).*/gm, '').replace('100', '50'));
  expect((await rules()).rules.at(-1)).toMatchObject({
    source: 'pipeline',
    message: 'The amount is missing or above 50 EUR.',
    wouldPass: 'An amount of at most 50 EUR.',
  });
});

it('warns about a rule that nothing reads, and lists it only once decision reads it', async () => {
  const title = 'Nothing is paid to blocked customers';
  const text = `${example('policies/amount-limit.rego')}
# METADATA
# title: ${title}
deny contains msg if {
	some action in input.actions
	action.parameters.customer == "blocked-1"
	msg := "This customer is blocked."
}`;
  const warnings = async () => (await call('get', '/policy')).body.warnings;
  await save(text);
  expect(await warnings()).toEqual([
    expect.stringMatching(/rule deny has no effect.*"verdict": "deny"/),
  ]);
  expect(JSON.stringify(await rules())).not.toContain(title);
  await save(
    text.replace(
      'decision :=',
      'decision := {"verdict": "deny"} if count(deny) > 0\nelse := by_amount\n\nby_amount :=',
    ),
  );
  expect(await warnings()).toBeUndefined();
  expect((await rules()).rules).toContainEqual(
    expect.objectContaining({ title }),
  );
});

it.each([
  [99, 'EUR', 'allow'],
  [99, 'GBP', 'review'],
  [90, 'KWD', 'review'],
  [90, undefined, 'review'],
])(
  'judges %d %s with the example Amount limit as %s',
  async (amount, currency, verdict) => {
    await decided();
    jest
      .spyOn(platform, 'evaluate')
      .mockResolvedValue({ verdict: 'allow', reasons: [] });
    const parameters = { amount, currency };
    const { body } = await call('post', '/policy/trials').send({
      text: example('policies/amount-limit.rego'),
      tests: '',
      proposal: JSON.stringify({
        actions: [{ id: 'a', title: 'Refund', parameters }],
      }),
    });
    expect(body.proposed.verdict).toBe(verdict);
  },
);

describe('trying a proposal', () => {
  const action = {
    id: 'a',
    title: 'Refund',
    parameters: { amount: 90, currency: 'EUR' },
  };
  const unsure = {
    verdict: 'review' as const,
    reasons: [{ code: 'confidence-low', message: 'Not sure.' }],
    teamsMayOverrule: FRAME,
  };
  const tryOut = async (proposal = {}, name = 'amount-limit') => {
    const { body } = await call('post', '/policy/trials').send({
      text: example(`policies/${name}.rego`),
      tests: '',
      proposal: JSON.stringify({ actions: [action], ...proposal }),
    });
    return body.proposed ?? body;
  };
  const waitsFor = (code: string) => ({
    verdict: 'review',
    reasons: expect.arrayContaining([expect.objectContaining({ code })]),
  });
  const at = '2026-11-22T09:00:00Z';
  beforeEach(async () => {
    const last = aPastGate({ name: 'last', at, by: GRACE, actions: [] });
    await api.gateEvaluations.add(api.store.clusterUid, KEY, last);
    jest.spyOn(platform, 'evaluate').mockResolvedValue(unsure);
  });

  it('asks people about what no policy may decide', async () => {
    expect(await tryOut()).toMatchObject({ verdict: 'allow' });
    for (const [code, proposal] of Object.entries({
      question: {
        questions: [{ id: 'q', type: 'string', text: 'Which account?' }],
      },
      incomplete: { incomplete: 'Two pages failed' },
      'needs-person': { actions: [{ ...action, use: 'shop:refund' }] },
    }))
      expect(await tryOut(proposal)).toMatchObject(waitsFor(code));
  });

  it('believes the registry about a Backstage action', async () => {
    const actions = [{ ...action, use: 'shop:refund', destructive: true }];
    expect(await tryOut({ actions }, 'destructive')).toMatchObject({
      actionVerdicts: 'r',
    });
  });

  it('applies objections', async () => {
    await api.services.objections.add(
      { ...KEY, ...LAST, clusterUid: api.store.clusterUid, openedAt: at },
      new Map([
        [computeObjectionKey(action), { by: GRACE, at, kind: 'rejected' }],
      ]),
    );
    expect(await tryOut()).toMatchObject(waitsFor('objected'));
  });

  it('applies no rule after a restore, and no paused one', async () => {
    const { execution, autoApprovals } = api.services;
    jest
      .spyOn(execution.restores, 'restoredAt')
      .mockResolvedValue('2026-11-23T01:00:00Z');
    expect(await tryOut()).toMatchObject(waitsFor('team-restored'));
    jest
      .spyOn(autoApprovals.spotChecks, 'listPaused')
      .mockResolvedValue(new Map([['small-amounts', 'gate']]));
    expect(await tryOut()).toMatchObject(waitsFor('team-paused'));
  });

  it("counts the pipeline's cost against the platform's limit for all auto-approvals", async () => {
    const autoApprovalLimits = { amountPerDay: { EUR: 50 } };
    jest
      .spyOn(platform, 'evaluate')
      .mockResolvedValue({ ...unsure, autoApprovalLimits });
    const parameters = { amount: 20, currency: 'EUR', quantity: 2 };
    const actions = ['a', 'b'].map(id => ({ ...action, id, parameters }));
    expect(await tryOut({ actions })).toMatchObject({
      ...waitsFor('daily-limit'),
      actionVerdicts: 'ar',
    });
  });
});

it("replays a day's gates in their order, and counts nothing for a rejected one", async () => {
  for (const [hour, amounts] of [
    [99, 900],
    [99, 99, 99, 99, 99],
    [99],
  ].entries()) {
    const gate = aPastGate({
      name: `run-${hour}`,
      at: `2026-11-22T0${hour}:00:00Z`,
      by: GRACE,
      isRejected: hour === 0,
      actions: amounts.map((amount, index) => ({
        id: `a${index}`,
        title: 'Refund',
        parameters: { amount, currency: 'EUR' },
      })),
    });
    await api.gateEvaluations.add(api.store.clusterUid, KEY, gate);
  }
  const { body } = await call('post', '/policy/trials').send({
    text: example('policies/amount-limit.rego'),
    tests: '',
  });
  expect(body.past.changed).toMatchObject([
    { workload: 'run-1', verdict: 'allow' },
  ]);
});

it('prunes old changes, and keeps who made the current rules', async () => {
  const text = example('policies/amount-limit.rego');
  await save(text, GRACE);
  await save(`${text}# Newer`);
  const other = { ...KEY, pipeline: 'other' };
  const change = { at: '2026-01-01', author: ADA, revision: '', policy: '' };
  await api.policyChanges.add(api.store.clusterUid, other, change);
  await api.policyChanges.prune(new Date('2026-06-01'));
  expect(await api.db('policy_changes')).toHaveLength(3);
  await api.policyChanges.prune(new Date('2030-01-01'));
  expect(await api.db('policy_changes')).toHaveLength(2);
  expect((await rules()).teamRules).toMatchObject([
    { state: 'counts', people: [GRACE, ADA] },
  ]);
});

it('lets no token without the required claim save, change, take or ask for a rule', async () => {
  await api.stop();
  api = await start('interactive');
  await decided();
  const text = `${example('policies/first-run.rego')}
pass_alone["old"] := {"until": "2026-12-01", "actions": []}`;
  const refused = async (sending: PromiseLike<request.Response>) => {
    const { status, body } = await sending;
    expect(status).toBe(403);
    expect(body.error.message).toContain('lacks the claim interactive');
  };
  const { version } = (await call('get', '/policy')).body;
  await refused(call('put', '/policy').send({ text, tests: '', version }));
  await refused(take());
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  await refused(take());
  delete api.decisions[GOVERN];
  await withKubectl(text);
  await refused(
    call('post', '/rules/changes').send({ rule: 'old', change: 'remove' }),
  );
  expect(await api.db('policy_changes')).toEqual([]);
  expect(await api.db('rule_requests')).toEqual([]);
});

it('names the server that has the rules of the platform, and shows their last reasons', async () => {
  await decided();
  jest
    .spyOn(platform, 'source')
    .mockResolvedValueOnce({ server: 'http://opa:8181' } as never);
  expect(await rules()).toMatchObject({
    server: 'http://opa:8181',
    rules: [{ message: 'It is confidence-low.', mayOverrule: true }],
  });
});

it('says before a save which gates would still wait, and because of which rule', async () => {
  await decided();
  const text = example('policies/amount-limit.rego');
  const { body } = await call('post', '/policy/trials').send({
    text,
    tests: '',
  });
  expect(body.past.verdicts.allow.Approved).toBe(10);
  expect(body.past.waiting).toMatchObject([
    {
      source: 'pipeline',
      count: 2,
      gates: [{ workload: 'refund-1' }, { workload: 'refund-0' }],
    },
    {
      source: 'platform',
      count: 2,
      message: expect.stringContaining('if the confidence is below'),
    },
  ]);
});

it.each(['{}', 'null', '{"eur": 5}'])(
  'says how to write the limit %s',
  async limit => {
    const text = example('policies/amount-limit.rego').replaceAll(
      '{"EUR": daily_limit}',
      limit,
    );
    const { body } = await call('post', '/policy/trials').send({
      text,
      tests: '',
    });
    expect(body.problem).toContain('currencies in capitals');
  },
);

it('saves a policy although somebody saves that of another pipeline at the same time', async () => {
  const { store } = api;
  const write = store.changePolicies.bind(store);
  jest
    .spyOn(store, 'changePolicies')
    .mockImplementationOnce(async (namespace, files, version) => {
      await write(namespace, { 'other_test.rego': 'package other' }, version);
      await write(namespace, files, version);
    });
  await save(example('policies/amount-limit.rego'));
  expect(Object.keys((await store.readPolicies('demo')).files)).toEqual(
    expect.arrayContaining(['other_test.rego', `${KEY.pipeline}.rego`]),
  );
});

it("says how many of today's auto-approvals had no amount", async () => {
  const money = { value: '5', currency: 'EUR' };
  await api.services.autoApprovals.record(
    {
      ...KEY,
      ...LAST,
      cluster: 'embedded',
      clusterUid: api.store.clusterUid,
      day: '2026-11-23',
    },
    {
      autoApprovals: [
        { index: 0, rule: '*', amount: money },
        { index: 1, rule: '*', costs: { pipeline: money } },
        { index: 2, rule: '*' },
      ],
      link: {
        workload: 'w',
        attempt: 1,
        nodeId: 'gate',
        at: '2026-11-23T10:00:00Z',
      },
    },
  );
  expect((await rules()).autoApprovals).toMatchObject({
    today: { actions: 3, sums: [{ value: '10' }] },
    withoutAmount: 1,
  });
});

it('tries a proposal with what is left of the limit today', async () => {
  await decided();
  await api.services.autoApprovals.record(
    {
      ...KEY,
      ...LAST,
      cluster: 'embedded',
      clusterUid: api.store.clusterUid,
      day: '2026-11-23',
    },
    {
      autoApprovals: [
        { index: 0, rule: 'other', amount: { value: '450', currency: 'EUR' } },
      ],
      link: {
        workload: 'w',
        attempt: 1,
        nodeId: 'gate',
        at: '2026-11-23T10:00:00Z',
      },
    },
  );
  jest.spyOn(platform, 'evaluate').mockResolvedValue({
    verdict: 'review',
    reasons: [{ code: 'confidence-low', message: 'Not sure.' }],
    teamsMayOverrule: FRAME,
  });
  const actions = [60, 50].map(amount => ({
    id: `r-${amount}`,
    title: 'Refund',
    parameters: { amount, currency: 'EUR' },
  }));
  const { body } = await call('post', '/policy/trials').send({
    text: example('policies/amount-limit.rego'),
    tests: '',
    proposal: JSON.stringify({ actions }),
  });
  expect(body.proposed.actionVerdicts).toBe('ra');
  expect(body.proposed.reasons.at(-1).message).toContain(
    'Auto-approve amounts up to',
  );
});

it('names a rule that the text has twice, and shortens no rule by renewing it', async () => {
  const rule = 'pass_alone["far"] := {"until": "2030-01-01", "actions": []}\n';
  const text = `${example('policies/first-run.rego')}\n${rule}`;
  await save(text);
  const { body } = await call('post', '/rules/changes').send({
    rule: 'far',
    change: 'renew',
  });
  expect(body.error.message).toContain('2030-01-01');
  await save(text + rule);
  expect((await rules()).problems).toEqual([
    expect.stringContaining('two rules far'),
  ]);
});

it('shows no higher limit for a rule than the frame allows', async () => {
  await save(example('policies/amount-limit.rego').replace('500', '2000'));
  expect((await rules()).teamRules).toMatchObject([
    { amountPerDay: [{ value: '500', currency: 'EUR' }] },
  ]);
});

it('offers a rule, adds it with its tests, and says who made it from which gates', async () => {
  await decided();
  expect(await offer()).toMatchObject({
    kind: 'refund',
    fromList: 3,
    approved: 10,
    people: 2,
    days: 14,
    gates: 12,
    spared: 10,
    until: '2027-02-21',
    mayTake: true,
    limit: { value: '100', currency: 'EUR' },
  });
  expect(await offer(GRACE)).toBeUndefined();
  expect((await take()).status).toBe(200);
  const [rule] = (await rules()).teamRules;
  expect(rule).toMatchObject({
    title: 'Auto-approve “refund” actions up to 100.00 EUR with any customer',
    state: 'counts',
    people: [ADA],
  });
  expect(rule.gates).toHaveLength(10);
  const { text, tests } = (await call('get', '/policy')).body;
  expect(tests).toContain('__not_more');
  expect(text + tests).not.toContain('Secret');
  expect(await offer()).toBeUndefined();
});

it('lets a person make a rule within what people approved, and replaces it with the next one', async () => {
  await decided({ rejected: 9 });
  const add = async (choices: object) => {
    const { id } = (await preview(choices).expect(200)).body;
    return call('post', '/rules').send({ ...LAST, actionId: 'a', id, choices });
  };
  const refused = await add({ limit: 121 });
  expect([refused.status, refused.body.error.message]).toEqual([
    400,
    expect.stringContaining('120.00 EUR'),
  ]);
  expect((await add({ limit: 40, dailyLimit: 50 })).status).toBe(200);
  expect((await rules()).teamRules).toMatchObject([
    {
      amountPerDay: [{ value: '50' }],
      spotChecks: { acceptedRate: 0.25, gates: 0 },
    },
  ]);
  expect((await preview({ limit: 120 })).body.replaces).toContain('40.00 EUR');
  await add({ limit: 120 });
  expect((await rules()).teamRules).toMatchObject([
    { title: expect.stringContaining('120.00 EUR') },
  ]);
});

it('offers a rule only for the actions that one could approve', async () => {
  const refund = (id: string, amount: number, currency = 'EUR') => ({
    id,
    kind: 'refund',
    title: 'Refund',
    parameters: { amount, currency },
  });
  const actions = [
    refund('small', 20),
    refund('excluded', 30),
    refund('negative', -5),
    refund('dollars', 5, 'USD'),
    { ...refund('final', 40), destructive: true },
  ];
  const gate = aPastGate({
    name: LAST.workflowUid,
    at: '2026-11-21T09:00:00Z',
    by: ADA,
    actions,
    objected: ['excluded'],
  });
  await api.gateEvaluations.add(api.store.clusterUid, KEY, gate);
  const { body } = await call('get', '/rules/offer').query(LAST).expect(200);
  expect(body.actionIds).toEqual(['small']);
});

it('previews rules only for those who decided or may govern, and only from gates that they may read', async () => {
  await decided({ rejected: 8 });
  const eve = 'user:default/eve';
  await preview({}, eve).expect(200);
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  await preview({}, eve).expect(403);
  expect(
    (await call('get', '/rules/offer', eve).query(LAST)).body.actionIds,
  ).toEqual([]);
  api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  await preview({}, eve).expect(404);
  const { body } = await preview({ limit: 110, free: ['customer'] });
  expect(body).toMatchObject({ rejected: 1, rejections: [] });
  expect(JSON.stringify((await preview({ free: [] })).body)).not.toContain(
    'Secret c',
  );
});

it('says on the policy page which rules it suggests, and why not', async () => {
  const suggestions = async () =>
    (await call('get', '/rules/suggestions').expect(200)).body;
  expect(await suggestions()).toEqual({ kinds: [] });
  await decided();
  expect((await suggestions()).kinds).toEqual([
    { kind: 'refund, EUR', decided: 12, action: { ...LAST, actionId: 'a' } },
  ]);
  await take();
  expect((await suggestions()).kinds[0].reason).toContain(
    'that no rule covers',
  );
});

it('shows spot checks, tells the authors of a pause once, and resumes', async () => {
  const rule = 'checked';
  const text = `${EMPTY_POLICY.text}\npass_alone["${rule}"] := {"actions": [], "spotChecks": true}\n`;
  await save(text);
  const { spotChecks } = api.services.autoApprovals;
  for (const [index, isRejected] of [false, true, true, true].entries()) {
    const at = `2026-11-23T10:0${index}:00Z`;
    const scope = {
      ...KEY,
      ...LAST,
      clusterUid: api.store.clusterUid,
      nodeId: `${index}`,
    };
    const link = { workload: `w-${index}`, attempt: 1, nodeId: 'gate', at };
    await spotChecks.open(scope, {
      checks: [{ rule, link, acceptedRate: 0, actionIds: ['a'], rejected: 0 }],
      requester: undefined,
      isDrawn: true,
      isWaiting: () => true,
    });
    expect((await rules()).teamRules[0].state).toBe('counts');
    await spotChecks.settle(scope, { at, isRejected: () => isRejected });
  }
  await save(`${text}# An edit ends no pause`);
  expect((await rules()).teamRules).toMatchObject([
    {
      state: 'paused',
      spotChecks: { gates: 4, rejected: 3, examples: { length: 3 } },
    },
  ]);
  api.store.writeProblem = 'Another Backstage instance manages the runs';
  await sendNotifications();
  expect(api.notifications.send).not.toHaveBeenCalled();
  api.store.writeProblem = undefined;
  await sendNotifications();
  await sendNotifications();
  expect(api.notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: { entityRef: [ADA] },
        payload: { title: expect.stringContaining('is paused') },
      },
    ],
  ]);
  const resume = () =>
    call('post', '/rules/changes', GRACE).send({ rule, change: 'resume' });
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  await resume().expect(403);
  delete api.decisions[GOVERN];
  expect((await resume()).body.teamRules).toMatchObject([
    { state: 'counts', people: [ADA, GRACE], spotChecks: { gates: 0 } },
  ]);
});

it('gives released rules no spot checks, and tells the authors of flagged ones once', async () => {
  const text = `${example(
    'policies/amount-limit.rego',
  )}\npass_alone["suggested"] := {"actions": []}\n`;
  await withKubectl(text);
  const at = '2026-11-01T00:00:00Z';
  const origin = { people: [ADA], since: at };
  const gates = [{ workload: 'w', attempt: 1, nodeId: 'gate', at }];
  await api.policyChanges.add(
    api.store.clusterUid,
    KEY,
    { at, author: ADA, revision: '', policy: text },
    {
      'small-amounts': origin,
      suggested: { ...origin, gates, isReviewed: false },
    },
  );
  await save(`${text}pass_alone["written-today"] := {"actions": []}`);
  const list = async () =>
    (await rules()).teamRules.map((rule: Record<string, unknown>) => [
      rule.state,
      !!rule.spotChecks,
      !!rule.needsReview,
    ]);
  expect(await list()).toEqual([
    ['counts', false, false],
    ['counts', false, true],
    ['counts', false, false],
  ]);
  await sendNotifications();
  await api.clock.advance(8 * 86_400_000);
  await sendNotifications();
  expect(api.notifications.send.mock.calls).toMatchObject([
    [{ payload: { title: expect.stringContaining('needs a review') } }],
  ]);
  await call('post', '/rules/changes')
    .send({ rule: 'suggested', change: 'keep' })
    .expect(200);
  expect((await list())[1]).toEqual(['counts', false, false]);
});

it('keeps a policy from before OPA held if only one of its rules changes', async () => {
  await api.db('legacy_policy_scans').delete();
  await withKubectl(EMPTY_POLICY.text);
  await decided();
  expect((await take()).status).toBe(200);
  expect((await rules()).teamRules).toEqual([
    expect.not.objectContaining({ needsReview: true }),
  ]);
  expect((await call('get', '/policy')).body).toHaveProperty('upgradeReview');
});

it('refuses an offer that a later rejection has outdated', async () => {
  await decided();
  const { id } = await offer();
  await decided({ rejected: 9 });
  const { status } = await call('post', '/rules').send({ ...LAST, id });
  expect(status).toBe(409);
  expect((await rules()).teamRules).toEqual([]);
});

it('asks those who may govern, and keeps who proposed the rule behind it', async () => {
  const { metadata, spec } = parse(example('approvals/pipeline.yaml'));
  api.store.put({ ...aTemplate({ metadata }), spec });
  await decided();
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  const asked = await take();
  expect(asked.body).toHaveProperty('request.id');
  expect((await take()).body.request.id).toBe(asked.body.request.id);
  expect((await rules()).teamRules).toEqual([]);

  const [{ id, request: stored }] = await api.db('rule_requests');
  const approve = (more = {}) =>
    api.actionsRegistry.invoke({
      id: 'test:add-rule',
      input: { ...JSON.parse(stored).shown, request: id, ...more },
      credentials: mockCredentials.user(GRACE),
    });
  await expect(approve()).rejects.toThrow(GOVERN);
  delete api.decisions[GOVERN];
  await expect(approve({ rule: 'Only 1 EUR' })).rejects.toThrow('another rule');
  await approve();
  await approve();
  expect((await rules()).teamRules).toMatchObject([
    { state: 'counts', people: [GRACE, ADA] },
  ]);
});

it('flags a rule for review if a released version stored its request', async () => {
  const gates = [
    { workload: 'w', attempt: 1, nodeId: 'gate', at: '2026-11-01T00:00:00Z' },
  ];
  const text = 'pass_alone["old"] := {"actions": []}';
  await approveStoredRequest({ name: 'old', text, gates, isReviewed: false });
  expect((await rules()).teamRules).toMatchObject([{ needsReview: true }]);
});

it('lets no waiting request undo a later change of the rule that it replaces', async () => {
  const { metadata, spec } = parse(example('approvals/pipeline.yaml'));
  api.store.put({ ...aTemplate({ metadata }), spec });
  await decided();
  const add = async (limit: number) => {
    const choices = { limit };
    const { id } = (await preview(choices)).body;
    await call('post', '/rules')
      .send({ ...LAST, actionId: 'a', id, choices })
      .expect(200);
  };
  await add(40);
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  await add(100);
  delete api.decisions[GOVERN];
  // Below every approved amount.
  await add(5);
  const [{ id, request: stored }] = await api.db('rule_requests');
  const { shown } = JSON.parse(stored);
  expect(shown.rule).toMatch(/It replaces: .* 40.00 EUR/);
  await expect(
    api.actionsRegistry.invoke({
      id: 'test:add-rule',
      input: { ...shown, request: id },
      credentials: mockCredentials.user(GRACE),
    }),
  ).rejects.toThrow('Request it again');
  expect((await rules()).teamRules).toMatchObject([
    { title: expect.stringContaining(' 5.00 EUR') },
  ]);
});

it('keeps everybody behind a rule who changed the text, also after a new name or a removal', async () => {
  const text = example('policies/amount-limit.rego');
  await save(text);
  await save('');
  await save(text, GRACE);
  await save(text.replace('small-amounts', 'other'), 'user:default/eve');
  expect((await rules()).teamRules).toMatchObject([
    { name: 'other', people: [ADA, GRACE, 'user:default/eve'] },
  ]);
});

it('counts no rule from outside the portal, also not after somebody takes an offer', async () => {
  const text = example('policies/amount-limit.rego');
  await save(text);
  await withKubectl(text.replace('100', '400'));
  await decided();
  await take();
  const { teamRules } = await rules();
  expect(teamRules).toMatchObject([
    { state: 'counts' },
    { name: 'small-amounts', state: 'unknownAuthor' },
  ]);
});

it('ends a rule after 90 days, renews it, and removes it with its tests', async () => {
  await decided();
  await take();
  await api.clock.advance(91 * 86_400_000);
  const [{ name: rule, state }] = (await rules()).teamRules;
  expect(state).toBe('ended');
  const change = (what: string) =>
    call('post', '/rules/changes', GRACE).send({ rule, change: what });
  expect((await change('renew')).body.teamRules).toMatchObject([
    { state: 'counts', until: '2027-05-23', people: [ADA, GRACE] },
  ]);
  api.decisions[GOVERN] = { result: AuthorizeResult.DENY };
  await change('remove').expect(403);
  delete api.decisions[GOVERN];
  expect((await change('remove')).body).toMatchObject({ teamRules: [] });
  expect((await call('get', '/policy')).body.tests).not.toContain('test_');
});

it('tells the people behind a rule once a week what it passed', async () => {
  await decided();
  await take();
  const [{ name: rule }] = (await rules()).teamRules;
  const { store, clock, notifications } = api;
  const autoApprovalStore = api.services.autoApprovals;
  await autoApprovalStore.record(
    {
      ...KEY,
      ...LAST,
      cluster: 'embedded',
      clusterUid: store.clusterUid,
      day: '2026-11-24',
    },
    {
      autoApprovals: [0, 1].map(index => ({
        index,
        rule,
        amount: { value: '10.5', currency: 'EUR' },
      })),
      link: {
        workload: 'late-parcel',
        attempt: 1,
        nodeId: 'gate',
        at: '2026-11-24T10:00:00Z',
      },
    },
  );
  await sendNotifications();
  await clock.advance(7 * 86_400_000);
  await sendNotifications();
  await sendNotifications();
  expect(notifications.send.mock.calls).toMatchObject([
    [
      {
        recipients: { entityRef: [ADA] },
        payload: {
          title: expect.stringContaining(
            'auto-approved 2 actions (21.00 EUR) last week',
          ),
          description: expect.stringContaining('late-parcel'),
        },
      },
    ],
  ]);
});
