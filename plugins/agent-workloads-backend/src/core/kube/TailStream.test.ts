import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { TailStream } from './TailStream';

const lastOf = (count: number, ...chunks: string[]) =>
  text(
    Readable.from(chunks.map(chunk => Buffer.from(chunk))).pipe(
      new TailStream(count),
    ),
  );

it.each([
  ['the last lines', ['one\ntw', 'o\nthree\n'], 'two\nthree\n'],
  ['an unfinished line too', ['one\ntwo\nthr', 'ee'], 'two\nthree'],
  ['all lines of a short log', ['one\n'], 'one\n'],
  ['nothing of an empty log', [], ''],
])('passes on %s', async (_, chunks, expected) => {
  expect(await lastOf(2, ...chunks)).toBe(expected);
});

it('keeps at most about 8 MiB of very long lines', async () => {
  const chunks = Array.from({ length: 12 }, () => 'x'.repeat(1024 * 1024));
  const kept = await lastOf(1, ...chunks);
  expect(kept.length).toBeLessThanOrEqual(9 * 1024 * 1024);
});
