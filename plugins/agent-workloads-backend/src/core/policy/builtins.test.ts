import { RegoEngine } from './RegoEngine';

describe('regular expressions in the built-in engine', () => {
  const engine = new RegoEngine({ timeoutMs: 30_000 });
  afterAll(() => engine.stop());

  const evaluate = (expression: string, input: object = {}) =>
    engine.query(
      [{ name: 'test.rego', text: `package test\n\nresult := ${expression}` }],
      'data.test.result',
      input,
      new AbortController().signal,
    );
  const match = (pattern: string, text: string) =>
    evaluate('regex.match(input.pattern, input.text)', { pattern, text });

  // The expected results are those of OPA 1.17.
  it.each([
    ['(?i)drop table', 'DROP TABLE users', 'drop view'],
    ['(?i)^MÜLLER$', 'Müller', 'Muller'],
    ['^\\p{Lu}\\p{^Greek}', 'Äa', 'Äα'],
    ['^\\d+$', '42', '٤٢'],
    ['^\\w+$', 'a_1', 'Müller'],
    ['a\\sb', 'a\tb', 'a\u00a0b'],
    ['\\bprod\\b', 'äprod', 'product'],
    ['\\Qdb.prod\\E$', 'db.prod', 'db-prod'],
    ['^a{2}{id}', 'aa{id}', 'a{id}'],
    ['^[\\w-.]+$', 'a-b.c', 'a,b'],
    ['^[][a&&b]+$', '[a&]', 'c'],
    ['^[[:upper:]]\\<\\101\\x42', 'X<AB', 'XAB'],
  ])('%s matches %j, but not %j', async (pattern, matching, other) => {
    expect(await match(pattern, matching)).toBe(true);
    expect(await match(pattern, other)).toBe(false);
  });

  it.each([
    ['regex.split(`\\s*`, "a b")', ['a', 'b']],
    ['regex.find_n(`\\d`, "1 2 3", 2)', ['1', '2']],
    [
      'regex.find_all_string_submatch_n(`(\\d)(x)?`, "1", -1)',
      [['1', '1', '']],
    ],
    ['regex.replace("a1", `(\\d)`, "<$1>")', 'a<1>'],
    ['regex.template_match(`urn:{\\d{2}}`, "urn:12", "{", "}")', true],
    ['[regex.is_valid(`\\d{`), regex.is_valid(`(?=a)`)]', [true, false]],
    ['regex.match(`(`, "a")', undefined],
    ['regex.match(`a`, input.number)', undefined],
  ])('%s is %j', async (expression, expected) => {
    expect(await evaluate(expression, { number: 1 })).toEqual(expected);
  });

  it('fails for a pattern that only OPA can compile, so that no rule is skipped', async () => {
    await expect(match('(?P<n>a)|(?P<n>b)', 'a')).rejects.toThrow(
      /test.rego, line 3.*can't compile this regular expression/,
    );
  });
});
