import {
  groupGateStatistics,
  computeGateStatistics,
  type EndedGate,
} from './statistics';

const ended = (
  minutes: number,
  outcome: EndedGate['outcome'] = 'Approved',
  byPolicy = false,
): EndedGate => ({
  openedAt: '2026-12-01T12:00:00Z',
  at: new Date(
    Date.parse('2026-12-01T12:00:00Z') + minutes * 60_000,
  ).toISOString(),
  outcome,
  byPolicy,
});

it('counts how gates ended, and measures only decisions of people', () => {
  const gates = [
    ended(0, 'Approved', true),
    ended(2),
    ended(4),
    ended(60, 'Rejected'),
    ended(600, 'TimedOut'),
  ];
  expect(computeGateStatistics('all', gates)).toEqual({
    name: 'all',
    gates: 5,
    byPolicy: 1,
    approved: 2,
    rejected: 1,
    expired: 1,
    medianSeconds: 240,
    p95Seconds: 3600,
  });
});

it('has no times if nobody decided', () => {
  expect(computeGateStatistics('none', [ended(600, 'TimedOut')])).toEqual(
    expect.not.objectContaining({ medianSeconds: expect.anything() }),
  );
});

it('compares groups, the largest first', () => {
  const gates = [ended(1), ended(2, 'Rejected'), ended(3, 'Rejected')];
  const names = groupGateStatistics(gates, ({ outcome }) => outcome).map(
    ({ name, gates: count }) => [name, count],
  );
  expect(names).toEqual([
    ['Rejected', 2],
    ['Approved', 1],
  ]);
});
