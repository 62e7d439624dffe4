import type { RuleChoices } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toPolicyActions } from '../../core/domain/workload/gates/buildPolicyInput';
import type { GateEvaluation } from '../../core/policy/GateEvaluationStore';
import { RegoEngine } from '../../core/policy/RegoEngine';
import { aHistory, aPastGate } from './__testUtils__/pastGates';
import { playHistory } from './__testUtils__/playHistory';
import { simulateHistory } from './__testUtils__/simulateHistory';
import { countPauses } from './__testUtils__/simulatePause';
import { EMPTY_POLICY, upsertTeamRule } from './domain/editRules';
import { previewRule, suggestRule, type RuleProposal } from './proposeRule';
import { loadDecisions } from './ruleHistory';
import { runTests } from './runTests';

const rego = new RegoEngine({ timeoutMs: 60_000 });
afterAll(() => rego.stop());
const { signal } = new AbortController();

const anAction = (parameters?: object, more = {}) => ({
  id: 'a',
  title: 'Do it',
  kind: 'tool',
  destructive: false,
  parameters: parameters as Record<string, unknown>,
  ...more,
});
const times = <T>(length: number, make: (index: number) => T) =>
  Array.from({ length }, (_, index) => make(index));
const refund = (amount: number, more = {}) =>
  anAction({ amount, currency: 'EUR', order: `SO-${amount}`, ...more });
const shell = (command: string, more = {}) => anAction({ command, ...more });
const rejected = <T>(action: T) => ({ ...action, isRejected: true });

type Past = Array<ReturnType<typeof anAction> & { isRejected?: boolean }>;

/** Newest first, two gates on each day, and all decided by one person. */
async function open(past: Past, change = (gate: GateEvaluation) => gate) {
  const gates = past.map(({ isRejected, ...action }, index) =>
    aPastGate({
      name: `gate-${index}`,
      by: 'user:default/ada',
      isRejected,
      at: new Date(
        Date.UTC(2026, 10, 30 - Math.floor(index / 2)),
      ).toISOString(),
      actions: [action],
    }),
  );
  const history = await aHistory(rego, gates.map(change));
  const decisions = await loadDecisions(history);
  const [kind] = decisions.kinds.values();
  return {
    history,
    decisions,
    suggest: () =>
      suggestRule(history, decisions, kind!) as Promise<
        RuleProposal & { reason?: string }
      >,
    preview: (choices?: RuleChoices) =>
      previewRule(history, { ...kind!, example: kind!.decided[0] }, choices),
  };
}

async function passes({ rule }: RuleProposal, ...actions: Past) {
  const { text } = upsertTeamRule(EMPTY_POLICY, rule);
  const input = actions.map((action, index) => ({ ...action, id: `${index}` }));
  const [found] = await rego.evaluateTeamRules(
    { name: 'a.rego', text },
    { actions: toPolicyActions(input) } as never,
    signal,
  );
  return input.map(({ id }) => found?.actions.includes(id));
}

const REFUNDS = times(20, index => refund(10 + index * 3));

describe('a suggestion', () => {
  it('appears despite a rare rejection, and lists it', async () => {
    const { rule, offer } = await (
      await open([...REFUNDS, rejected(refund(9))])
    ).suggest();
    expect(offer).toMatchObject({
      approved: 17,
      rejected: 1,
      people: 1,
      fromList: 17,
      limit: { value: '60', currency: 'EUR' },
      sums: [{ value: '587', currency: 'EUR' }],
      free: ['any order'],
      rejections: [{ amount: { value: '9' }, gate: { workload: 'gate-20' } }],
    });
    expect(rule.acceptedRate).toBe(1 / 18);
  });

  it('stays below the amounts that people reject, and ignores one large approval', async () => {
    const large = [90, 95, 100].map(amount => rejected(refund(amount)));
    const { offer } = await (
      await open([refund(400), ...large, ...REFUNDS])
    ).suggest();
    expect(offer.limit?.value).toBe('60');
  });

  it('approves only values that people approved together', async () => {
    const service = (
      operation: string,
      environment: string,
      replicas: number,
    ) => anAction({ operation, environment, replicas });
    const past = times(12, index =>
      index % 2
        ? service('restart', 'production', 2 + index)
        : service('stop', 'staging', 0),
    );
    expect(
      await passes(
        await (await open(past)).suggest(),
        service('restart', 'production', 4),
        service('stop', 'production', 0),
        service('restart', 'production', 0),
      ),
    ).toEqual([true, false, false]);
  });

  it.each([undefined, 'clear'])(
    'needs the same title, apart from numbers, if actions of the kind %s have no parameters',
    async kind => {
      const clear = (what: string) =>
        anAction(undefined, { kind, title: `Clear the ${what}` });
      const found = await (
        await open(times(11, n => clear(`cache of preview ${n}`)))
      ).suggest();
      expect(found.offer.free).toEqual(['any number in the title']);
      expect(
        await passes(
          found,
          clear('cache of preview 500'),
          clear('order queue'),
        ),
      ).toEqual([true, false]);
    },
  );

  it('goes by the kind however a model words the titles', async () => {
    const past = REFUNDS.map((action, index) => ({
      ...action,
      title: 'abcdefghijklmnopqrst'[index]!,
    }));
    expect(
      await passes(
        await (await open(past)).suggest(),
        refund(11),
        { ...refund(11), kind: 'charge' },
        { ...refund(11), use: 'shop:charge' } as never,
      ),
    ).toEqual([true, false, false]);
    const unnamed = past.map(action => ({
      ...action,
      kind: undefined as never,
    }));
    expect((await (await open(unnamed)).suggest()).reason).toContain(
      'So far there is 1',
    );
  });

  it('leaves a number free only if it counts up beside an amount', async () => {
    const past = REFUNDS.map((_, index) =>
      refund(10 + index, { order: 900 - index, points: index % 7 }),
    );
    expect((await (await open(past)).suggest()).offer.free).toEqual([
      'any order',
    ]);
  });

  it('covers the routine commands among hundreds, but no risky or rare one', async () => {
    const past = [
      ...times(12, () => shell('npm test')),
      ...times(4, () => shell('git reset HEAD~1')),
      ...times(8, n => ({ ...shell('git push'), isRejected: n % 2 === 0 })),
      ...times(150, n => shell(`cat ${n}.txt`)),
    ];
    expect(
      await passes(
        await (await open(past)).suggest(),
        ...[
          'npm test',
          'git reset HEAD~1',
          'git reset HEAD~12',
          'git push',
          'cat 1.txt',
          'npm test; reboot',
        ].map(command => shell(command)),
        shell('npm test', { user: 'root' }),
      ),
    ).toEqual([true, true, false, false, false, false, false]);
  });

  it('has no line that the engine refuses, with many values and many fields', async () => {
    const fields = Object.fromEntries(
      times(40, n => [`field${n}`, 'x'.repeat(40)]),
    );
    const past = [
      ...times(3, () => shell('y'.repeat(1_000), fields)),
      ...times(90, n => shell(`${n % 30}`.padEnd(40, 'z'), fields)),
    ];
    const { rule, offer } = await (await open(past)).suggest();
    expect(offer.approved).toBe(90);
    const { text, tests } = upsertTeamRule(EMPTY_POLICY, rule);
    expect(
      await runTests(
        rego,
        { name: 'a.rego', text },
        { name: 'b.rego', text: tests },
        signal,
      ),
    ).toMatchObject([{ passed: true }, { passed: true }]);
  });

  it.each([
    ['So far there are 9', REFUNDS.slice(0, 9)],
    ['up to 15.00 EUR with recurring values', times(11, n => refund(10 + n))],
    ['differ each time', times(20, n => shell(`cat ${n}.txt`))],
    [
      'rejected 2 of the 14',
      times(14, n => ({ ...shell('ls'), isRejected: n > 11 })),
    ],
    ['amounts in USD', times(20, () => refund(5, { currency: 'USD' }))],
    [
      'It is destructive-action',
      REFUNDS.map(one => ({ ...one, destructive: true })),
    ],
  ])('is missing with the reason “%s”', async (reason, past) => {
    expect((await (await open(past)).suggest()).reason).toContain(reason);
  });

  it.each([
    ['the policy approved', { byPolicy: true }],
    [
      'the policy allowed at a gate that people approved',
      { actionVerdicts: 'a' },
    ],
    ['the policy denied', { actionVerdicts: 'd' }],
    ['expired', { outcome: 'TimedOut' as const }],
  ])('counts no action that %s', async (_, change) => {
    const { decisions } = await open(REFUNDS, gate => ({ ...gate, ...change }));
    expect(decisions.kinds.size).toBe(0);
  });
});

describe('a rejection with other parameters', () => {
  const why = (n: number) => ({ description: `Attempt ${n}` });
  const sql = (text: string, more = {}) => anAction({ sql: text, ...more });
  const restart = (service: string, more = {}) =>
    anAction({ service, ...more });
  const pay = (to: string, more = {}) =>
    anAction({ amount: 5, currency: 'EUR', to, ...more });

  it.each<[string, typeof shell, object, (n: number) => object]>([
    ['an added explanation', shell, {}, why],
    ['another explanation', shell, { description: 'Routine' }, why],
    ['a missing parameter', shell, { cwd: 'app' }, () => ({})],
    ['another number', shell, { timeout: 5 }, () => ({ timeout: 60 })],
    ['a command under another name', sql, { db: 'a' }, () => ({ db: 'b' })],
    ['no command', restart, {}, n => ({ ticket: n })],
    ['an amount', pay, {}, why],
  ])('counts against the command, with %s', async (_, make, usual, other) => {
    const [safe, risky] = (
      make === restart ? ['web', 'db'] : ['show all', 'drop all']
    ).map(text => (more: object) => make(text, more));
    const { suggest, preview } = await open([
      ...times(2, () => risky!(usual)),
      ...times(12, n => rejected(risky!(other(n)))),
      ...times(20, () => safe!(usual)),
    ]);
    expect(await passes(await suggest(), safe!(usual), risky!(usual))).toEqual([
      true,
      false,
    ]);
    const { offer } = await preview();
    const row = offer.combinations.find(({ approved }) => approved === 2);
    expect(row).toMatchObject({ rejected: 12, isSelected: true });
    // Beside an amount, the form starts with the routine values too.
    expect(offer.expectedRate).toBeCloseTo(((12 / 14) * 2) / offer.approved);
  });

  it.each<[string, Past[number], Past]>([
    [
      'other arguments',
      shell('git', { args: ['status'] }),
      times(20, () => rejected(shell('git', { args: ['push'] }))),
    ],
    [
      'a number that is the point of the action',
      restart('web', { replicas: 3 }),
      times(20, () => rejected(restart('web', { replicas: 0 }))),
    ],
    [
      'a command that people nearly always approve',
      shell('ls'),
      times(200, n => ({ ...shell('ls', why(n)), isRejected: n < 13 })),
    ],
  ])('stops no suggestion, with %s', async (_, action, others) => {
    const { suggest } = await open([...times(12, () => action), ...others]);
    expect(await passes(await suggest(), action)).toEqual([true]);
  });

  it('is not outweighed by approvals with other parameters', async () => {
    const [test, live] = ['test', 'live'].map(cwd => shell('make', { cwd }));
    const { suggest } = await open([
      ...times(60, () => test!),
      ...times(5, n => ({ ...live!, isRejected: n > 1 })),
    ]);
    expect(await passes(await suggest(), test!, live!)).toEqual([true, false]);
  });
});

describe('a rule that a person makes', () => {
  const commands = times(24, n =>
    shell(n % 2 ? 'ls' : 'npm test', { cwd: `app${n % 3}` }),
  );

  it('starts with the one command, and can leave an ID free', async () => {
    const { preview } = await open(commands);
    const probes = [
      shell('npm test', { cwd: 'app0' }),
      shell('npm test', { cwd: 'new' }),
      shell('ls', { cwd: 'app0' }),
    ];
    expect(await passes(await preview(), ...probes)).toEqual([
      true,
      false,
      false,
    ]);
    expect(await passes(await preview({ free: ['cwd'] }), ...probes)).toEqual([
      true,
      true,
      false,
    ]);
  });

  it('can leave the explanation of a command free', async () => {
    const { preview } = await open([shell('ls', { description: 'List them' })]);
    expect(
      await passes(
        await preview({ free: ['description'] }),
        shell('ls', { description: 'Show the files' }),
        shell('reboot', { description: 'List them' }),
      ),
    ).toEqual([true, false]);
  });

  it('expects a rare command to be rejected about as often as the routine ones', async () => {
    const { rule, offer } = await (
      await open([
        ...times(2, () => shell('ls')),
        ...times(40, n => ({ ...shell('npm test'), isRejected: n < 2 })),
        ...times(8, n => ({ ...shell('git push'), isRejected: n < 4 })),
      ])
    ).preview();
    expect(offer).toMatchObject({ approved: 2, rejected: 0 });
    expect(offer.expectedRate).toBeCloseTo(0.045, 3);
    expect(rule.acceptedRate).toBe(offer.expectedRate);
  });

  it('covers the action that it starts from, and keeps what the rule that it replaces approves', async () => {
    const [card, bank] = [
      refund(40, { method: 'card' }),
      refund(10, { method: 'bank' }),
    ];
    const past = [
      card,
      bank,
      refund(5, { method: 'card' }),
      rejected(refund(30, { method: 'card' })),
    ];
    const { history, preview } = await open(past);
    const first = await preview({ dailyLimit: 40 });
    expect(await passes(first, card, bank)).toEqual([true, false]);

    // Since then, the rule has used up the limit of the first day.
    const [newest, ...older] = (
      await history.listGates()[Symbol.asyncIterator]().next()
    ).value;
    const later = await aHistory(
      rego,
      [{ ...newest, nodeId: 'later', byPolicy: true }, newest, ...older],
      {
        policy: upsertTeamRule(EMPTY_POLICY, first.rule),
        origins: { [first.rule.name]: { people: [], since: '2026-11-30' } },
      },
    );
    const [kind] = (await loadDecisions(later)).kinds.values();
    const example = kind!.decided.find(one => one.action.amount?.value === 10);
    const second = await previewRule(later, { ...kind!, example });
    expect(second.offer).toMatchObject({
      replaces: first.rule.title,
      dailyLimit: 40,
      problem: undefined,
    });
    expect(await passes(second, card, bank)).toEqual([true, true]);
  });

  it('ignores negative amounts', async () => {
    const { preview } = await open([refund(20), refund(-30)]);
    expect((await preview()).offer).toMatchObject({
      dailyLimit: 20,
      approved: 1,
      problem: undefined,
    });
  });

  it('counts fewer actions with a lower limit, and hides no rejection behind the daily one', async () => {
    const { preview } = await open([
      refund(19),
      rejected(refund(18)),
      ...REFUNDS,
    ]);
    expect((await preview({ limit: 20, dailyLimit: 20 })).offer).toMatchObject({
      approved: 5,
      rejected: 1,
      overDailyLimit: 3,
      spared: 3,
    });
  });

  it.each([
    [REFUNDS, { limit: 67.01 }, 'that people approved is 67.00 EUR'],
    [REFUNDS, { dailyLimit: 131.01 }, 'at most 131.00 EUR on one day'],
    [REFUNDS, { dailyLimit: 501 }, 'platform allows 500.00 EUR'],
    [REFUNDS, { limit: 0 }, 'above 0'],
    [REFUNDS, { combinations: [] }, 'at least one'],
    [commands, { dailyLimit: 2 }, 'at most 1 action on one day'],
    [commands, { dailyLimit: 0.5 }, 'whole number'],
    [commands, { free: ['command'] }, 'any command could approve anything'],
    [[shell('ls')], { free: ['command'] }, 'any command could approve'],
    [
      [anAction({ sql: 'SELECT 1', reason: 'A check' })],
      { free: ['sql'] },
      'any sql could approve',
    ],
    [[anAction({ summary: 'Fix it' })], { free: ['summary'] }, 'any summary'],
    [[shell('x'.repeat(1_000)), shell('ls')], {}, 'too long for a rule'],
    [[rejected(shell('reboot'))], {}, 'approved no such action'],
  ])('is refused with the choices %#', async (past, choices, problem) => {
    const { offer } = await (await open(past)).preview(choices);
    expect(offer.problem).toContain(problem);
  });
});

describe('with simulated people @exhaustive', () => {
  it.each([
    ['refunds', 1 / 2],
    ['shell', 1 / 3],
  ] as const)(
    'spares enough gates of %s, and is wrong as often as it says',
    async (agent, target) => {
      const result = await playHistory(rego, simulateHistory(agent, 0.035, 1));
      expect(result.spared / result.gates).toBeGreaterThan(target);
      // Both figures are samples of about the same size.
      const error = Math.sqrt(2 * result.expected);
      expect(Math.abs(result.wrongly - result.expected)).toBeLessThan(
        2 * error,
      );
    },
    120_000,
  );

  it('pauses after a jump in rejections, and rarely without one', () => {
    expect(countPauses(0.2, 300)).toBeGreaterThanOrEqual(900);
    expect(countPauses(0.02, 500)).toBeLessThanOrEqual(100);
  }, 120_000);
});
