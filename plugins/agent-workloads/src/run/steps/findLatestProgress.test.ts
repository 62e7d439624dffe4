import { addText, NO_LOG } from '../logs/logText';
import { findLatestProgress } from './findLatestProgress';

const newest = (...lines: string[]) =>
  findLatestProgress(addText(NO_LOG, lines.map(line => `${line}\n`).join('')));

it('finds the newest progress among other lines', () => {
  expect(
    newest(
      '{"progress": "Read 11 of 40 pages"}',
      '{"level":"info","progress":"Read 12 of 40 pages","msg":"page fetched"}',
      ...Array.from({ length: 250 }, (_, line) => `noise ${line}`),
      '{"progress": 13}',
      '{"progress": "cut',
      'null',
    ),
  ).toBe('Read 12 of 40 pages');
});

it('makes one short line of any text', () => {
  const progress = `a\n\u202eb\u0000${'x'.repeat(300)}`;
  const text = newest(JSON.stringify({ progress }));
  expect(text).toBe(`a b ${'x'.repeat(196)}…`);
});

it('finds nothing in other logs', () => {
  expect(newest('progress', '{"message":"progress"}', '{}')).toBeUndefined();
});
