import { parse } from 'yaml';
import { formatYaml } from './formatYaml';

it('keeps texts that kubectl would take for another value', () => {
  const parameters = ['yes', '1_000', '12:30', '2026-12-31'].map(value => ({
    name: 'a',
    value,
  }));
  const text = formatYaml({ parameters });
  expect(parse(text, { version: '1.1' })).toEqual({ parameters });
});

it('writes short lists and objects in one line, and changes no value', () => {
  const object = {
    kind: 'WorkflowTemplate',
    metadata: { labels: { 'a/b': 'true' }, title: 'a: "b" # {{c}}' },
    command: ['sh', '-c', 'first\nsecond'],
    long: ['x'.repeat(90), 'y'.repeat(90)],
  };
  const text = formatYaml(object);
  expect(parse(text)).toEqual(object);
  expect(text).toContain(
    `metadata: { labels: { a/b: "true" }, title: 'a: "b" # {{c}}' }\n`,
  );
  expect(text).toContain('\n  - |-\n    first\n    second\n');
  expect(text).toContain(`\n  - ${'y'.repeat(90)}\n`);
});
