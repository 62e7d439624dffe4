import {
  toTimingForm,
  listNextTimes,
  getRepeatProblems,
  getDefaultTiming,
  toScheduleTiming,
  getTimingProblems,
  withFrequency,
} from './timingForm';

const START = getDefaultTiming({ timeZone: 'Europe/Berlin' });
const NOW = Date.parse('2026-10-23T12:00:00Z');

it('lists times by the clocks of the time zone, also when they change', () => {
  expect(listNextTimes(START, NOW)).toEqual([
    '2026-10-24T04:00:00.000Z',
    '2026-10-25T05:00:00.000Z',
    '2026-10-26T05:00:00.000Z',
    '2026-10-27T05:00:00.000Z',
    '2026-10-28T05:00:00.000Z',
  ]);
});

it.each(['30 17 * * 1-5', '0 6 * * 3', '0 6 15 * *', '*/5 * * * *'])(
  'keeps %s if nobody changes it',
  schedule => {
    const timing = {
      schedule,
      timeZone: 'Asia/Tokyo',
      concurrencyPolicy: 'Replace',
    } as const;
    expect(toScheduleTiming(toTimingForm(timing))).toEqual(timing);
  },
);

it('starts an own expression with the last recurrence', () => {
  const weekly = { ...START, every: 'week', weekday: '3' } as const;
  expect(withFrequency(weekly, 'cron').cron).toBe('0 6 * * 3');
});

it.each([
  ['an empty time', { time: '' }, 'time'],
  ['a wrong expression', { every: 'cron', cron: '0 25 * * *' }, 'cron'],
  ['a wrong value in the browser’s storage', { time: 'noon' }, 'cron'],
  ['an unknown time zone', { timeZone: 'Mars/Phobos' }, 'timeZone'],
] as const)('refuses %s', (_, change, field) => {
  const form = { ...START, ...change };
  expect(Object.keys(getTimingProblems(form))).toEqual([field]);
  expect(listNextTimes(form, NOW)).toEqual([]);
});

it('allows shorter names for schedules than for workloads', () => {
  const name = 'a'.repeat(44);
  expect(getRepeatProblems(START, name)).toHaveProperty('name');
  expect(getRepeatProblems(START, name.slice(1))).toEqual({});
  expect(getRepeatProblems(undefined, name)).toEqual({});
});
