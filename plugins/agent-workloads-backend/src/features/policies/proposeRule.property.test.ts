import * as fc from 'fast-check';
import { toPolicyActions } from '../../core/domain/workload/gates/buildPolicyInput';
import { RegoEngine } from '../../core/policy/RegoEngine';
import { aHistory, aPastGate } from './__testUtils__/pastGates';
import {
  EMPTY_POLICY,
  removeTeamRule,
  upsertTeamRule,
} from './domain/editRules';
import { previewRule } from './proposeRule';
import { loadDecisions } from './ruleHistory';
import { runTests } from './runTests';

const rego = new RegoEngine({ timeoutMs: 60_000 });
afterAll(() => rego.stop());
const { signal } = new AbortController();

/** Few values, so that they recur, and awkward ones, so that JavaScript and Rego could disagree. */
const text = fc.constantFrom('stop', 'a "b"\\ # {', 'é😀\n\u2028`', '1');
const parts = {
  named: fc.constantFrom(
    { kind: 'shop:refund' },
    { kind: 'charge' },
    { use: 'shop:refund' },
    { use: 'shop:refund', kind: 'charge' },
    { use: 'shop:refund', template: 'template:default/a' },
    {},
  ),
  title: fc.constantFrom('Clear 1', 'Clear 22.5', 'Clear #', 'Clear all 1'),
  destructive: fc.constantFrom(false, undefined),
  money: fc.option(
    fc.record({
      amount: fc.integer({ min: 1, max: 99 }),
      currency: fc.constantFrom('EUR', 'USD'),
    }),
  ),
  operation: fc.option(text, { nil: undefined }),
  count: fc.constantFrom(undefined, 1, 2, 5, 9.5, '2', null),
  'a.b': fc.constantFrom(undefined, true, ['x'], ['x', 'y']),
  target: fc.oneof(
    fc.constantFrom(undefined, 'everything'),
    fc.record({ name: text, size: fc.nat(3) }, { requiredKeys: [] }),
  ),
};
const whole = fc.record(parts);
/** A change of about one part. */
const change = fc.oneof(
  ...Object.entries(parts).map(([key, part]) => fc.record({ [key]: part })),
);

type Parts = typeof whole extends fc.Arbitrary<infer T> ? T : never;

function toAction(one: Parts, id: string) {
  const { named, title, destructive, money, ...rest } = one;
  const parameters = { ...rest, ...money };
  const action = { ...named, id, title, destructive, parameters };
  return toPolicyActions([JSON.parse(JSON.stringify(action))])[0]!;
}

type Action = ReturnType<typeof toAction>;

function kindOf({ use, template, kind, title, parameters, ...rest }: Action) {
  const isBare = !use && (!kind || Object.keys(parameters!).length === 0);
  return JSON.stringify([
    use ? ['use', use, template] : ['kind', kind],
    isBare && title.replace(/[\d.]+/g, '<number>'),
    rest.destructive,
    rest.amount?.currency,
  ]);
}

/** The values that the form doesn't name as free. */
function valuesOf({ parameters }: Action, free: string[]) {
  const { amount: _amount, currency: _currency, ...rest } = parameters!;
  const { target, 'a.b': dotted, ...plain } = rest;
  const isNested = typeof target === 'object' && !free.includes('target');
  const inner = Object.entries(isNested ? target! : {});
  return new Map(
    [
      ...Object.entries({ ...plain, '"a.b"': dotted }),
      ['target', isNested ? 'an object' : target] as const,
      ...inner.map(([key, value]) => [`target.${key}`, value] as const),
    ].filter(([key, value]) => value !== undefined && !free.includes(key)),
  );
}

it.each([
  { name: 'a sample', numRuns: 15, seed: 1, least: 0 },
  {
    name: 'many @exhaustive',
    numRuns: Number(process.env.RUNS ?? 150),
    seed: undefined,
    least: 30,
  },
])(
  'approves no kind, combination of values, number or amount that people never approved, in $name',
  async ({ numRuns, seed, least }) => {
    const seen = { rules: 0, passed: 0, refused: 0 };
    const property = fc.property(
      whole,
      fc.array(fc.tuple(fc.array(change, { maxLength: 2 }), fc.nat(7)), {
        minLength: 12,
        maxLength: 40,
      }),
      fc.array(fc.array(change, { maxLength: 3 }), {
        minLength: 40,
        maxLength: 40,
      }),
      fc.record(
        {
          free: fc.subarray(['operation', 'count', 'target', 'target.name']),
          limit: fc.integer({ min: 1, max: 120 }),
          suggested: fc.boolean(),
        },
        { requiredKeys: [] },
      ),
      async (base, past, probes, choices) => {
        const vary = (changes: object[], id: string) =>
          toAction(Object.assign({}, base, ...changes), id);
        const gates = past.map(([changes, roll], index) =>
          aPastGate({
            name: `${index}`,
            at: '2026-11-20T09:00:00Z',
            by: 'user:default/ada',
            actions: [vary(changes, 'a')],
            isRejected: roll === 7,
          }),
        );
        const amountPerDay = { EUR: 1e6, USD: 1e6 };
        const frame = {
          reasons: ['confidence-low'],
          amountPerDay,
          actionsPerDay: 50,
        };
        const history = await aHistory(rego, gates, { frame });
        const [first] = (await loadDecisions(history)).kinds.values();
        const example = first!.decided[0];
        const { rule, offer } = await previewRule(
          history,
          { ...first!, example },
          choices,
        );
        if (offer.problem) return;
        seen.rules += 1;

        const saved = upsertTeamRule(EMPTY_POLICY, rule);
        const policy = { name: 'a.rego', text: saved.text };
        const tests = { name: 'a_test.rego', text: saved.tests };
        const results = await runTests(rego, policy, tests, signal);
        expect(results.length).toBeGreaterThan(1);
        expect(results.filter(({ passed }) => !passed)).toEqual([]);
        expect(removeTeamRule(saved, rule.name).text.trim()).toBe(
          EMPTY_POLICY.text,
        );

        const free = offer.parameters.filter(p => p.isFree).map(p => p.name);
        // Only a person leaves a value free without an amount.
        expect(offer.limit || choices.free ? [] : free).toEqual([]);
        const approved = gates
          .filter(({ outcome }) => outcome === 'Approved')
          .flatMap(({ input }) => input.actions);
        const actions = probes.map((changes, index) =>
          vary(changes, `${index}`),
        );
        const [found] = await rego.evaluateTeamRules(
          policy,
          { actions } as never,
          signal,
        );
        expect(found?.title).toBe(rule.title);
        const passed = actions.filter(({ id }) => found?.actions.includes(id));
        seen.passed += passed.length;
        seen.refused += actions.length - passed.length;
        const describe = (action: Action) =>
          [...valuesOf(action, free)]
            .map(
              ([key, value]) =>
                `${key} ${
                  typeof value === 'number' ? '#' : JSON.stringify(value)
                }`,
            )
            .sort()
            .join();
        for (const action of passed) {
          const alike = approved.filter(
            other =>
              kindOf(other) === kindOf(action) &&
              describe(other) === describe(action),
          );
          expect(alike).not.toEqual([]);
          const amounts = alike.map(other => other.amount?.value ?? 0);
          expect(action.amount?.value ?? 0).toBeLessThanOrEqual(
            Math.min(Math.max(...amounts), Number(offer.limit?.value ?? 0)),
          );
          const numbers = [...valuesOf(action, free)].filter(
            ([, value]) => typeof value === 'number',
          );
          for (const [key, value] of numbers) {
            const others = alike.map(
              other => valuesOf(other, free).get(key) as number,
            );
            expect(value).toBeGreaterThanOrEqual(Math.min(...others));
            expect(value).toBeLessThanOrEqual(Math.max(...others));
          }
        }
      },
    );
    await fc.assert(property, { numRuns, ...(seed !== undefined && { seed }) });
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(least);
  },
  600_000,
);
