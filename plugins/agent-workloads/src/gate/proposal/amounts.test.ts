import { getRepeatedNames } from './amounts';

const title = 'Refund 900 EUR to Kim';
const money = { amount: 900, currency: 'EUR' };

it.each<[string, Record<string, unknown>, string[]]>([
  ['no value in the title', { ...money, to: 'Kim' }, ['currency', 'amount']],
  ['nothing without a currency', { amount: 900, to: 'Kim' }, []],
  ['no unreadable amount', { ...money, amount: '9 hundred' }, []],
])('counts %s as visible in the row', (_, parameters, names) => {
  expect(getRepeatedNames({ id: 'a', title, parameters })).toEqual(names);
});
