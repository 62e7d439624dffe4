import { addDays } from '../../core/domain/rules/days';
import { upsertTeamRule } from './domain/editRules';
import { inferTeamRule } from './domain/inferTeamRule';
import {
  RULE_LIFETIME_DAYS,
  generateTeamRule,
} from './domain/generateTeamRule';
import { reevaluateGates } from './reevaluateGates';
import { RegoEngine } from '../../core/policy/RegoEngine';
import { runTests } from './runTests';
import {
  aYearOfGates,
  LAST_MONTH,
  SEEDS,
  type YearGate,
} from './__testUtils__/aYearOfGates';
import { aPastGate, FRAME } from './__testUtils__/pastGates';
import { listDecidedActions, getActionShapeKey } from './listDecidedActions';
import { LOOKBACK_DAYS } from './RuleOffers';

const rego = new RegoEngine({ timeoutMs: 60_000 });
afterAll(() => rego.stop());
const { signal } = new AbortController();

/** The portal sees neither the kind nor the fate of an action. */
const caseOf = ({ at, person, outcome, actions }: YearGate) =>
  aPastGate({
    ...{ name: at, at, by: person, isRejected: outcome !== 'approved' },
    actions: actions.map(({ kind: _kind, fate: _fate, ...action }) => action),
    objected: actions
      .filter(({ fate }) => fate !== 'approved')
      .map(({ id }) => id),
  });

/** People take the rules that the portal finds after the eleventh month, for what they approved in its last week. */
function policyAfter(seen: YearGate[]) {
  const recent = seen
    .filter(({ day }) => day >= LAST_MONTH - LOOKBACK_DAYS)
    .reverse();
  const onPage = new Set(
    recent.filter(one => one.isOnPage).map(({ at }) => at),
  );
  const past = recent.flatMap(gate => listDecidedActions(caseOf(gate), onPage));
  const today = past[0]?.day ?? '';
  const kinds = new Map(
    past
      .filter(
        ({ day, approvedBy }) =>
          approvedBy.length > 0 && day > addDays(today, -7),
      )
      .map(({ action }) => [
        getActionShapeKey({ action }) + action.title.split(' ')[0],
        action,
      ]),
  );
  const until = addDays(today, RULE_LIFETIME_DAYS);
  const rules = [...kinds.values()]
    .flatMap(action => inferTeamRule(action, past) ?? [])
    .map(found => generateTeamRule(found, { frame: FRAME, until }));
  return { ...rules.reduce(upsertTeamRule, { text: '', tests: '' }), rules };
}

async function lastMonthOf(seed: number) {
  const year = aYearOfGates(seed);
  const seen = year.filter(({ day }) => day < LAST_MONTH);
  const month = year.slice(seen.length);
  const { text, tests, rules } = policyAfter(seen);
  const policy = { name: 'year.rego', text };
  const results = await runTests(
    rego,
    policy,
    { name: 'year_test.rego', text: tests },
    signal,
  );
  expect(results.length).toBeGreaterThan(rules.length);
  expect(results.filter(({ passed }) => !passed)).toEqual([]);

  const highest = new Map<string, number>();
  for (const { kind, fate, parameters } of seen.flatMap(gate => gate.actions))
    if (fate === 'approved')
      highest.set(
        kind,
        Math.max(highest.get(kind) ?? 0, Number(parameters.amount ?? 0)),
      );
  const origins = Object.fromEntries(
    rules.map(({ name }) => [name, { people: [], since: '2026-11-30' }]),
  );
  const team = { frame: FRAME, origins, allowUnknownRequester: false };
  const row = { seed, gates: 0, asked: 0, passed: 0, wrongly: 0, beyond: 0 };
  const pages = [month.map(caseOf)];
  for await (const { finalVerdict } of reevaluateGates(rego, policy, pages, {
    signal,
    team,
  })) {
    const actions = month[row.gates]?.actions ?? [];
    row.gates += 1;
    row[finalVerdict.verdict === 'allow' ? 'passed' : 'asked'] += 1;
    // Also at gates that wait, because nobody looks at what the rules allow.
    const allowed = actions.filter(
      (_, at) => finalVerdict.actionVerdicts?.[at] === 'a',
    );
    if (allowed.some(({ fate }) => fate !== 'approved')) row.wrongly += 1;
    row.beyond += allowed.filter(
      ({ kind, parameters }) =>
        Number(parameters.amount ?? 0) > (highest.get(kind) ?? -1),
    ).length;
  }
  return row;
}

it('asks people at most half as often in the twelfth month, and passes at most 1 in 1,000 wrongly', async () => {
  const rows: Array<Awaited<ReturnType<typeof lastMonthOf>>> = [];
  for (const seed of SEEDS) rows.push(await lastMonthOf(seed));
  // eslint-disable-next-line no-console
  console.table(rows);
  expect(rows.filter(({ asked, gates }) => asked > gates / 2)).toEqual([]);
  expect(rows.filter(({ beyond }) => beyond > 0)).toEqual([]);
  // One seed has fewer than 1,000 gates in a month.
  const sum = (what: 'wrongly' | 'passed') =>
    rows.reduce((total, row) => total + row[what], 0);
  expect(sum('wrongly')).toBeLessThanOrEqual(sum('passed') / 1000);
}, 300_000);
