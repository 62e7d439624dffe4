import * as fc from 'fast-check';
import { HEARTBEAT_TTL_MS } from '../../storage/ActionStore';
import type { Task } from '../../../testUtils/advanceWorkflow';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { startPipeline } from '../../wiring/__testUtils__/startPipeline';

// Plays random decisions and faults over parallel gates, and compares the backend with a model of what people said.

const RUNS = Number(process.env.ACTION_SEQUENCES ?? 25);
/** `npm test` plays only the first ones. */
const SAMPLE = 5;
const SEED = Number(process.env.ACTION_SEED ?? -1202759503);
const GATES = ['legal', 'finance', 'security'];
const schema = { type: 'object', properties: { amount: { type: 'number' } } };
const ACTIONS = [
  { id: 'a', title: 'A', use: 'shop:refund', parameters: { amount: 100 } },
  { id: 'b', title: 'B', use: 'shop:refund', parameters: { amount: 200 } },
  { id: 'c', title: 'C', parameters: { amount: 300 }, schema },
].map(action => ({ ...action, independent: action.id === 'b' }));
const amountOf = (id: string) => (1 + 'abc'.indexOf(id)) * 100;
const idOf = (amount: number) => 'abc'.charAt(Math.floor(amount / 100) - 1);

const gate = fc.constantFrom(...GATES);
const id = fc.constantFrom('a', 'b', 'c');
const oneOf = <T extends string>(...types: T[]) => fc.constantFrom(...types);
const command = fc.oneof(
  { weight: 8, arbitrary: fc.record({ type: oneOf('approve'), gate }) },
  {
    weight: 3,
    arbitrary: fc.record({ type: oneOf('edit', 'exclude'), gate, id }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ type: oneOf('sendBack', 'reject'), gate }),
  },
  { weight: 1, arbitrary: fc.record({ type: oneOf('stop', 'delete') }) },
  { weight: 2, arbitrary: fc.record({ type: oneOf('crash', 'continue') }) },
  {
    weight: 2,
    arbitrary: fc.record({ type: oneOf('askAgain'), allows: fc.boolean() }),
  },
  { weight: 2, arbitrary: fc.record({ type: oneOf('endCheck') }) },
);
const scenario = fc.record({
  /** The last gate opens after a slow step, or is skipped. */
  gates: fc.integer({ min: 1, max: 3 }),
  last: oneOf('parallel', 'late', 'skipped'),
  steps: fc.array(fc.tuple(command, fc.integer({ min: 0, max: 5 })), {
    minLength: 4,
    maxLength: 14,
  }),
});
type Scenario = typeof scenario extends fc.Arbitrary<infer T> ? T : never;

function tasksOf({ gates, last }: Scenario): Task[] {
  const isPlain = last === 'parallel' || gates === 1;
  return [
    { name: 'propose', proposes: true },
    ...(isPlain ? [] : [{ name: 'check', after: ['propose'], isSlow: true }]),
    ...GATES.slice(0, gates).map((name, index) =>
      isPlain || index < gates - 1
        ? { name, gate: true, after: ['propose'] }
        : { name, gate: true, after: ['check'], isSkipped: last === 'skipped' },
    ),
  ];
}

async function play(given: Scenario, seen: Set<string>, isStrict = false) {
  const portal = await startPipeline(openTestDatabase());
  const tasks = tasksOf(given);
  const deciding = tasks.filter(task => task.gate && !task.isSkipped);
  const launch = () => ({
    ...portal.launch(tasks, ACTIONS),
    isStopped: false,
    /** The amount of each action that a person approved, by attempt and gate. */
    approved: new Map<string, Record<string, number>>(),
    /** The amount with which each action ran, by attempt and id. */
    ran: new Map<string, number>(),
  });
  let run = launch();
  /** The Workflows in which a person objected to an action, until somebody approves it in another one. */
  const objections = new Map<string, string>();
  const judged = new Set<string>();
  const faults: string[] = [];

  const approvedAt = (name: string) =>
    run.gate(name)?.resolution?.by.includes('policy')
      ? Object.fromEntries(ACTIONS.map(one => [one.id, amountOf(one.id)]))
      : run.approved.get(`${run.status()?.attempt} ${name}`);

  // The runner would swallow a failed assertion.
  portal.invoke.mockImplementation(async (_use, { amount }) => {
    const key = `${run.status()?.attempt} ${idOf(amount)}`;
    if (run.ran.has(key)) faults.push(`${key} ran twice`);
    if (run.isStopped) faults.push(`${key} started after a stop`);
    const isEarly =
      amount === amountOf('b') &&
      deciding.length === 1 &&
      portal.policy.verdict === 'allow' &&
      !objections.has('b');
    for (const { name } of isEarly ? [] : deciding)
      if (approvedAt(name)?.[idOf(amount)] !== amount)
        faults.push(`${key} ran with ${amount} without the gate ${name}`);
    run.ran.set(key, amount);
    seen.add(deciding.length > 1 ? 'ran after several gates' : 'ran');
    return { kind: 'done', output: {} };
  });

  function checkOutcomes() {
    for (const { workflowUid, name, resolution } of run.status()?.gates ?? []) {
      const key = `${workflowUid} ${name}`;
      if (resolution?.state !== 'Approved' || judged.has(key)) continue;
      judged.add(key);
      if (resolution.by.includes('policy')) {
        seen.add('approved by the policy');
        expect([...objections.keys()]).toEqual([]);
      }
      for (const [action, amount] of Object.entries(approvedAt(name) ?? {}))
        if (
          amount === amountOf(action) &&
          objections.get(action) !== workflowUid
        )
          objections.delete(action);
    }
  }

  async function checkAnswer() {
    const answer = await run.answer();
    if (!answer.state) return;
    const forCaller = answer.actions.filter(({ use }) => use === undefined);
    if (run.isStopped) {
      seen.add('stopped');
      expect([answer.mayProceed, forCaller]).toEqual([false, []]);
    }
    for (const { id: action, result, isEdited, parameters } of answer.actions) {
      expect(isEdited).toBe(parameters?.amount !== amountOf(action));
      if (result?.state === 'done' || result?.state === 'notDone')
        expect(run.ran.has(`1 ${action}`)).toBe(result.state === 'done');
    }
    if (!answer.mayProceed) return;
    seen.add('may proceed');
    expect([run.ran.get('1 a'), run.ran.get('1 b')]).toEqual([100, 200]);
    for (const { name } of deciding)
      expect(approvedAt(name)).toEqual({ a: 100, b: 200, c: 300 });
  }

  async function decide(type: string, name: string, changed = '') {
    const amounts = Object.fromEntries(
      ACTIONS.filter(one => type !== 'exclude' || one.id !== changed).map(
        one => [
          one.id,
          amountOf(one.id) + Number(type === 'edit' && one.id === changed),
        ],
      ),
    );
    const isVeto = type === 'sendBack' || type === 'reject';
    const selections: Record<string, object> = {
      edit: { edited: { [changed]: { amount: amounts[changed] } } },
      exclude: { excluded: [changed] },
    };
    const { attempt, workflowUid = '' } = run.gate(name) ?? {};
    const body = isVeto
      ? { decision: type as 'reject', comment: 'No' }
      : { selection: selections[type] };
    if ((await run.decide(name, body)) !== 201) return;
    if (!isVeto) run.approved.set(`${attempt} ${name}`, amounts);
    for (const { id: action } of ACTIONS)
      if (isVeto || action === changed) objections.set(action, workflowUid);
  }

  function hasSucceededInArgo() {
    const ref = { namespace: 'demo', name: `${run.name}-1` };
    const nodes = Object.values(
      portal.api.store.workflows.get(ref)?.status?.nodes ?? {},
    );
    return (
      nodes.length === tasks.length &&
      nodes.every(({ phase }) => phase === 'Succeeded' || phase === 'Skipped')
    );
  }

  async function turns(count: number) {
    for (let turn = 0; turn < count; turn += 1) {
      await portal.reconcileAll();
      checkOutcomes();
      if (turn > 0) await portal.runActions().catch(() => seen.add('crashed'));
    }
  }

  try {
    await turns(5);
    for (const [step, pause] of given.steps) {
      if ('gate' in step)
        await decide(step.type, step.gate, 'id' in step ? step.id : '');
      else if (step.type === 'stop' || step.type === 'delete') {
        const isOver = run.status()?.finishedAt !== undefined;
        const isCleanUp = step.type === 'delete' && hasSucceededInArgo();
        if ((await run[step.type]()) < 300 && !isOver) run.isStopped = true;
        // A known gap, which the last test holds.
        if (isCleanUp && !isStrict) run.isStopped = false;
      } else if (step.type === 'endCheck') run.ends.check = 'Succeeded';
      else if (step.type === 'crash')
        // The backend dies after an action has run, and before it has recorded that.
        jest
          .spyOn(portal.ports.execution.actionStore, 'recordResult')
          .mockRejectedValueOnce(new Error('crashed'));
      else if (step.type === 'askAgain') {
        await run.stop();
        await turns(5);
        portal.policy.verdict = step.allows ? 'allow' : 'review';
        if (step.allows && objections.size > 0) seen.add('objected');
        run = launch();
        await turns(4);
      } else {
        await portal.api.clock.advance(2 * HEARTBEAT_TTL_MS);
        await turns(2);
        for (const { name } of deciding) await run.continue(name);
      }
      await turns(pause);
      await checkAnswer();
    }
    await turns(6);
    await checkAnswer();
    expect(faults).toEqual([]);
  } finally {
    await portal.api.stop();
  }
}

const approve = (name: string): Scenario['steps'][number] => [
  { type: 'approve', gate: name },
  5,
];
const askAgain: Scenario['steps'][number] = [
  { type: 'askAgain', allows: true },
  5,
];

it('runs only what all gates approved, once, and never tells a caller more', async () => {
  const seen = new Set<string>();
  const two = { gates: 2, last: 'parallel' } as const;
  const both = [approve('legal'), approve('finance')];
  // These reach every rule, whatever the seed is.
  const examples: Array<[Scenario]> = [
    [{ ...two, steps: [...both, askAgain] }],
    [
      {
        ...two,
        steps: [[{ type: 'crash' }, 0], ...both, [{ type: 'stop' }, 5]],
      },
    ],
    [{ ...two, steps: [[{ type: 'reject', gate: 'legal' }, 5], askAgain] }],
  ];
  await fc.assert(
    fc.property(scenario, given => play(given, seen)),
    { numRuns: SAMPLE, seed: SEED, examples },
  );
  expect([...seen]).toEqual(
    expect.arrayContaining([
      'ran after several gates',
      'approved by the policy',
      'objected',
      'crashed',
      'stopped',
      'may proceed',
    ]),
  );
}, 1_800_000);

it('does the same in more random scenarios @exhaustive', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(scenario, given => play(given, seen)),
    // It starts after the two random ones of the sample.
    { numRuns: RUNS - SAMPLE, seed: SEED, path: '2' },
  );
  expect([...seen]).not.toEqual([]);
}, 1_800_000);

// Only requests record their deletion. Once other workloads do too, expect this to resolve, and remove `isStrict`.
it('known gap: a workload that is deleted just after its last step still answers Approved', async () => {
  const steps: Scenario['steps'] = [
    [{ type: 'approve', gate: 'legal' }, 1],
    [{ type: 'approve', gate: 'legal' }, 2],
    [{ type: 'approve', gate: 'legal' }, 1],
    [{ type: 'delete' }, 0],
  ];
  await expect(
    play({ gates: 1, last: 'parallel', steps }, new Set(), true),
  ).rejects.toMatchObject({ matcherResult: { expected: [false, []] } });
});
