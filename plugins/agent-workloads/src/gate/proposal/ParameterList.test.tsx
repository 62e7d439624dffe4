import { screen } from '@testing-library/react';
import { renderInTestApp } from '@backstage/frontend-test-utils';
import { ParameterList } from './ParameterList';
import { pairParameters } from './parameters';

async function renderList(
  before: Record<string, unknown>,
  after = before,
  schema?: Record<string, unknown>,
) {
  const { container } = await renderInTestApp(
    <ParameterList pairs={pairParameters(before, after)} schema={schema} />,
  );
  await screen.findAllByRole('term');
  return [...container.querySelectorAll('dl > div')].map(pair =>
    [...pair.children].map(part => part.textContent).join(': '),
  );
}

it('has labels, and no signs of JSON', async () => {
  const schema = { properties: { amount: { title: 'Refund in EUR' } } };
  const values = {
    amount: 45.5,
    notify_customer: true,
    note: '',
    tags: [],
    to: { firstName: 'Sam' },
    due: null,
  };
  expect(await renderList(values, values, schema)).toEqual([
    'Refund in EUR: 45.5',
    'Notify customer: Yes',
    'Note: empty',
    'Tags: empty',
    'To: First name Sam',
    'Due: no value',
  ]);
});

it('makes links only of plain addresses on the web', async () => {
  const others = [
    'data:text/html,a',
    'https://bank.example@evil.example/',
    'see https://a.example',
  ];
  await renderList({ sites: ['https://shop.example/a?b=1', ...others] });
  expect(
    screen.getAllByRole('link').map(link => link.getAttribute('href')),
  ).toEqual(['https://shop.example/a?b=1']);
  expect(
    screen
      .getAllByRole('listitem')
      .slice(1)
      .map(item => item.textContent),
  ).toEqual(others);
});

it.each<[unknown, unknown, string]>([
  ['7', 7, '"7" → 7'],
  [['7'], [7], '["7"] → [7]'],
  ['a', 'a ', '"a" → "a "'],
  ['', null, 'empty → no value'],
  [undefined, 'a', '– → a'],
  [45.5, 30, '45.5 → 30'],
])('shows what is different between %j and %j', async (one, other, text) => {
  expect(await renderList({ x: one }, { x: other })).toEqual([`X: ${text}`]);
});

it('keeps parameters apart that the schema gives one title', async () => {
  const schema = {
    properties: { from: { title: 'Account' }, to: { title: 'Account' } },
  };
  expect(await renderList({ from: 'A', to: 'B' }, undefined, schema)).toEqual([
    'From: A',
    'To: B',
  ]);
});
