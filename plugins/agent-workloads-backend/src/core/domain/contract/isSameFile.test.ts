import { isSameFile } from './isSameFile';

const textOf = (state: string, actions: string[] = []) =>
  JSON.stringify({ actions, portal: [{ id: 'refund', state }] });

describe('isSameFile', () => {
  it.each([
    ['an outcome that a restore has lost', 'perhapsDone', textOf('done'), true],
    ['another outcome than the known one', 'failed', textOf('done'), false],
    ['other approved actions', 'perhapsDone', textOf('done', ['x']), false],
    ['a missing outcome', 'perhapsDone', '{"actions":[],"portal":[]}', false],
    ['something else than JSON', 'perhapsDone', 'approve', false],
    ['no such key', 'perhapsDone', undefined, false],
  ])('judges a ConfigMap with %s', (_, state, found, expected) => {
    const file = { configMap: 'c', name: 'approved.json', text: textOf(state) };
    expect(isSameFile(file, found)).toBe(expected);
  });
});
