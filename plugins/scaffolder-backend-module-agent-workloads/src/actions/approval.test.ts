import {
  createMockDirectory,
  mockCredentials,
  mockServices,
  registerMswTestHooks,
} from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import type { JsonObject, JsonValue } from '@backstage/types';
import { rest } from 'msw';
import { setupServer } from 'msw/node';
import { parse } from 'yaml';
import { aContext, BASE, portal, QUICK } from '../__testUtils__';
import { createApprovalAction } from './approval';
import { examples } from './approval.examples';

const server = setupServer();
registerMswTestHooks(server);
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
const RETRYABLE = { EXPERIMENTAL_strategy: 'startOver' };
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
    scaffolder: taskWith({ EXPERIMENTAL_recovery: RETRYABLE }),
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
  message: '1 approval of group:default/platform, user:default/left',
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
    rest.post(`${BASE}/approvals`, async (req, res, ctx) => {
      const body = await req.json();
      if (req.url.searchParams.get('dryRun') === 'true') {
        found.previews += 1;
        const terms = { mode: 'Manual', approvers: ['group:default/platform'] };
        return res(
          ctx.json({ name: 'x', terms, problems: [], warnings: ['Nobody'] }),
        );
      }
      found.launches.set(req.headers.get('idempotency-key') ?? '', body);
      const { cluster, namespace } = body;
      const name = `approvals-${found.launches.size}`;
      const workload = { cluster, namespace, name, uid: 'uid-1' };
      return res(ctx.json({ workload }));
    }),
    rest.get(
      `${BASE}/workloads/:cluster/:ns/:name/approval`,
      (req, res, ctx) => {
        expect(req.url.searchParams.get('uid')).toBe('uid-1');
        const { proposal } = found;
        const all = { proposal, actions: proposal.actions, answers: {} };
        return res(ctx.json({ message: '', ...all, ...found.approval }));
      },
    ),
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
      timeout: 259_200,
      cluster: 'embedded',
      namespace: 'demo',
      origin: {
        task: 'task-1',
        template: expect.any(String),
        parameters: { size: 'large' },
        requiredActions: ['create'],
        readsWholeOutput: false,
      },
    },
  ]);
});

it('ends while the task waits for approval, and gives what they approved after Retry', async () => {
  const found = aPortal();
  const first = await run();
  expect(first.error?.message).toBe(
    `This task waits for 1 approval of Platform Team, left. ${LINK}. After the decision, select Retry here`,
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
    `This task is held. Emergency stop. ${LINK}. Once that is resolved, select Retry here`,
  );
  found.approval = APPROVED;
  expect((await run({ checkpoints })).error).toBeUndefined();
});

it('holds a task that starts during an emergency stop, and asks after Retry', async () => {
  const found = aPortal();
  const error = { name: 'ConflictError', message: 'Emergency stop' };
  server.use(
    rest.post(`${BASE}/approvals`, (_req, res, ctx) =>
      res.once(
        ctx.status(409),
        ctx.json({ error, response: { statusCode: 409 } }),
      ),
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
  const [create, tell] = INPUT.actions;

  it.each([
    ['denied or excluded', [tell]],
    ['edited', [{ ...create, isEdited: true }, tell]],
  ])('fails if no step refers to the %s action', async (change, actions) => {
    aPortal({ ...APPROVED, actions });
    const { error, outputs } = await run();
    expect(error?.message).toContain(`“Create it” was ${change}`);
    expect(error?.message).toContain('`steps.approval.output.actions.create`');
    expect(outputs).toEqual({});
  });

  const CREATE = 'steps.approval.output.actions.create';
  const AMOUNT = `${CREATE}.parameters.amount`;
  const GUARD = `\${{ ${CREATE} }}`;
  const EDITED = [{ ...create, isEdited: true }, tell];
  const reading = (text: string) => ({ input: { value: `\${{ ${text} }}` } });

  it.each<[object, unknown[], string | undefined, string[]]>([
    [reading(AMOUNT), [tell], `add \`if: ${GUARD}\``, ['create']],
    [{ ...reading(AMOUNT), if: GUARD }, [tell], undefined, []],
    [reading(`${AMOUNT} | default(0)`), [tell], undefined, []],
    [reading(`${AMOUNT} or 0`), [tell], undefined, []],
    [reading(`${AMOUNT} if ${CREATE} else 0`), [tell], undefined, []],
    [reading(CREATE), [tell], undefined, []],
    [{ if: GUARD }, EDITED, 'would ignore the edit', []],
    [reading(`1 if ${CREATE} else 0`), EDITED, 'would ignore the edit', []],
    [{ ...reading(AMOUNT), if: GUARD }, EDITED, undefined, []],
    [reading(CREATE), EDITED, undefined, []],
  ])(
    'passes only if the step %j follows %j',
    async (step, actions, problem, requiredActions) => {
      const { launches } = aPortal({ ...APPROVED, actions });
      const steps = [...STEPS, { id: 'last', ...step }];
      const scaffolder = taskWith({ EXPERIMENTAL_recovery: RETRYABLE, steps });
      const { error } = await run({ action: anAction({ scaffolder }) });
      expect(error?.message ?? 'No error').toContain(problem ?? 'No error');
      expect([...launches.values()]).toMatchObject([
        { origin: { requiredActions } },
      ]);
    },
  );

  it('passes with a warning if a step reads the whole output', async () => {
    const { launches } = aPortal({ ...APPROVED, actions: [tell] });
    const steps = [
      ...STEPS,
      { id: 'all', each: '${{ steps.approval.output.actions }}' },
    ];
    const scaffolder = taskWith({ EXPERIMENTAL_recovery: RETRYABLE, steps });
    const { error, log } = await run({ action: anAction({ scaffolder }) });
    expect(error).toBeUndefined();
    expect(log.join()).toContain('The step all reads the whole output');
    expect([...launches.values()]).toMatchObject([
      { origin: { requiredActions: [], readsWholeOutput: true } },
    ]);
  });
});

it('names the steps that Retry repeats without task recovery', async () => {
  aPortal();
  const steps = [
    { id: 'first', action: 'agent-workload:approval' },
    { id: 'order', name: 'Order it' },
    ...STEPS,
  ];
  const scaffolder = taskWith({ EXPERIMENTAL_recovery: RETRYABLE, steps });
  const { error, log } = await run({
    action: anAction({ scaffolder, repeatsSteps: true }),
  });
  const warning = /Retry runs “Order it” again.*taskRecovery\.enabled/;
  expect(error?.name).toBe('UndecidedError');
  expect(error?.message).toMatch(warning);
  expect(log.join()).toMatch(warning);
  for (const options of [{ scaffolder }, { repeatsSteps: true }]) {
    const quiet = await run({ action: anAction(options) });
    expect(quiet.error?.message).toMatch(/select Retry here$/);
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
      'without Retry',
      { action: anAction({ scaffolder: taskWith({}) }) },
      'EXPERIMENTAL_strategy: startOver',
    ],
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
          getInitiatorCredentials: async () => mockCredentials.none(),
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
