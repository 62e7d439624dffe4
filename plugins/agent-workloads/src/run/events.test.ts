import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { splitEvents } from './events';

const anEvent = (
  message: string,
  change: Partial<RunEvent> = {},
): RunEvent => ({
  at: '2026-01-01T08:00:00Z',
  count: 1,
  severity: 'Normal',
  about: { kind: 'Pod', name: 'run-1' },
  message,
  ...change,
});

it('separates the warnings, and keeps the newest first', () => {
  const { warnings, others } = splitEvents([
    anEvent('new'),
    anEvent('bad', { severity: 'Warning' }),
    anEvent('old'),
  ]);
  expect(warnings.map(({ message }) => message)).toEqual(['bad']);
  expect(others.map(({ message }) => message)).toEqual(['new', 'old']);
});

it('gives equal events their own keys, which a newer one does not change', () => {
  const same = anEvent('Started');
  const getKeys = (events: RunEvent[]) =>
    splitEvents(events).others.map(({ key }) => key);
  const before = getKeys([same, same]);
  expect(new Set(before).size).toBe(2);
  expect(getKeys([same, same, same]).slice(1)).toEqual(before);
});
