import { getRepeatedNames } from './amounts';

const title = 'Refund 900 EUR to Kim';
const money = { amount: 900, currency: 'EUR' };

it.each<[string, Record<string, unknown>, string[]]>([
  ['the recipient', { ...money, to: 'Kim' }, ['currency', 'amount', 'to']],
  ['no other recipient', { ...money, to: 'Sam' }, ['currency', 'amount']],
  ['no part of a name', { ...money, to: 'im' }, ['currency', 'amount']],
  [
    'none of several values',
    { ...money, from: 'Kim', to: 'Sam' },
    ['currency', 'amount'],
  ],
  ['nothing without a currency', { amount: 900, to: 'Kim' }, []],
  ['no unreadable amount', { ...money, amount: '9 hundred' }, []],
])('counts %s as visible in the row', (_, parameters, names) => {
  expect(getRepeatedNames({ id: 'a', title, parameters })).toEqual(names);
});
