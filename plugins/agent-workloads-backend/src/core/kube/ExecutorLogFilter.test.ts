import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { ExecutorLogFilter } from './ExecutorLogFilter';

const START =
  'time=2026-12-17T10:00:00.000Z level=INFO msg="capturing logs" argo=true\n';
const END =
  'time=2026-12-17T10:00:01.000Z level=INFO msg="sub-process exited" argo=true error=<nil>\n';
const JSON_LINE = '{"time":"2026-12-17T10:00:00Z","msg":"x","argo":true}\n';

const filtered = (log: string, size: number) => {
  const parts = log.match(new RegExp(`[^]{1,${size}}`, 'g')) ?? [];
  const chunks = parts.map(part => Buffer.from(part));
  return text(Readable.from(chunks).pipe(new ExecutorLogFilter()));
};

describe.each([1, 7, 100_000])('a log in chunks of %d bytes', size => {
  it.each([
    ['lines of the executor', `${START}one\ntwo\n${END}`, 'one\ntwo\n'],
    ['its lines as JSON', `${JSON_LINE}one\n`, 'one\n'],
    [
      'the JSON of Argo 3',
      '{"argo":true,"level":"info","msg":"x","time":"2026-12-17T10:00:00Z"}\none\n',
      'one\n',
    ],
    ["a step's own JSON", '{"argo":true,"rows":3}\n', undefined],
    ['only such lines', `${START}${END}`, ''],
    ['an unfinished last line', `${START}one\nt`, 'one\nt'],
    ['lines that look similar', 'time=now argo=false\ntime=1\n', undefined],
    ['a long line', `time=${'x'.repeat(9000)} argo=true\nnext\n`, undefined],
    ['text in other languages', 'Größe: 3 €\n', undefined],
  ])('with %s keeps what the step has written', async (_, log, kept = log) => {
    expect(await filtered(log, size)).toBe(kept);
  });
});
