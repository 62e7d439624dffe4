import { execFileSync, spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { formatYaml } from './formatYaml';

const hasKubectl = spawnSync('kubectl', ['version', '--client']).status === 0;

const TRICKY = [
  ...'::/0 :9000 yes No on y ~ null 1_000 12:30 0o17 0b1 1e3 .inf 2026-12-31 = --- ... ```` {{a}} #a *a &a !a %a @a'.split(
    ' ',
  ),
  '\n',
  '\r',
  '\t',
  ' ',
  ': ',
  ' #',
  '- ',
  '"',
  "'",
  '\\',
  '\u007f',
  '\u0085',
  '\u00a0',
  '\u2028',
  '\ufeff',
  '\uffff',
  'a',
  'ä',
  '😀',
];

(hasKubectl ? describe : describe.skip)('with kubectl', () => {
  it("gives Kubernetes' own parser the same values, whatever they are", async () => {
    const text = fc.oneof(
      fc.string({ unit: fc.constantFrom(...TRICKY), maxLength: 2 }),
      fc.string({
        unit: fc.constantFrom(...TRICKY),
        maxLength: 60,
        size: 'max',
      }),
      fc.string({ unit: 'binary' }),
    );
    const value = fc.oneof(
      text,
      fc.integer(),
      fc.boolean(),
      fc.array(text),
      fc.dictionary(text, text, { noNullPrototype: true }),
    );
    // One process for all samples, because starting kubectl takes longer than parsing.
    const values = await fc.sample(value, { numRuns: 2000 });
    const input = formatYaml({
      apiVersion: 'v1',
      kind: 'Sample',
      metadata: { name: 'a' },
      values,
    });
    const output = execFileSync(
      'kubectl',
      ['annotate', '--local', '-f', '-', 'a=b', '-o', 'json'],
      { input, encoding: 'utf8' },
    );
    const parsed = JSON.parse(output).values;
    values.forEach((each, index) => expect(parsed[index]).toEqual(each));
    expect(input).not.toMatch(/^ {0,3}```/m);
  });
});

it('writes words without quotes, and scripts as blocks', () => {
  expect(
    formatYaml({
      image: 'python:3',
      cidr: '::/0',
      args: ['first\n  second\n'],
    }),
  ).toBe(
    'image: python:3\ncidr: "::/0"\nargs:\n  - |\n    first\n      second\n',
  );
});
