import { percentOf, sharedFactsOf } from './sharedFacts';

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

it('shares a reason only if all actions with its verdict have it', () => {
  const { reasons, titles } = sharedFactsOf(
    [
      action('A', 'allow', 'Small'),
      action('B', 'allow', 'Small'),
      action('C', 'review', 'Large'),
      action('D', 'review', 'Large'),
      action('D', 'review', 'Unsure'),
    ],
    0.9,
  );
  expect([...reasons]).toEqual([
    ['allow', { reason: { code: 'Limit', message: 'Small' }, count: 2 }],
  ]);
  expect([...titles]).toEqual(['D']);
});

it.each([
  [0.07, '7 %'],
  [0.949, '94.9 %'],
  [0.99999, '99.999 %'],
  [1, '100 %'],
])('says %d as %s', (confidence, text) => {
  expect(percentOf(confidence)).toBe(text);
});
