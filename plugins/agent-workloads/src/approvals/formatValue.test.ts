import { formatValue } from './formatValue';

it.each([
  [['https://a.example/', 'New York', 7], 'https://a.example/, New York, 7'],
  [['Lee, Kim', 'Ada'], '["Lee, Kim","Ada"]'],
  [['a', ''], '["a",""]'],
  [['a '], '["a "]'],
  [['a', null], '["a",null]'],
  [[['a'], 'b'], '[["a"],"b"]'],
  [[], '[]'],
])('shows the list %j as %s', (list, text) => {
  expect(formatValue(list)).toBe(text);
});
