import type { ValueCondition } from '../../pipeline/connected/Connection';
import { matchParameter } from './matchParameter';

const LISTED = ['production'];
const EXCEPT = { except: ['dev'] };

type Values = Record<string, string>;

it.each<[string, ValueCondition, Values, Values, string]>([
  ['only another parameter', LISTED, { tier: 'dev' }, {}, 'in doubt'],
  ['an exception in another one', EXCEPT, { tier: 'dev' }, {}, 'in doubt'],
  [
    'a match in another one',
    LISTED,
    { tier: 'production', env: 'dev' },
    { tier: 'production' },
    'exempt',
  ],
  ['a blank value', LISTED, { env: ' ' }, {}, 'in doubt'],
  // A certain match would let the rule's approvers pass the gate alone.
  [
    'a blank value, which is no exception',
    EXCEPT,
    { env: ' ' },
    {},
    'in doubt',
  ],
  ['an empty value', EXCEPT, { env: '' }, { env: 'dev' }, 'in doubt'],
  ['only a later value', LISTED, {}, { env: 'dev' }, 'in doubt'],
])('judges %s', (...[, condition, own, later, expected]) => {
  const step = { path: ['deploy'], arguments: new Map(Object.entries(later)) };
  const match = matchParameter('env', condition, {
    values: Object.entries(own).map(([name, value]) => ({ name, value })),
    questions: [],
    overridable: [],
    earlierOutputs: [],
    listReleased: () => ({ steps: [step], isComplete: true }),
  });
  const applies = match?.uncertain ? 'in doubt' : 'applies';
  expect(match ? applies : 'exempt').toBe(expected);
});
