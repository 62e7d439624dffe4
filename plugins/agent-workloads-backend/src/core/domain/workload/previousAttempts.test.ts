import { summarizePreviousAttempts } from './previousAttempts';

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
