import { beginningOf } from './shorten';

describe('beginningOf', () => {
  it.each([
    ['a sentence', 'Compare the prices.'],
    ['a short list', 'one\ntwo\nthree\n'],
    ['nothing', ''],
  ])('leaves %s whole', (_, text) => {
    expect(beginningOf(text)).toBeUndefined();
  });

  it('cuts a long text between two words, and says so', () => {
    const start = beginningOf('word '.repeat(100));
    expect(start).toMatch(/word…$/);
    expect(start?.length).toBeLessThanOrEqual(281);
  });

  it('cuts a long word, and no character in two', () => {
    expect(beginningOf('😀'.repeat(300))).toBe(`${'😀'.repeat(280)}…`);
  });

  it('puts a long list of short lines into one', () => {
    expect(beginningOf('1\n\n2\n3\n4\n5')).toBe('1 2 3 4 5');
  });
});
