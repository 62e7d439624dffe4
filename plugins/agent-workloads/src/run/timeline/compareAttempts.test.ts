import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  compareAttempts,
  compareDurations,
  diffValues,
} from './compareAttempts';

const aStep = (name: string, inputs?: Record<string, string>): NodeView => ({
  id: name,
  name,
  displayName: name.split('.').at(-1) ?? name,
  type: 'Pod',
  phase: 'Succeeded',
  children: [],
  inputs:
    inputs &&
    Object.entries(inputs).map(([key, value]) => ({ name: key, value })),
});

const attempt = (workflowName: string, nodes: NodeView[]) => ({
  workflowName,
  nodes,
});

it('pairs steps by their name without the name of the run', () => {
  const { pairs } = compareAttempts([
    attempt('run-2', [aStep('run-2.read'), aStep('run-2.new')]),
    attempt('run-1', [aStep('run-1.gone'), aStep('run-1.read')]),
  ]);
  expect(
    pairs.map(({ key, shown, other }) => [key, shown?.id, other?.id]),
  ).toEqual([
    ['read', 'run-2.read', 'run-1.read'],
    ['new', 'run-2.new', undefined],
    ['gone', undefined, 'run-1.gone'],
  ]);
});

it('pairs the steps of a list of steps too, with the failed ones first', () => {
  const failed: NodeView = { ...aStep('new[1].test'), phase: 'Failed' };
  const { pairs } = compareAttempts([
    attempt('new', [aStep('new[0].build'), failed]),
    attempt('old', [aStep('old[0].build'), aStep('old[1].test')]),
  ]);
  expect(pairs.map(({ other }) => other?.id)).toEqual([
    'old[1].test',
    'old[0].build',
  ]);
});

it.each([
  ['***', '***', true],
  ['***', 'eu', true],
  ['https://a:***@host', 'https://a:***@host', true],
  [undefined, undefined, true],
  ['a long…', 'a long…', true],
  ['a long…', 'another…', undefined],
  ['us', 'eu', undefined],
])('knows whether it can compare %s with %s', (shown, other, isUnknown) => {
  expect(diffValues(new Map([['x', shown]]), new Map([['x', other]]))).toEqual([
    { name: 'x', shown, other, isUnknown },
  ]);
});

it('names each changed input once', () => {
  const { inputs } = compareAttempts([
    attempt('b', [
      aStep('b.read', { objective: 'new', pages: '5' }),
      aStep('b.write', { objective: 'new' }),
      aStep('b.planned'),
    ]),
    attempt('a', [
      aStep('a.read', { objective: 'old', pages: '5' }),
      aStep('a.write', { objective: 'old', style: 'short' }),
      aStep('a.planned', { objective: 'old' }),
    ]),
  ]);
  expect(inputs).toEqual([
    { step: 'read', name: 'objective', shown: 'new', other: 'old' },
    { step: 'write', name: 'style', shown: undefined, other: 'short' },
  ]);
});

it.each([
  [
    'only the shown attempt has it',
    5,
    undefined,
    { kind: 'only', in: 'shown' },
  ],
  ['only the other one has it', undefined, 5, { kind: 'only', in: 'other' }],
  ['it took longer', 9, 5, { kind: 'longer', ms: 4000 }],
  ['it took less time', 5, 9, { kind: 'shorter', ms: 4000 }],
  ['it took the same time', 5, 5, undefined],
])('says that %s', (_, shown, other, difference) => {
  const took = (seconds?: number) =>
    seconds === undefined
      ? undefined
      : {
          startedAt: new Date(0).toISOString(),
          finishedAt: new Date(seconds * 1000).toISOString(),
        };
  expect(compareDurations([took(shown), took(other)])).toEqual(difference);
});

it('does not compare the time of a step that has not ended', () => {
  const startedAt = new Date(0).toISOString();
  const ended = { startedAt, finishedAt: startedAt };
  expect(compareDurations([{ startedAt }, ended])).toBeUndefined();
});

it('names a changed image once, and none for a step that has no pod', () => {
  const withImage = (name: string, image: string): NodeView => ({
    ...aStep(name),
    pod: { name, containers: [{ name: 'main', image }, { name: 'wait' }] },
  });
  const { images } = compareAttempts([
    attempt('new', [
      withImage('new.read', 'etl:2'),
      withImage('new.load', 'etl:2'),
      aStep('new.tell'),
    ]),
    attempt('old', [
      withImage('old.read', 'etl:1'),
      withImage('old.load', 'etl:1'),
      withImage('old.tell', 'mail:1'),
    ]),
  ]);
  expect(images).toEqual([
    { step: 'read', name: 'main', shown: 'etl:2', other: 'etl:1' },
  ]);
});
