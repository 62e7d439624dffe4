import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TeamFrame } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ALL_AUTO_APPROVALS, ALL_RULES } from '../domain/rules/dailyLimits';
import { PipelinePolicies } from '../policy/PipelinePolicies';
import { RegoEngine } from '../policy/RegoEngine';
import { RegoPolicyEvaluator } from '../policy/RegoPolicyEvaluator';
import { DOM, proposing } from '../../testUtils/proposing';

const KEY = { namespace: 'demo', pipeline: 'visual-analysis-template' };
const FRAME = {
  reasons: ['confidence-low', 'action-confidence-low'],
  amountPerDay: { EUR: 100 },
};
const TEXT = `package agent_workloads.gate

decision := {"verdict": "allow"}

# METADATA
# title: Everything passes
pass_alone["all"] := {"actions": [action.id | some action in input.actions]}
`;
const DAY: [string, string] = ['2026-11-23', '2026-11-23'];

const refund = (amount: unknown, more = {}) => ({
  id: `refund-${amount}`,
  title: 'Refund',
  destructive: false,
  parameters: { amount, currency: 'EUR' },
  ...more,
});

// Starting OPA and compiling the shipped policy take seconds, so tests with the same options share an engine.
const platformPolicies = new Map<string, RegoPolicyEvaluator>();
const engines = new Map<number, RegoEngine>();
afterAll(() =>
  Promise.all(
    [...platformPolicies.values(), ...engines.values()].map(part =>
      part.stop(),
    ),
  ),
);

/** A gate with the shipped policy, at which the agent is 90 % sure, and a team rule that wants to pass everything. */
async function aGate({
  actions = [refund(12)] as object[],
  proposal = {},
  frame = FRAME as TeamFrame | null,
  text = TEXT,
  saved = undefined as string | undefined,
  people = ['user:default/petra'],
  since = '2026-11-01T00:00:00.000Z',
  spent = [] as Array<[day: string, value: string]>,
  timeZone = 'UTC',
  acceptedRate = undefined as number | undefined,
  isDrawn = false,
  pipelineTimeoutMs = 30_000,
  restoredAt = undefined as string | undefined,
  mode = 'PolicyThenManual',
  /** If set, unknown requesters need two approvers, and this is what the catalog says of the run's. */
  listMissing = undefined as (() => Promise<string[]>) | undefined,
  /** Earlier spot checks of the rule, at gates that are gone. */
  checks = [] as Array<{ requester?: string; isRejected?: boolean }>,
} = {}) {
  const written = JSON.stringify({ confidence: 0.9, actions, ...proposal });
  const options = { mode: mode as never, settings: { timeZone } };
  const cluster = await proposing(written, DOM, 1, options);
  const { store, ports, clock } = cluster;
  const { version } = await store.readPolicies(KEY.namespace);
  await store.changePolicies(
    KEY.namespace,
    { [`${KEY.pipeline}.rego`]: text },
    version,
  );
  const { policyChanges, autoApprovals: autoApprovalStore } =
    cluster.backend.services;
  await policyChanges.add(
    store.clusterUid,
    KEY,
    {
      at: since,
      author: 'user:default/petra',
      revision: '',
      policy: saved ?? text,
    },
    {
      all: { people, since, acceptedRate },
      small: { people, since, acceptedRate },
    },
  );
  jest
    .spyOn(ports.execution.restores, 'restoredAt')
    .mockResolvedValue(restoredAt);
  const pipeline = {
    ...KEY,
    cluster: store.name,
    clusterUid: store.clusterUid,
  };
  for (const [day, value] of spent)
    await autoApprovalStore.record(
      { ...pipeline, day, workflowUid: day + value, nodeId: 'gate' },
      {
        autoApprovals: [
          { index: 0, rule: 'other', amount: { value, currency: 'EUR' } },
        ],
        link: { workload: 'other', attempt: 1, nodeId: 'gate', at: day },
      },
    );
  const { spotChecks } = autoApprovalStore;
  for (const [index, { requester, isRejected }] of checks.entries()) {
    const scope = { ...pipeline, workflowUid: `${index}`, nodeId: 'gate' };
    const link = { workload: 'gone', attempt: 1, nodeId: 'gate', at: since };
    await spotChecks.open(scope, {
      checks: [
        { rule: 'all', link, acceptedRate: 0, actionIds: ['a'], rejected: 0 },
      ],
      requester,
      isDrawn: true,
      isWaiting: () => true,
    });
    if (isRejected !== undefined)
      await spotChecks.settle(scope, {
        at: since,
        isRejected: () => isRejected,
      });
  }
  const draw = { isDrawn };
  const { sealer } = ports;
  ports.sealer = {
    verify: (...all) => sealer.verify(...all),
    findSealer: () => ports.sealer,
    seal: (kind, ...rest) =>
      kind === 'draw' ? `${Number(!draw.isDrawn)}` : sealer.seal(kind, ...rest),
  };
  // The rule is there before the policy first sees the gate.
  const workload = store.workloads.get({
    namespace: 'demo',
    name: 'competitors',
  })!;
  const gates = workload.status?.gates?.map(
    ({ policy: _policy, ...gate }) => gate,
  );
  store.put({ ...workload, status: { ...workload.status, gates } });
  const timeoutMs = 30_000;
  const settings = frame ? { teams_may_overrule: frame } : {};
  const shipped =
    platformPolicies.get(JSON.stringify(settings)) ??
    new RegoPolicyEvaluator({ settings, timeoutMs });
  platformPolicies.set(JSON.stringify(settings), shipped);
  const engine =
    engines.get(pipelineTimeoutMs) ??
    new RegoEngine({ timeoutMs: pipelineTimeoutMs });
  engines.set(pipelineTimeoutMs, engine);
  const own = new PipelinePolicies({
    policyHolds: { isHeld: async () => false },
    store,
    policyChanges,
    clock,
    orphanedPolicies: { findPossiblePredecessors: async () => [] },
    openEngine: () => engine,
  });
  Object.assign(ports, {
    policy: shipped,
    pipelinePolicies: own,
  });
  if (listMissing)
    Object.assign(ports, {
      members: { listMissing },
      settings: { ...ports.settings, unknownRequester: 'twoApprovers' },
    });
  ports.policyTimeoutMs = timeoutMs;
  await cluster.settle();
  return {
    ...cluster,
    draw,
    checks: async () =>
      (await cluster.backend.services.db('spot_checks').orderBy('at')).map(
        row => [row.state, JSON.parse(row.record).rejected],
      ),
    codes: () => cluster.gate()?.policy?.reasons?.map(({ code }) => code),
    total: async () =>
      (
        await autoApprovalStore.getSpentBetween(
          { ...pipeline, countsAll: true },
          DAY,
        )
      ).get(ALL_AUTO_APPROVALS),
    counted: async (days = DAY) =>
      (await autoApprovalStore.getSpentBetween(pipeline, days))
        .get(ALL_RULES)
        ?.sums.map(one => one.value),
  };
}

it.each([
  ['has', 'Approved', async () => []],
  ['lacks', 'Waiting', async () => ['user:default/ada']],
  ["can't look up", 'Waiting', () => Promise.reject(new Error('down'))],
])(
  'a gate whose requester the catalog %s is %s',
  async (_, state, listMissing) => {
    expect((await aGate({ listMissing })).gate()?.state).toBe(state);
  },
);

it('passes a small refund that the platform leaves to people, names the rule, and counts it once', async () => {
  const { gate, counted, settle } = await aGate();
  expect(gate()).toMatchObject({
    state: 'Approved',
    resolution: {
      by: ['policy'],
      comment: 'Auto-approval rule: Everything passes',
    },
  });
  await settle();
  expect(await counted()).toEqual(['12']);
});

it.each([
  ['without a frame', { frame: null }, 'confidence-low'],
  [
    'for a reason that the frame does not name',
    { actions: [refund(12, { destructive: true })] },
    'destructive-action',
  ],
  [
    'for a requester who is behind the rule',
    { people: ['user:default/ada'] },
    'team-requester',
  ],
  [
    'with a text from outside the portal',
    { saved: `${TEXT}# older` },
    'confidence-low',
  ],
  [
    'that opened before somebody saved the rule',
    { since: '2026-11-23T12:09:00.000Z' },
    'team-later',
  ],
  [
    'after the last day of the rule',
    { text: TEXT.replace('{"actions"', '{"until": "2026-11-22", "actions"') },
    'team-ended',
  ],
  ['above the limit of the frame', { actions: [refund(100.01)] }, 'team-limit'],
  [
    'above the limit of the rule',
    {
      text: TEXT.replace(
        '{"actions"',
        '{"amountPerDay": {"EUR": 11}, "actions"',
      ),
    },
    'team-limit',
  ],
  [
    'after other gates have used the limit',
    { spent: [[DAY[0], '88.01']] },
    'team-limit',
  ],
  [
    'with an amount that can be 1 or 1,000',
    { actions: [refund('1.000')] },
    'team-amount',
  ],
  ['with a negative amount', { actions: [refund(-5)] }, 'team-amount'],
  [
    'with an amount that is not readable',
    { actions: [refund('1.000,00')] },
    'team-amount',
  ],
  [
    'in another currency',
    { actions: [refund(1, { parameters: { amount: 1, currency: 'USD' } })] },
    'team-amount',
  ],
  [
    'with an amount without a currency',
    {
      actions: [refund(1, { parameters: { amount: 1 } })],
      frame: { ...FRAME, actionsPerDay: 5 },
    },
    'team-amount',
  ],
  [
    'without an amount, if the frame counts only money',
    { actions: [refund(1, { parameters: {} })] },
    'team-amount',
  ],
  [
    'with a question',
    { proposal: { questions: [{ id: 'q', text: 'Why?', type: 'string' }] } },
    'question',
  ],
  [
    'that the own decision leaves to people',
    { text: TEXT.replace('"allow"', '"review"') },
    'confidence-low',
  ],
  [
    'with a misspelled limit',
    { text: TEXT.replace('{"actions"', '{"perDay": 5, "actions"') },
    'engine-unavailable',
  ],
])('passes nothing at a gate %s', async (_, facts, code) => {
  const { gate, codes, counted } = await aGate(facts as object);
  expect(gate()?.state).toBe('Waiting');
  expect(codes()).toContain(code);
  expect(await counted()).toEqual('spent' in facts ? ['88.01'] : []);
});

it('names the limit that has no room', async () => {
  const { gate } = await aGate({ spent: [[DAY[0], '90']] });
  expect(gate()?.policy?.reasons?.[1]?.message).toContain(
    'the platform allows this pipeline 100.00 EUR a day',
  );
});

it('names only the denial if a rule passes all other actions', async () => {
  const denial =
    '"actions": [{"id": "refund-5", "verdict": "deny", "reasons": [{"code": "no", "message": "No."}]}]';
  const text = TEXT.replace('"allow"', `"allow", ${denial}`);
  const { gate, codes } = await aGate({
    text,
    actions: [refund(5), refund(12)],
  });
  expect(gate()).toMatchObject({
    state: 'Waiting',
    policy: { actionVerdicts: 'da' },
  });
  expect(codes()).toEqual(['no', 'rule:all']);
});

it('counts exactly, and by the day in the time zone of the portal', async () => {
  const full = await aGate({
    actions: [refund(0.1), refund(0.2)],
    spent: [[DAY[0], '99.7']],
  });
  expect(full.gate()?.state).toBe('Approved');
  const later = await aGate({
    spent: [[DAY[0], '100']],
    timeZone: 'Pacific/Auckland',
  });
  expect(later.gate()?.state).toBe('Approved');
  expect(await later.counted(['2026-11-24', '2026-11-24'])).toEqual(['12']);
});

it.each([
  ['approve', undefined, ['90']],
  ['approve', '{"excluded":["refund-40"]}', ['50']],
  ['reject', undefined, []],
] as const)(
  'takes no room while a gate waits, and counts what runs if people %s with %s',
  async (decision, selection, sums) => {
    const actions = [refund(40), refund(70), refund(50)];
    const { gate, counted, decide, settle } = await aGate({ actions });
    expect(gate()?.policy?.actionVerdicts).toBe('ara');
    expect(await counted()).toEqual([]);
    await decide({ decision, selection, comment: 'Seen' });
    await settle();
    expect(await counted()).toEqual(sums);
  },
);

it("shows every reason, the pipeline's first", async () => {
  const own = '{"code": "push", "message": "Pushes always need approval."}';
  const actions = `[{"id": "refund-12", "verdict": "review", "reasons": [${own}]}]`;
  const { gate, codes } = await aGate({
    text: TEXT.replace('"allow"', `"allow", "actions": ${actions}`),
    proposal: { questions: [{ id: 'q', text: 'Why?', type: 'string' }] },
  });
  expect(codes()).toEqual([
    'push',
    'confidence-low',
    'question',
    'action-confidence-low',
  ]);
  expect(gate()?.policy?.actionReasons).toBe('0');
});

it('leaves a gate to people if a function fails in a team rule', async () => {
  const { gate, codes } = await aGate({
    text: `${TEXT.replace('input.actions]}', 'input.actions; not is_risky]}')}
is_risky if to_number(input.actions[0].title) > 5`,
  });
  expect(gate()?.state).toBe('Waiting');
  expect(codes()).toContain('policy-error');
});

it('leaves a gate to people if its team rules take too long', async () => {
  const endless = 'n := numbers.range(1, 10000); n[_] + n[_] + n[_] < 0]}';
  const { gate, codes } = await aGate({
    text: TEXT.replace('input.actions]}', `input.actions; ${endless}`),
    pipelineTimeoutMs: 2_000,
  });
  expect(gate()?.state).toBe('Waiting');
  expect(codes()).toContain('team-timeout');
  expect(codes()).not.toContain('engine-unavailable');
});

describe('a limit on all auto-approvals', () => {
  const confident = { proposal: { confidence: 0.97 } };
  const limitedTo = (limits: object) =>
    TEXT.replace(
      '"allow"',
      `"allow", "autoApprovalLimits": ${JSON.stringify(limits)}`,
    );
  const text = limitedTo({ amountPerDay: { EUR: 50 } });

  it('holds a confident agent to the limit of the example', async () => {
    const example = '../../../../../examples/policies/amount-limit.rego';
    const { gate, codes, total } = await aGate({
      ...confident,
      text: readFileSync(join(__dirname, example), 'utf8'),
      actions: Array.from({ length: 30 }, (_, index) =>
        refund(99, { id: `a${index}` }),
      ),
    });
    expect(gate()).toMatchObject({
      state: 'Waiting',
      policy: { actionVerdicts: 'a'.repeat(5) + 'r'.repeat(25) },
    });
    expect(codes()).toEqual(['daily-limit']);
    expect(await total()).toMatchObject({ actions: 0 });
  });

  it.each([
    ['the policies', confident, ['38']],
    ['a team rule', {}, ['50']],
  ])(
    'counts what %s allowed, up to the last cent',
    async (_, facts, byRules) => {
      const fits = await aGate({ ...facts, text, spent: [[DAY[0], '38']] });
      await fits.settle();
      expect(fits.gate()?.state).toBe('Approved');
      expect(await fits.total()).toEqual({
        actions: 2,
        sums: [{ value: '50', currency: 'EUR' }],
      });
      expect(await fits.counted()).toEqual(byRules);
      const over = await aGate({ ...facts, text, spent: [[DAY[0], '38.01']] });
      expect(over.gate()?.state).toBe('Waiting');
      expect(over.codes()).toContain('daily-limit');
    },
  );

  it.each([
    ['a negative amount', { actions: [refund(-5)] }],
    ['an amount that can be 1 or 1,000', { actions: [refund('1.000')] }],
    [
      'another currency',
      { actions: [refund(1, { parameters: { amount: 1, currency: 'USD' } })] },
    ],
    ['cents', { actions: [refund(1, { parameters: { amount_cents: 1 } })] }],
    [
      'too many actions',
      {
        text: limitedTo({ actionsPerDay: 1 }),
        actions: [refund(1), refund(2)],
      },
    ],
    [
      'a database that was restored today',
      { restoredAt: `${DAY[0]}T01:00:00Z` },
    ],
    [
      'a misspelled limit',
      {
        text: text
          .replace('autoApprovalLimits', 'auto_approval_limit')
          .replace('amountPerDay', 'amount_per_day'),
      },
    ],
  ])('auto-approves no gate with %s', async (_, facts) => {
    const { gate } = await aGate({ ...confident, text, ...facts });
    expect(gate()?.state).toBe('Waiting');
  });

  it('counts the costs that the policy of the guide states, and asks people about the rest', async () => {
    const guide = readFileSync(
      join(__dirname, '../../../../../docs/how-to/write-a-policy.md'),
      'utf8',
    );
    const { gate, total, decide, settle } = await aGate({
      ...confident,
      text: /```rego\n([^`]*"costs"[^`]*)```/.exec(guide)?.[1],
      actions: [
        { price: 9000 },
        { refund_amount: '€9,000' },
        { amount: 90, currency: 'EUR', quantity: 100 },
        { amounts: [4000, 5000], currency: 'EUR' },
        { amount: 90, currency: 'EUR', quantity: '100' },
        { amount: 19.99, currency: 'EUR', quantity: 3 },
      ].map((parameters, index) => refund(index, { parameters })),
    });
    expect(gate()?.policy?.actionVerdicts).toBe('rrrrra');
    await decide();
    await settle();
    expect((await total())?.sums).toEqual([
      { value: '59.97', currency: 'EUR' },
    ]);
  });

  it("doesn't let a pipeline's costs lower what the platform counts", async () => {
    const free = { value: 0, currency: 'EUR' };
    const { gate, counted, decide, settle } = await aGate({
      text: limitedTo({ costs: { 'refund-60': free, 'refund-70': free } }),
      actions: [refund(60), refund(70)],
    });
    expect(gate()?.policy?.actionVerdicts).toBe('ar');
    await decide();
    await settle();
    expect(await counted()).toEqual(['60']);
  });

  it("leaves a policy without one as it is, and still counts the day's total", async () => {
    const actions = [refund(2970), refund(1e99)];
    const { gate, total, counted } = await aGate({
      ...confident,
      actions,
      frame: null,
    });
    expect(gate()?.state).toBe('Approved');
    expect(await total()).toEqual({
      actions: 2,
      sums: [{ value: '2970', currency: 'EUR' }],
    });
    expect(await counted()).toEqual([]);
  });
});

describe('spot checks', () => {
  const checked = { acceptedRate: 0, isDrawn: true };
  const ADA = 'user:default/ada';

  it.each([
    ['approve', undefined, 0],
    ['approve', '{"excluded":["refund-5"]}', 1],
    ['reject', undefined, 2],
  ] as const)(
    'leave a drawn gate to people, and record that they %s with %s',
    async (decision, selection, rejected) => {
      const { gate, codes, counted, checks, draw, pass, decide, settle } =
        await aGate({ ...checked, actions: [refund(5), refund(12)] });
      // Another key would draw differently.
      draw.isDrawn = false;
      await pass();
      expect(gate()).toMatchObject({
        state: 'Waiting',
        policy: { actionVerdicts: 'rr' },
      });
      expect(codes()).toContain('spot-check');
      await decide({ decision, selection, comment: 'Seen' });
      await settle();
      expect(await checks()).toEqual([['decided', rejected]]);
      expect(await counted()).toEqual([]);
    },
  );

  it('count for every rule that matches, so that none takes over from a paused one', async () => {
    const { checks, decide, settle } = await aGate({
      ...checked,
      actions: [refund(5), refund(12)],
      text: `${TEXT}pass_alone["small"] := {"actions": ["refund-5"]}`,
    });
    await decide({ decision: 'reject', comment: 'Seen' });
    await settle();
    expect((await checks()).sort()).toEqual([
      ['decided', 1],
      ['decided', 2],
    ]);
  });

  it('leave an expired one open, so that the next gate replaces it', async () => {
    const { expire, gate, checks } = await aGate(checked);
    await expire();
    expect(gate()?.state).toBe('TimedOut');
    expect(await checks()).toEqual([['open', 0]]);
    const next = await aGate({ acceptedRate: 0, checks: [{ requester: ADA }] });
    expect(next.codes()).toContain('spot-check');
    expect(await next.checks()).toEqual([
      ['replaced', 0],
      ['open', 0],
    ]);
  });

  it.each([
    ['that is not drawn', { acceptedRate: 0 }],
    ['of a rule from a released version', { isDrawn: true }],
    ['in Policy mode', { ...checked, mode: 'Policy' }],
    [
      'after another requester withdrew one',
      { acceptedRate: 0, checks: [{ requester: 'user:default/eve' }] },
    ],
    [
      'after people decided the last one',
      { acceptedRate: 0, checks: [{ requester: ADA, isRejected: true }] },
    ],
  ])('spare a gate %s', async (_, facts) => {
    expect((await aGate(facts)).gate()?.state).toBe('Approved');
  });

  it.each(['PolicyThenManual', 'Policy'])(
    'pause a rule that fails three of them, also in the mode %s',
    async mode => {
      const checks = Array(3).fill({ isRejected: true });
      const { gate, codes } = await aGate({ acceptedRate: 0, checks, mode });
      expect(gate()?.state).toBe('Waiting');
      expect(codes()).toContain('team-paused');
    },
  );
});
