import { parseResult } from './result';

const parse = (value: unknown) => parseResult(JSON.stringify(value));
const paid = { id: 'T-1', ok: true };

it('keeps the end of a long message, and what else the step has done', () => {
  const message = `Traceback ${'x'.repeat(2000)} ValueError: no such account`;
  const { done, problem } = parse({
    done: [paid, { id: 'T-2', ok: false, message }],
  });
  expect(problem).toBeUndefined();
  expect(done).toEqual([
    paid,
    {
      id: 'T-2',
      ok: false,
      message: expect.stringMatching(/^….*no such account$/),
    },
  ]);
  expect(done[1]?.message).toHaveLength(1024);
});

it('takes fields without a value, and more fields than it knows', () => {
  expect(
    parse({ done: [{ ...paid, message: null, amount: 5 }], total: null }),
  ).toEqual({
    done: [paid],
  });
});

it('names a wrong entry, and keeps the others', () => {
  expect(parse({ done: [paid, { id: 'T-2' }] })).toEqual({
    done: [paid],
    problem: 'done[1].ok is missing',
  });
});

it.each([
  ['{', 'it is not valid JSON'],
  ['{}', 'done is missing'],
  ['[]', 'expected object'],
])('says what is wrong with %s', (text, problem) => {
  expect(parseResult(text)).toEqual({
    done: [],
    problem: expect.stringContaining(problem),
  });
});

describe('notification', () => {
  it('needs no done action', () => {
    const result = { done: [], notification: { title: 'Cheaper' } };
    expect(parse(result)).toEqual(result);
  });

  it('is cut if it is too long', () => {
    const long = { title: 't'.repeat(201), text: 'x'.repeat(2001) };
    expect(parse({ done: [paid], notification: long })).toEqual({
      done: [paid],
      notification: {
        title: `${'t'.repeat(199)}…`,
        text: `${'x'.repeat(1999)}…`,
      },
    });
  });

  it.each([
    [{ text: 'No title' }],
    [{ title: ' ' }],
    ['sent'],
    [{ title: 'A', text: 5 }],
  ])('is named if it is %j, and the actions still count', notification => {
    expect(parse({ done: [paid], notification })).toEqual({
      done: [paid],
      notificationProblem: expect.stringMatching(/^notification/),
    });
  });
});

it('keeps only http and https links, without losing the result', () => {
  const linked = { ...paid, url: 'https://git.example.com/acme/shop/pulls/1' };
  const done = [linked, { ...paid, url: 'data:text/html,x' }];
  expect(parse({ done })).toEqual({ done: [linked, paid] });
});
