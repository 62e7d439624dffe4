import { aWorkload } from '../../../testUtils';
import {
  listRepeatedAttempts,
  summarizePreviousAttempts,
} from './previousAttempts';

const REASONS = { Rejected: 'GateRejected', Stopped: 'Stopped' };

it.each([
  ['Failed Failed', '2 Failed'],
  ['Rejected Rejected', '2 Rejected, 1 Rejected'],
  ['Rejected Completed', '2 Completed'],
  ['Completed Rejected Stopped Stopped', '4 Stopped, 2 Rejected, 1 Completed'],
  ['Completed Running', '2 undefined, 1 Completed'],
])('summarizes the attempts %s', (results, expected) => {
  const archived = results.split(' ').map((result, index) => ({
    attempt: index + 1,
    ended: result !== 'Running',
    phase: result === 'Completed' ? 'Completed' : 'Failed',
    status: { conditions: [{ reason: Object(REASONS)[result] }] },
  }));
  const summaries = summarizePreviousAttempts(
    archived.length + 1,
    archived as unknown as Parameters<typeof summarizePreviousAttempts>[1],
    { getTrustedGate: gate => gate },
  );
  expect(
    summaries.map(each => `${each.attempt} ${each.state}`).join(', '),
  ).toBe(expected);
});

it.each([
  ['a:Failed a:Failed', [2, 1]],
  ['a:Failed b:Failed a:Failed', [3]],
  ['a:Failed a:Completed a:Failed', [3, 2]],
])('finds the attempts with the values a in %s', (attempts, expected) => {
  const specOf = (objective: string) => aWorkload({ spec: { objective } }).spec;
  const archived = attempts.split(' ').map((text, index) => ({
    attempt: index + 1,
    ended: true,
    phase: text.endsWith('Failed')
      ? ('Failed' as const)
      : ('Completed' as const),
    spec: specOf(text.charAt(0)),
    status: {},
  }));
  const current = { attempt: archived.length + 1, spec: specOf('a') };
  expect(
    listRepeatedAttempts(current, archived).map(({ attempt }) => attempt),
  ).toEqual(expected);
});
