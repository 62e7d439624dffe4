import {
  createMockDirectory,
  mockCredentials,
  mockServices,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import type { JsonObject, JsonValue } from '@backstage/types';
import { http, HttpResponse } from 'msw';
import { parse } from 'yaml';
import { aContext, BASE, portal, QUICK } from '../__testUtils__';
import { startMockServer } from '../__testUtils__/startMockServer';
import { createApprovalAction } from './approval';
import { examples } from './approval.examples';

const server = startMockServer();
const workspace = createMockDirectory();

const named = (kind: string, name: string, displayName: string) => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind,
  metadata: { name },
  spec: { profile: { displayName } },
});
const catalog = catalogServiceMock({
  entities: [
    named('User', 'adam', 'Adam Osei'),
    named('Group', 'platform', 'Platform Team'),
  ],
});

const PETRA = { ref: 'user:default/petra' };
const RETRY = '[select Retry](/agent-workloads/retry/task-1)';
const LINK =
  '[Open the gate](/agent-workloads/embedded/demo/approvals-1/gate?attempt=1)';
const INPUT = {
  title: 'New database',
  actions: [
    { id: 'create', title: 'Create it', parameters: { amount: 240 } },
    { id: 'tell', title: 'Tell everybody' },
  ],
};
const PROPOSAL = { confidence: 1, actions: INPUT.actions };

const STEPS = [
  { id: 'approval' },
  { id: 'create' },
  { id: 'tell', if: '${{ steps.approval.output.actions.tell }}' },
];

const taskWith = (spec: object) => ({
  getTask: jest.fn().mockResolvedValue({
    spec: { parameters: { size: 'large' }, steps: STEPS, ...spec },
  }),
});

function anAction(options: object = {}) {
  return createApprovalAction({
    ...portal,
    catalog,
    discovery: mockServices.discovery(),
    scaffolder: taskWith({}),
    defaults: { cluster: 'embedded', namespace: 'demo' },
    keepsFiles: false,
    readEarlierRuns: async () => [],
    backoff: QUICK,
    policyTimeoutSeconds: 1,
    ...options,
  });
}
type Context = Parameters<ReturnType<typeof anAction>['handler']>[0];

const WAITING = {
  state: 'Waiting',
  message:
    'The request still needs 1 approval of group:default/platform, user:default/left',
};
const APPROVED = { state: 'Approved', by: ['user:default/adam'] };

/** A portal that asks once for each key. Every request stands as `approval` says. */
function aPortal(approval: object = WAITING) {
  const found = {
    approval,
    proposal: PROPOSAL as {
      actions: object[];
      confidence?: number;
      questions?: object[];
    },
    launches: new Map<string, JsonObject>(),
    previews: 0,
  };
  server.use(
    http.post<never, JsonObject>(`${BASE}/approvals`, async ({ request }) => {
      const body = await request.json();
      if (new URL(request.url).searchParams.get('dryRun') === 'true') {
        found.previews += 1;
        const terms = { mode: 'Manual', approvers: ['group:default/platform'] };
        return HttpResponse.json({
          name: 'x',
          terms,
          problems: [],
          warnings: ['Nobody'],
        });
      }
      found.launches.set(request.headers.get('idempotency-key') ?? '', body);
      const { cluster, namespace } = body;
      const name = `approvals-${found.launches.size}`;
      const workload = { cluster, namespace, name, uid: 'uid-1' };
      return HttpResponse.json({ workload });
    }),
    http.get(`${BASE}/workloads/:cluster/:ns/:name/approval`, ({ request }) => {
      expect(new URL(request.url).searchParams.get('uid')).toBe('uid-1');
      const { proposal } = found;
      const all = { proposal, actions: proposal.actions, answers: {} };
      return HttpResponse.json({ message: '', ...all, ...found.approval });
    }),
  );
  return found;
}

async function run(
  options: {
    input?: object;
    action?: ReturnType<typeof anAction>;
    checkpoints?: Map<string, JsonValue>;
    context?: object;
  } = {},
) {
  const { action = anAction(), input, checkpoints } = options;
  const made = aContext<Context>({
    input: { ...INPUT, ...input },
    workspacePath: workspace.path,
    checkpoints,
  });
  const context = {
    ...made.context,
    user: PETRA,
    step: { id: 'approval' },
    ...options.context,
  };
  const error = await action.handler(context as Context).then(
    () => undefined,
    (reason: Error) => reason,
  );
  return { ...made, error };
}

beforeEach(() => workspace.clear());

it('goes on at once if the policy approves', async () => {
  const { launches } = aPortal({ ...APPROVED, by: ['policy'] });
  const { error, outputs } = await run({ input: { mode: 'PolicyThenManual' } });
  expect(error).toBeUndefined();
  expect(outputs).toEqual({
    decision: 'approve',
    by: ['policy'],
    names: ['policy'],
    comment: '',
    actions: { create: INPUT.actions[0], tell: INPUT.actions[1] },
    answers: {},
    url: '/agent-workloads/embedded/demo/approvals-1/gate?attempt=1',
  });
  expect([...launches.values()]).toEqual([
    {
      ...INPUT,
      confidence: 1,
      mode: 'PolicyThenManual',
      cluster: 'embedded',
      namespace: 'demo',
      origin: {
        task: 'task-1',
        template: expect.any(String),
        parameters: { size: 'large' },
        requiredActions: ['create'],
      },
    },
  ]);
});

it('ends while the task waits for approval, and gives what they approved after Retry', async () => {
  const found = aPortal();
  const first = await run();
  expect(first.error?.message).toBe(
    `This task waits. The request still needs 1 approval of Platform Team, left. ${LINK}. After the decision, ${RETRY}`,
  );
  const early = await run({ checkpoints: first.checkpoints });
  expect(early.error?.message).toBe(first.error?.message);
  found.approval = {
    ...APPROVED,
    comment: 'Smaller, please',
    answers: { region: 'eu' },
    actions: [{ id: 'create', parameters: { amount: 40 } }],
  };
  const { error, outputs } = await run({ checkpoints: first.checkpoints });
  expect(error).toBeUndefined();
  expect(outputs).toMatchObject({
    by: ['user:default/adam'],
    names: ['Adam Osei'],
    comment: 'Smaller, please',
    actions: { create: { id: 'create', parameters: { amount: 40 } } },
    answers: { region: 'eu' },
  });
  expect(outputs.actions).not.toHaveProperty('tell');
  expect(found.launches.size).toBe(1);
});

it('holds an approved task during an emergency stop, and continues it after Retry', async () => {
  const found = aPortal();
  const { checkpoints } = await run();
  found.approval = { ...APPROVED, isHeld: true, message: 'Emergency stop' };
  expect((await run({ checkpoints })).error?.message).toBe(
    `This task is held. Emergency stop. ${LINK}. Once that is resolved, ${RETRY}`,
  );
  found.approval = APPROVED;
  expect((await run({ checkpoints })).error).toBeUndefined();
});

it('holds a task that starts during an emergency stop, and asks after Retry', async () => {
  const found = aPortal();
  const error = { name: 'ConflictError', message: 'Emergency stop' };
  server.use(
    http.post(
      `${BASE}/approvals`,
      () =>
        HttpResponse.json(
          { error, response: { statusCode: 409 } },
          { status: 409 },
        ),
      { once: true },
    ),
  );
  const held = await run();
  expect(held.error).toMatchObject({
    name: 'UndecidedError',
    message: expect.stringContaining('Emergency stop'),
  });
  await run({ checkpoints: held.checkpoints });
  expect(found.launches.size).toBe(1);
});

it('waits a moment for a decision that has no effect yet', async () => {
  const found = aPortal();
  const { checkpoints } = await run();
  const gates = [{ state: 'Pending' }, APPROVED];
  Object.defineProperty(found, 'approval', {
    get: () => (gates.length > 1 ? gates.shift() : gates[0]),
  });
  const { error, outputs } = await run({ checkpoints });
  expect(error).toBeUndefined();
  expect(outputs).toMatchObject({ by: ['user:default/adam'] });
});

it.each([
  [
    {
      state: 'Rejected',
      message: 'Rejected by user:default/adam: [no](//x)\n- 2',
    },
    `Rejected by Adam Osei: \\[no]\\(//x)\\\n\\- 2. ${LINK}. To ask again, select Start Over`,
  ],
  [
    { state: 'SentBack', message: 'Sent back by user:default/adam' },
    'Sent back by Adam Osei',
  ],
  [{ state: 'Expired', message: 'Nobody decided' }, 'Nobody decided. '],
  [{ state: 'Failed', message: 'The request failed' }, 'The request failed'],
  [{ ...APPROVED, actions: [] }, 'leaves out all actions'],
])('fails and says why after %j', async (approval, message) => {
  aPortal(approval);
  const { error, outputs } = await run();
  expect(error?.name).toBe('NotAllowedError');
  expect(error?.message).toContain(message);
  expect(outputs).toEqual({});
});

it('asks once if the process is killed before it knows the answer', async () => {
  const found = aPortal();
  await run();
  // Nothing was stored, as after `kill -9` between the launch and the checkpoint.
  await run();
  expect(found.launches.size).toBe(1);
  await run({ context: { task: { id: 'task-2' } } });
  expect(found.launches.size).toBe(2);
});

it('refuses an approval of something else', async () => {
  aPortal(APPROVED);
  const { error } = await run({ input: { actions: [INPUT.actions[0]] } });
  expect(error?.message).toContain('is not what this step asks now');
});

describe('a partial approval', () => {
  const [, tell] = INPUT.actions;
  const fixed = {
    id: 'create',
    title: 'Create it',
    parameters: { amount: 240, days: 30 },
  };
  const editable = {
    ...fixed,
    schema: {
      properties: { amount: { type: 'number' }, days: { type: 'number' } },
    },
  };
  const ACTIONS = 'steps.approval.output.actions';
  const CREATE = `${ACTIONS}.create`;
  const AMOUNT = `${CREATE}.parameters.amount`;
  const DAYS = `${CREATE}.parameters.days`;
  const code = (text: string) => `\${{ ${text} }}`;
  const when = (text: string) => ({ if: code(text) });
  const reading = (...texts: string[]) => ({
    input: { values: texts.map(code) },
  });
  const GUARDED = when(CREATE);

  /** The steps get the IDs s0, s1 and so on. */
  async function decide(later: object[], proposed: object, approved?: object) {
    const found = aPortal();
    // A waiting task with a `failure()` step tries to cancel itself.
    server.use(
      http.post('*/cancel', () => new HttpResponse(null, { status: 403 })),
    );
    const actions = [proposed, { ...tell }];
    found.proposal = { confidence: 1, actions };
    const steps = [
      ...STEPS,
      ...later.map((step, index) => ({ id: `s${index}`, ...step })),
    ];
    const scaffolder = taskWith({ steps });
    const options = { action: anAction({ scaffolder }), input: { actions } };
    const { checkpoints } = await run(options);
    found.approval = {
      ...APPROVED,
      actions: approved ? [approved, tell] : [tell],
    };
    const { error, log } = await run({ ...options, checkpoints });
    const [request] = found.launches.values();
    const { requiredActions, stepWarnings = [] } =
      request?.origin as JsonObject;
    return {
      error: error?.message,
      requiredActions,
      gate: stepWarnings,
      log: log.filter(line => line.startsWith('The step')),
    };
  }

  it.each<[string, object[], string]>([
    ['no step mentions it', [], 'only run it as proposed'],
    [
      'a step only prints its title',
      [reading(`${CREATE}.title`)],
      'only run it as proposed',
    ],
    [
      'the guard is always true',
      [{ if: `${code(CREATE)}\n` }],
      'only run it as proposed',
    ],
    [
      'a step only tests for the approval',
      [when('steps.approval.output')],
      'only run it as proposed',
    ],
    [
      'one of two steps has no guard',
      [GUARDED, reading(AMOUNT)],
      's1 would still run',
    ],
    [
      'a condition holds without it',
      [when(`${AMOUNT} != 0`)],
      's0 would still run',
    ],
    [
      'another step loops over the actions',
      [{ each: code(ACTIONS) }, reading(AMOUNT)],
      's1 would still run',
    ],
    [
      'only one of two values has a fallback',
      [reading(AMOUNT, `${DAYS} or 1`)],
      's0 would still run',
    ],
    [
      'a step only tests another field',
      [reading(AMOUNT, `1 if ${CREATE}.destructive`)],
      's0 would still run',
    ],
    [
      'a loop reads it by its ID',
      [{ each: ['create'], ...reading(`${ACTIONS}[each.value].parameters`) }],
      's0 would still run',
    ],
  ])(
    'fails after a denial if %s, but not after a full approval',
    async (_, steps, problem) => {
      expect(await decide(steps, fixed)).toMatchObject({
        error: expect.stringContaining(problem),
        requiredActions: ['create'],
      });
      expect((await decide(steps, fixed, fixed)).error).toBeUndefined();
    },
  );

  it.each<[object, object]>([
    [reading(AMOUNT, DAYS), editable],
    [{ ...when(`${ACTIONS}.tell`), ...reading(AMOUNT) }, fixed],
    [{ ...when('steps.create.output.ok'), ...reading(AMOUNT) }, fixed],
  ])(
    'warns that %j stops the task, if another choice could still work',
    async (step, action) => {
      expect(await decide([step], action)).toMatchObject({
        error: expect.stringMatching(/s0 [wc]ould still run/),
        requiredActions: [],
        gate: expect.arrayContaining([expect.stringMatching(/stop.* step s0/)]),
      });
    },
  );

  it.each<[object[], string[]]>([
    [[{ ...GUARDED, ...reading(AMOUNT) }], []],
    [[GUARDED, when(`not ${CREATE}`)], []],
    [[GUARDED, { ...when('steps.s0.output.id'), ...reading(AMOUNT) }], []],
    [
      [GUARDED, { ...when('parameters.size == "small"'), ...reading(AMOUNT) }],
      [],
    ],
    [[{ each: code(`${CREATE}.parameters | default([])`) }], []],
    [[{ each: [code(AMOUNT), 1] }], []],
    [
      [{ ...GUARDED, each: code(`${CREATE}.parameters`) }],
      ['s0 fails the task'],
    ],
    [
      [{ ...when('parameters.size == "small"'), ...reading(AMOUNT) }],
      ['s0 is skipped anyway'],
    ],
    [
      [
        {
          each: ['create'],
          ...when(`${ACTIONS}[each.value]`),
          ...reading(AMOUNT),
        },
      ],
      [],
    ],
    [[reading(`${AMOUNT} | default(0)`)], ['s0 still runs, with a fallback']],
    [[GUARDED, reading(`${AMOUNT} or 0`)], ['s1 still runs, with a fallback']],
    [[reading(`${AMOUNT} if ${CREATE} else 0`)], ['s0 still runs']],
    [[reading(`${CREATE} is defined`, AMOUNT)], ['s0 still runs']],
    [[reading(CREATE)], ['s0 still runs']],
    [[GUARDED, when(`${CREATE} or parameters.size`)], ['s1 still runs']],
    [
      [GUARDED, { ...when('failure()'), ...reading(AMOUNT) }],
      ['s1 may still run'],
    ],
    [
      [{ each: code(ACTIONS), ...reading('each.value.parameters') }],
      ['s0 reads the approved actions'],
    ],
    [[reading('steps | dump')], ['s0 reads the approved actions']],
  ])(
    'continues after a denial with %j, and warns: %j',
    async (steps, texts) => {
      const warnings = texts.map(text => expect.stringContaining(text));
      expect(await decide(steps, fixed)).toEqual({
        requiredActions: [],
        gate: warnings,
        log: warnings,
      });
    },
  );

  it('names a step whose guard has a syntax error', async () => {
    const { gate, log } = await decide(
      [GUARDED, when(`${CREATE} && true`)],
      fixed,
    );
    expect(gate).toEqual([expect.stringMatching(/step s1 .*syntax error/)]);
    expect(log).toEqual(gate);
  });

  it('names each step whose condition is plain text', async () => {
    const conditions = [CREATE, `{{ ${CREATE} }}`, 'false'];
    const intended = ['true', '', false, `{% if ${CREATE} %}yes{% endif %}`];
    const { gate, log } = await decide(
      [GUARDED, ...[...conditions, ...intended].map(text => ({ if: text }))],
      fixed,
    );
    expect(gate).toEqual(
      ['s1', 's2', 's3'].map(id =>
        expect.stringContaining(`${id} always runs`),
      ),
    );
    expect(log).toEqual(gate);
  });

  it('sends no more warnings than the API accepts', async () => {
    const { gate, log } = await decide(Array(25).fill(reading(CREATE)), fixed);
    expect(gate).toHaveLength(20);
    expect(gate).toContain(
      "The task's log has 6 more warnings about its steps",
    );
    expect(log).toHaveLength(25);
  });

  const edited = {
    ...editable,
    parameters: { amount: 40, days: 30 },
    isEdited: true,
  };

  it.each([{}, GUARDED, reading(`1 if ${CREATE} else 0`)])(
    'fails after an edit that %j ignores',
    async step => {
      expect((await decide([step], editable, edited)).error).toContain(
        'would ignore the edit',
      );
    },
  );

  it.each<[object[], string[]]>([
    [[reading(AMOUNT, DAYS)], []],
    [[reading(CREATE)], []],
    [[reading(DAYS)], ["s0 doesn't read amount"]],
    [
      [reading(DAYS), reading(`${CREATE}.parameters`)],
      ["s0 doesn't read amount"],
    ],
  ])('continues after an edit with %j, and warns: %j', async (steps, texts) => {
    const guarded = steps.map(step => ({ ...step, ...GUARDED }));
    const warnings = texts.map(text => expect.stringContaining(text));
    expect(await decide(guarded, editable, edited)).toEqual({
      requiredActions: [],
      gate: warnings,
      log: warnings,
    });
  });

  it('needs no step for an action that the backend runs', async () => {
    expect(await decide([], { ...fixed, use: 'shop:refund' })).toEqual({
      requiredActions: [],
      gate: [],
      log: [],
    });
  });
});

it('names the steps that Retry repeats without task recovery', async () => {
  aPortal();
  const steps = [
    { id: 'first', action: 'agent-workload:approval' },
    { id: 'order', name: 'Order it' },
    ...STEPS,
  ];
  const scaffolder = taskWith({ steps });
  const { error, log } = await run({
    action: anAction({ scaffolder, repeatsSteps: true }),
  });
  const warning = /Retry runs “Order it” again.*taskRecovery\.enabled/;
  expect(error?.name).toBe('UndecidedError');
  expect(error?.message).toMatch(warning);
  expect(log.join()).toMatch(warning);
  for (const options of [{ scaffolder }, { repeatsSteps: true }]) {
    const quiet = await run({ action: anAction(options) });
    expect(quiet.error?.message).toMatch(/\[select Retry]\(\S+\)$/);
  }
});

it('pauses a task that Backstage recovered without its credentials, and continues it after Retry', async () => {
  aPortal(APPROVED);
  const context = {
    getInitiatorCredentials: async () => mockCredentials.none(),
  };
  const checkpoints = new Map<string, JsonValue>();
  // The first crash comes before the request, and the second after the approval.
  for (const _crash of [1, 2]) {
    const { error, outputs } = await run({ context, checkpoints });
    expect(error?.name).toBe('UndecidedError');
    expect(error?.message).toContain(`after a crash. To continue, ${RETRY}`);
    expect(outputs).toEqual({});
    const action = anAction({
      readEarlierRuns: async () => [new Map([['approval', 'failed']])],
    });
    expect((await run({ action, checkpoints })).error).toBeUndefined();
  }
});

describe('a used approval', () => {
  it('still counts after a crash between two steps', async () => {
    aPortal(APPROVED);
    const { checkpoints } = await run();
    const action = anAction({
      readEarlierRuns: async () => [new Map([['approval', 'completed']])],
    });
    expect((await run({ action, checkpoints })).error).toBeUndefined();
  });

  it('is refused if nothing shows that the earlier run failed', async () => {
    aPortal(APPROVED);
    const action = anAction({
      readEarlierRuns: () => Promise.reject(new Error('no such table')),
    });
    const { error, checkpoints } = await run({ action });
    expect(error).toBeUndefined();
    expect((await run({ action, checkpoints })).error?.message).toContain(
      'may have completed',
    );
  });
});

describe('says at once that the task could not go on', () => {
  it.each<[string, Parameters<typeof run>[0], string]>([
    [
      'with secrets of the form',
      { context: { secrets: { backstageToken: 'x', apiKey: 'y' } } },
      'has secrets (apiKey)',
    ],
    [
      'for somebody who did not start it',
      { context: { user: { ref: 'user:default/rita' } } },
      'Only the person who started this task',
    ],
    [
      'for a service',
      {
        context: {
          getInitiatorCredentials: async () => mockCredentials.service(),
        },
      },
      'Only the person who started this task',
    ],
  ])('%s', async (_, options, message) => {
    const { launches } = aPortal();
    expect((await run(options)).error?.message).toContain(message);
    expect(launches.size).toBe(0);
  });

  it('without the files of earlier steps, unless the scaffolder keeps them', async () => {
    aPortal(APPROVED);
    workspace.setContent({ 'README.md': 'x' });
    expect((await run()).error?.message).toContain('wrote files');
    const action = anAction({ keepsFiles: true });
    expect((await run({ action })).error).toBeUndefined();
  });
});

describe('refuses what nobody could approve, with the words of the gate', () => {
  const [create] = INPUT.actions;
  const days = { id: 'days', text: 'How long?', type: 'number' };
  it.each<[string, object, string]>([
    [
      'the same id twice',
      { actions: [create, create] },
      'actions[1].id: another action has the id "create" too',
    ],
    [
      'a long title',
      { actions: [{ ...create, title: 'x'.repeat(257) }] },
      'actions[0].title: Too big',
    ],
    [
      '1,001 actions',
      {
        actions: Array.from({ length: 1001 }, (_, id) => ({
          ...create,
          id: `${id}`,
        })),
      },
      'actions: there are more than 1,000 actions',
    ],
    [
      'an unknown field',
      { actions: [{ ...create, danger: true }] },
      'actions[0]: Unrecognized key: "danger"',
    ],
    [
      'a choice that is no number',
      { questions: [{ ...days, enum: ['7', 'many'] }] },
      'questions[0].enum[1]: it is no number',
    ],
    [
      'an id that no step can read',
      { questions: [{ ...days, id: 'constructor' }] },
      'Choose another id than constructor',
    ],
  ])('%s', async (_, input, message) => {
    const found = aPortal();
    for (const isDryRun of [true, false]) {
      const { error } = await run({ input, context: { isDryRun } });
      expect([error?.name, error?.message]).toEqual([
        'InputError',
        expect.stringContaining(message),
      ]);
    }
    expect([found.previews, found.launches.size]).toEqual([0, 0]);
  });
});

it('asks for one of several numbers', async () => {
  const found = aPortal(APPROVED);
  // Templates write numbers as texts.
  const days = {
    id: 'days',
    text: 'How long?',
    type: 'number',
    enum: [7, '30'],
  };
  const questions = [{ ...days, default: '30' }];
  found.proposal = {
    ...PROPOSAL,
    questions: [{ ...days, enum: ['7', '30'], default: 30 }],
  };
  expect((await run({ input: { questions } })).error).toBeUndefined();
  const { outputs } = await run({
    input: { questions: [{ ...days, default: 8 }] },
    context: { isDryRun: true },
  });
  expect(outputs).toMatchObject({ answers: { days: 7 } });
});

it('says in a dry run what the author should know', async () => {
  aPortal();
  const schema = {
    properties: { amount: { type: 'number', format: 'float' } },
  };
  const { log } = await run({
    input: {
      actions: [{ id: 'T-1', title: 'Pay', parameters: { amount: 1 }, schema }],
      questions: [
        { id: 'sure', text: 'Sure?', type: 'boolean', default: 'yes' },
      ],
    },
    context: { isDryRun: true },
  });
  expect(log).toEqual(
    expect.arrayContaining([
      expect.stringContaining("people can't edit amount"),
      expect.stringContaining('questions[0].default is no possible answer'),
      'The next steps find actions["T-1"] only with these brackets',
    ]),
  );
});

it('shows in a dry run who would decide, and asks nobody', async () => {
  const found = aPortal();
  const questions = [{ id: 'region', text: 'Where?', type: 'string' }];
  const { error, log, outputs } = await run({
    input: { questions },
    context: { isDryRun: true },
  });
  expect(error).toBeUndefined();
  expect([found.previews, found.launches.size]).toEqual([1, 0]);
  expect(log.join()).toContain('approvers: Platform Team');
  expect(log).toContain('Nobody');
  expect(outputs).toMatchObject({ answers: { region: '' } });
});

it.each(examples)('has an example that works: $description', async example => {
  const found = aPortal(APPROVED);
  const [step] = parse(example.example).steps;
  const { actions, questions } = step.input;
  found.proposal = { confidence: 1, actions, ...(questions && { questions }) };
  expect((await run({ input: step.input })).error).toBeUndefined();
});
