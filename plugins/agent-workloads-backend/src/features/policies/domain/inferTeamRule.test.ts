import { toPolicyActions } from '../../../core/domain/gate/buildPolicyInput';
import { inferTeamRule, type DecidedAction } from './inferTeamRule';

type Change = (place: number) => object;

/** Twelve gates, the newest first, that two people approved. */
function ruleFor(parameters: Change, more: Change = () => ({})) {
  const past = Array.from({ length: 12 }, (_, place) => ({
    action: toPolicyActions([
      { id: 'a', title: 'Resize it', parameters: { ...parameters(place) } },
    ])[0],
    gate: { workload: `w-${place}`, attempt: 1, nodeId: 'gate', at: '' },
    ...{ day: '2026-11-23', isObjected: false, approvedBy: [`p-${place % 2}`] },
    ...more(place),
  })) as DecidedAction[];
  return past[0] && inferTeamRule(past[0].action, past);
}
const money: Change = place => ({ amount: 10 * (place + 1), currency: 'EUR' });

it('stays at a round amount that two people have reached', () => {
  const amounts: Change = place => ({
    ...money(place),
    ...(place === 11 && { amount: 5000 }),
  });
  expect(ruleFor(amounts)?.limit).toEqual({ value: 100, currency: 'EUR' });
});

it('finds nothing if one person decided, or somebody objected to a small amount', () => {
  expect(ruleFor(money, () => ({ approvedBy: ['p'] }))).toBeUndefined();
  const objects: Change = place =>
    place === 1 ? { isObjected: true, approvedBy: [] } : {};
  expect(ruleFor(money, objects)).toBeUndefined();
});

it('limits choices and other numbers to what people approved, and says what stays free', () => {
  const rule = ruleFor(place => ({
    values: { zone: place < 6 ? 'eu' : 'us', size: 10 + ((place * 7) % 12) },
    ...{ name: `db-${place}`, order: 900 - place },
  }));
  const size = 'action.parameters["values"]["size"]';
  expect(rule?.conditions.slice(rule.kind.length)).toEqual([
    'regex.match("^db-[0-9]+$", action.parameters["name"])',
    `is_number(${size}); ${size} >= 10; ${size} <= 21`,
    'action.parameters["values"]["zone"] in {"eu", "us"}',
  ]);
  expect(rule?.free).toEqual(['any number in name', 'any order']);
});

it('passes no other command than people approved', () => {
  const rule = ruleFor(place => ({ command: `git log -n ${place} (a.b)` }));
  expect(rule?.conditions.at(-1)).toContain(
    String.raw`"^git log -n [0-9]+ \\(a\\.b\\)$"`,
  );
});

it('leaves a text free only beside an amount', () => {
  const note: Change = place => ({ note: `For ${'abcdefghijkl'[place]}` });
  expect(ruleFor(note)).toBeUndefined();
  expect(ruleFor(place => ({ ...note(place), ...money(place) }))?.free).toEqual(
    ['any note'],
  );
});

it.each<[string, Change]>([
  ['lists', place => ({ to: [`${place}@example.com`] })],
  ['prices as texts', place => ({ price: `${place}.50` })],
])('finds nothing for %s that differ each time', (_, parameters) => {
  expect(ruleFor(parameters)).toBeUndefined();
});
