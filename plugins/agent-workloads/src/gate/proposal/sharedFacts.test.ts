import {
  getUnsharedReason,
  formatPercent,
  getSharedFacts,
} from './sharedFacts';

const action = (
  title: string,
  verdict: 'allow' | 'review',
  message: string,
) => ({
  id: `${title} ${message}`,
  title,
  verdict,
  reason: { code: 'Limit', message },
});

it('says the most common reason of a verdict once, and the others at their actions', () => {
  const actions = [
    action('A', 'allow', 'Small'),
    action('B', 'allow', 'Small'),
    action('C', 'review', 'Large'),
    action('D', 'review', 'Large'),
    action('D', 'review', 'Small'),
  ];
  const shared = getSharedFacts(actions, 0.9);
  expect(Object.fromEntries(shared.reasons)).toMatchObject({
    allow: { reason: { message: 'Small' }, count: 2, hasExceptions: false },
    review: { reason: { message: 'Large' }, count: 2, hasExceptions: true },
  });
  expect(actions.filter(each => getUnsharedReason(each, shared))).toEqual([
    actions[4],
  ]);
  expect([...shared.titles]).toEqual(['D']);
});

it('shares no reason if an action has none', () => {
  const actions = [
    action('A', 'review', 'Large'),
    action('B', 'review', 'Large'),
    { id: 'C', title: 'C', verdict: 'review' as const },
  ];
  expect(getSharedFacts(actions, 0.9).reasons.size).toBe(0);
});

it.each([
  [0.07, '7%'],
  [0.949, '94.9%'],
  [0.99999, '99.999%'],
  [1, '100%'],
])('says %d as %s', (confidence, text) => {
  expect(formatPercent(confidence)).toBe(text);
});
