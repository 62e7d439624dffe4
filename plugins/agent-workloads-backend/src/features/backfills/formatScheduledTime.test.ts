import { formatScheduledTime } from './formatScheduledTime';

const SUMMER = '2026-07-01T22:30:00Z';

it.each([
  [undefined, 'Europe/Berlin', SUMMER],
  ['2026-12-01T23:30:00Z', 'Europe/Berlin', SUMMER],
  ['2026-12-02T00:30:00+01:00', 'Europe/Berlin', '2026-07-02T00:30:00+02:00'],
  ['2026-12-01T20:00:00-03:30', 'Europe/Berlin', '2026-07-01T19:00:00-03:30'],
  ['2026-12-02T08:30:00+09:00', undefined, '2026-07-02T07:30:00+09:00'],
  ['2026-12-02T08:30:00+09:00', 'Nowhere', '2026-07-02T07:30:00+09:00'],
])('follows the sample %s in %s', (sample, timeZone, text) => {
  expect(formatScheduledTime(Date.parse(SUMMER), { sample, timeZone })).toBe(
    text,
  );
});

it('writes Z where the clocks are back at UTC', () => {
  const london = {
    sample: '2026-07-01T02:00:00+01:00',
    timeZone: 'Europe/London',
  };
  const winter = '2026-01-05T02:00:00Z';
  expect(formatScheduledTime(Date.parse(winter), london)).toBe(winter);
});
