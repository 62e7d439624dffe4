import { toCronExpression, parseRecurrence } from './recurrence';

it.each([
  ['0 6 * * *', { every: 'day', time: '06:00' }],
  ['30 17 * * 1-5', { every: 'weekday', time: '17:30' }],
  ['5 0 * * 1', { every: 'week', weekday: 1, time: '00:05' }],
  ['0 6 31 * *', { every: 'month', day: 31, time: '06:00' }],
])('understands %s', (schedule, recurrence) => {
  expect(parseRecurrence(schedule)).toEqual(recurrence);
});

it.each(['0 6 * * *', '30 17 * * 1-5', '5 0 * * 1', '0 6 31 * *'])(
  'writes %s as it was',
  schedule => {
    const recurrence = parseRecurrence(schedule);
    expect(recurrence && toCronExpression(recurrence)).toBe(schedule);
  },
);

it.each([
  ['@daily', '0 0 * * *'],
  [' 00  06 * * 7 ', '0 6 * * 0'],
])('reads %s like %s', (schedule, same) => {
  expect(parseRecurrence(schedule)).toEqual(parseRecurrence(same));
});

it.each([
  '*/5 * * * *',
  '0 6 1 * 1',
  '0 6 0 * *',
  '0 6 32 * *',
  '60 6 * * *',
  '0 24 * * *',
  '0 6 * 1 *',
  '@hourly',
  '',
])('leaves "%s" as an expression', schedule => {
  expect(parseRecurrence(schedule)).toBeUndefined();
});
