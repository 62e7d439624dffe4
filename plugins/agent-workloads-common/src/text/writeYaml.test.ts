import { array, assert, constantFrom, property } from 'fast-check';
import { load } from 'js-yaml';
import { parse } from 'yaml';
import { writeYaml } from './writeYaml';

const TEXTS = [
  'yes',
  'no',
  'on',
  'Off',
  'y',
  'N',
  'true',
  'null',
  '~',
  '',
  '1_000',
  '0644',
  '0o17',
  '0x1F',
  '1e3',
  '.5',
  '12:30',
  '1:30:00',
  '2024-01-02',
  '2024-01-02T10:00:00Z',
  '=',
  '<<',
  '- a',
  '# a',
  'a: b',
  '{{x}}',
  '{a',
  '@a',
  '`a',
  '%a',
  '|',
  '>',
  ' a ',
  'a\nb',
  'a\r\nb\n\n',
  '"',
  "'",
  '\\',
  '\t',
  'ü\u2028',
  '\u0085',
  '\ufeffa',
  '-0',
  '+1',
  '1.',
];

it.each(['1.1', '1.2'] as const)(
  'writes texts that stay texts for readers of YAML %s',
  version => {
    const value = {
      texts: TEXTS,
      names: Object.fromEntries(TEXTS.map(text => [text, text])),
    };
    expect(parse(writeYaml(value), { version })).toEqual(value);
  },
);

it('writes texts that other programs read as they are', async () => {
  const parts = constantFrom(
    ...'<>&*_~[]|\\=+-:#{}"\'%@`,!?$\n\r\t 1a\u0085\u2028\ud800'.split(''),
    'שלום',
    '👩‍🚀',
    'e\u0301',
    '\n  ',
    '---',
    '...',
    '1e3',
    '0x',
  );
  await assert(
    property(array(parts, { maxLength: 30 }), all => {
      const value = { [`a${all.join('')}`]: `${all.join('')}a` };
      expect(load(writeYaml(value))).toEqual(value);
    }),
    { seed: 36, numRuns: 500 },
  );
});

it('quotes only what needs it', () => {
  expect(writeYaml({ a: 'plain words', b: 'yes', c: true, d: 1000 })).toBe(
    'a: plain words\nb: "yes"\nc: true\nd: 1000\n',
  );
});

it('keeps a line of one space in a long quoted text', () => {
  const text = `${'a'.repeat(50)}\u0001\n \nb`;
  expect(parse(writeYaml({ text }))).toEqual({ text });
});
