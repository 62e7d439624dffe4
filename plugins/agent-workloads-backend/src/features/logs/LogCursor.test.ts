import { LogCursor } from './LogCursor';

const LINES = Array.from({ length: 3000 }, (_, n) => `line ${n}\n`).join('');

async function restOf(read: string, copy: string) {
  const position = new LogCursor();
  for (let at = 0; at < read.length; at += 1000)
    position.advance(Buffer.from(read.slice(at, at + 1000)));
  async function* chunks() {
    for (let at = 0; at < copy.length; at += 777)
      yield Buffer.from(copy.slice(at, at + 777));
  }
  const parts = position.resumeFrom(chunks());
  let text = '';
  let next = await parts.next();
  for (; !next.done; next = await parts.next()) text += next.value;
  return { text, found: next.value };
}

it.each([
  ['from the start', LINES.slice(0, 9999), LINES.slice(9999)],
  ['only some bytes', 'line 0', LINES.slice(6)],
  ['nothing yet', '', LINES],
  ['everything', LINES, ''],
  ['from the middle', LINES.slice(5000, 20_000), LINES.slice(20_000)],
])('goes on after a reader that has read %s', async (_, read, text) => {
  expect(await restOf(read, LINES)).toEqual({ text, found: true });
});

it('goes on at the right one of many equal lines', async () => {
  const same = 'tick\n'.repeat(5000);
  const { text } = await restOf(same.slice(0, 12_345), same);
  expect(text).toHaveLength(same.length - 12_345);
});

it('says that the copy is another log', async () => {
  const other = await restOf(LINES, LINES.replaceAll('line', 'LINE'));
  expect(other).toEqual({ text: '', found: false });
});
