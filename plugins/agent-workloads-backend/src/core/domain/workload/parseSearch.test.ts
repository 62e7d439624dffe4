import { parseSearch } from './parseSearch';

it.each([
  [' copy  TDE-2 ', ['copy', 'TDE-2']],
  ['ticket=TDE-1', ['TDE-1']],
  ['ticket: TDE-1 · source: s3://a/b?c=d', ['TDE-1', 's3://a/b?c=d']],
  ['shop:1.2 ticket= ticket:', ['shop:1.2', 'ticket=', 'ticket:']],
  [
    `"sales report" env='prod' "day=7" „Köln“ "`,
    ['sales', 'report', 'prod', '7', 'Köln', '"'],
  ],
  ['YWJjZA==', ['YWJjZA==']],
  ['a b c d e f g h i j', [...'abcdefg', 'h i j']],
])('splits %j into terms', (input, expected) => {
  expect(parseSearch(input).terms.map(({ text }) => text)).toEqual(expected);
});
