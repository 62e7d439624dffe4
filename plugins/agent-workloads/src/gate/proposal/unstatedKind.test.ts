import { getUnstatedKind } from './unstatedKind';

it.each([
  ['Refund 20 EUR', 'refund', undefined],
  ['Send an email', 'send_email', undefined],
  ['Send an email', 'send_money', 'send_money'],
  ['Refund 20 EUR', 'delete', 'delete'],
  ['Do not delete', 'delete', 'delete'],
  ['Payroll report', 'pay', 'pay'],
])('beside "%s" of the kind %s, shows %s', (title, kind, shown) => {
  expect(getUnstatedKind({ title, kind })).toBe(shown);
});
