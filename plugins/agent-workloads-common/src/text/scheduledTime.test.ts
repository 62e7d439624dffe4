import { fillScheduledTime, formatScheduledTime } from './scheduledTime';

// prettier-ignore
it.each([
  ['2027-01-05T23:30:00Z', 'Europe/Berlin', '2027-01-06 00:30 Europe/Berlin', '2027-01-06T00:30:00+01:00'],
  ['2027-07-05T23:30:00Z', 'Europe/Berlin', '2027-07-06 01:30 Europe/Berlin', '2027-07-06T01:30:00+02:00'],
  ['2027-01-06T02:00:00Z', 'America/St_Johns', '2027-01-05 22:30 America/St_Johns', '2027-01-05T22:30:00-03:30'],
  ['2027-01-06T02:00:07Z', 'Europe/London', '2027-01-06 02:00 Europe/London', '2027-01-06T02:00:07Z'],
  ['2027-01-06T02:00:00Z', 'Etc/UTC', '2027-01-06 02:00 UTC', '2027-01-06T02:00:00Z'],
  ['2027-01-06T02:00:00Z', 'Mars/Olympus', '2027-01-06 02:00 UTC', '2027-01-06T02:00:00Z'],
  ['2027-01-06T02:00:00Z', undefined, '2027-01-06 02:00 UTC', '2027-01-06T02:00:00Z'],
])('shows %s in %s', (scheduledTime, timeZone, title, value) => {
  const run = { scheduledTime, timeZone };
  expect(formatScheduledTime(run)).toBe(title);
  expect(fillScheduledTime('in/{{ workflow.scheduledTime }}.csv', run)).toBe(`in/${value}.csv`);
});

it('keeps the expression in a run without a scheduled time', () => {
  const value = '{{workflow.scheduledTime}}';
  expect(formatScheduledTime({})).toBeUndefined();
  expect(fillScheduledTime(value, {})).toBe(value);
});
