import { splitTextBlocks } from '../files/splitTextBlocks';
import { formatBytes, shortenDigest } from './format/format';
import { newIdempotencyKey } from './idempotencyKey';
import { toYaml } from '../run/toYaml';

describe('formatBytes', () => {
  it.each([
    [0, '0 B'],
    [1023, '1023 B'],
    [1536, '1.5 KiB'],
    [184_320, '180 KiB'],
    [5 * 1024 ** 3, '5.0 GiB'],
  ])('says %d as %s', (bytes, words) => {
    expect(formatBytes(bytes)).toBe(words);
  });
});

describe('shortenDigest', () => {
  it('drops the algorithm', () => {
    expect(shortenDigest('sha256:0123456789abcdef')).toBe('0123456789ab');
  });
});

describe('newIdempotencyKey', () => {
  it('is long enough for the API and never the same', () => {
    const [a, b] = [newIdempotencyKey(), newIdempotencyKey()];
    expect(a.length).toBeGreaterThanOrEqual(8);
    expect(a).not.toBe(b);
  });
});

describe('splitTextBlocks', () => {
  it.each([1, 500, 501, 1_234])('loses no line of %i', count => {
    const text = Array.from({ length: count }, (_, i) => `line ${i}`).join(
      '\n',
    );
    const blocks = splitTextBlocks(text);
    expect(blocks.map(block => block.text).join('\n')).toBe(text);
    expect(Math.max(...blocks.map(({ lines }) => lines))).toBeLessThan(501);
  });
});

describe('toYaml', () => {
  it('makes a manifest that can be applied', () => {
    const spec = { objective: 'a: "tricky" text' };
    expect(toYaml({ name: 'x', namespace: 'shop', spec })).toBe(
      [
        'apiVersion: agent-workloads.io/v1alpha1',
        'kind: AgentWorkload',
        'metadata:',
        '  name: x',
        '  namespace: shop',
        'spec:',
        `  objective: 'a: "tricky" text'`,
        '',
      ].join('\n'),
    );
  });
});
