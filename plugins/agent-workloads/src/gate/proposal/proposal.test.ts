import {
  compareProposals,
  groupActions,
  type EvaluatedAction,
  type SortOrder,
  sortActions,
} from './proposal';

const action = (id: string, more: object = {}) => ({ id, title: id, ...more });
const getIds = (actions: ReadonlyArray<{ id: string }>) =>
  actions.map(({ id }) => id).join(' ');

it('keeps the actions of a group together, after those without a group', () => {
  const actions = [
    action('a', { group: 'Noor' }),
    action('b', { group: 'Sam' }),
    action('c'),
    action('d', { group: 'Noor' }),
  ];
  const ids = groupActions<{ id: string; title: string; group?: string }>(
    actions,
  ).map(({ name, actions: members }) => [name, getIds(members)]);
  expect(ids).toEqual([
    [undefined, 'c'],
    ['Noor', 'a d'],
    ['Sam', 'b'],
  ]);
});

it.each<[SortOrder, string]>([
  [{ by: 'proposed' }, '10 9 x 2'],
  [{ by: 'title' }, '2 9 10 x'],
  [{ by: 'verdict' }, '9 x 10 2'],
  [{ by: 'most', name: 'amount' }, '9 10 2 x'],
  [{ by: 'least', name: 'amount' }, '2 10 9 x'],
])('sorts by %j', (order, ids) => {
  const judged: EvaluatedAction[] = [
    action('10', { verdict: 'allow', parameters: { amount: 5 } }),
    action('9', { verdict: 'review', parameters: { amount: '50.00' } }),
    action('x', { verdict: 'deny', parameters: { amount: 'much' } }),
    action('2', { verdict: 'allow', parameters: { amount: 0 } }),
  ];
  expect(getIds(sortActions(judged, order))).toBe(ids);
});

it('says which actions are new, changed and gone since the last attempt', () => {
  const pay = (id: string, amount: number) =>
    action(id, { parameters: { amount } });
  const changes = compareProposals(
    [pay('a', 1), pay('b', 1), pay('c', 1), action('e', { title: 'Ann' })],
    [pay('b', 1), pay('c', 2), pay('d', 1), action('e', { title: 'Ben' })],
  );
  expect([...changes.isNew]).toEqual(['d']);
  expect([...changes.before]).toEqual([
    ['c', expect.objectContaining({ parameters: { amount: 1 } })],
    ['e', expect.objectContaining({ title: 'Ann' })],
  ]);
  expect(getIds(changes.gone)).toBe('a');
});

it('does not take the same action with another id for a new one', () => {
  const pay = (id: string, amount: number) =>
    action(id, { title: 'Pay', parameters: { amount } });
  const { isNew, gone } = compareProposals(
    [pay('call_1', 20), pay('call_2', 30)],
    [pay('call_3', 20), pay('call_4', 20)],
  );
  expect([...isNew]).toEqual(['call_4']);
  expect(getIds(gone)).toBe('call_2');
});

it('sees that the kind of an action changed since the last attempt', () => {
  const read = { id: 'a', title: 'Look at the logs', kind: 'read' };
  const shell = { ...read, kind: 'shell' };
  expect(compareProposals([read], [shell]).before.get('a')).toBe(read);
  expect(compareProposals([read], [{ ...shell, id: 'b' }]).gone).toEqual([
    read,
  ]);
});
