import {
  lastTime,
  listTimes,
  validateCronExpression,
  validateTimeZone,
} from './cron';

const BERLIN = 'Europe/Berlin';

describe('validateCronExpression', () => {
  it.each([
    '0 6 * * 1-5',
    ' 0  6 * * mon ',
    '*/15 * * * *',
    '5/15 * * * *',
    '0 0 29 2 *',
    '0 6 L * *',
    '0 6 * * MON#2',
    '@daily',
    '@Hourly',
  ])('accepts %j', value =>
    expect(validateCronExpression(value)).toBeUndefined(),
  );

  it.each([
    ['', 'The schedule needs five fields'],
    ['0 0 6 * * 1-5', 'The schedule needs five fields'],
    ['2026-01-01T00:00:00', 'The schedule needs five fields'],
    ['0 25 * * *', 'The hour "25" of the schedule is not valid. Use 0 to 23'],
    ['0 6 0 * *', 'The day of the month "0"'],
    ['0 6 * * FUNDAY', 'The day of the week "FUNDAY"'],
    ['0 0 30 2 *', 'The schedule "0 0 30 2 *" matches no day of any year'],
    ['@reboot', 'The schedule does not know "@reboot". Use @hourly'],
    ['@every 5m', 'The schedule does not know "@every 5m"'],
  ])('refuses %j and shows an example', (value, message) => {
    expect(validateCronExpression(value)).toContain(message);
    expect(validateCronExpression(value)).toMatch(/e\.g\. "0 6 /);
  });
});

describe('validateTimeZone', () => {
  it.each([BERLIN, 'Etc/UTC', 'America/Argentina/Buenos_Aires'])(
    'accepts %j',
    value => expect(validateTimeZone(value)).toBeUndefined(),
  );

  it.each(['', 'Mars/Base', '+01:00', 'Local'])('refuses %j', value =>
    expect(validateTimeZone(value)).toMatch(
      /^There is no time zone ".*"\. Use an IANA name, e\.g\. "Europe\/Berlin"/,
    ),
  );
});

describe('listTimes', () => {
  it.each([
    {
      why: 'a daily time follows the clocks when summer begins',
      times: { schedule: '0 6 * * *', timeZone: BERLIN },
      after: '2026-03-28T05:00:00Z',
      want: ['2026-03-29T04:00:00Z', '2026-03-30T04:00:00Z'],
    },
    {
      why: 'a time that the clocks skip is due right after the change',
      times: { schedule: '30 2 * * *', timeZone: BERLIN },
      after: '2026-03-28T12:00:00Z',
      want: ['2026-03-29T01:00:00Z', '2026-03-30T00:30:00Z'],
    },
    {
      why: 'a time that the clocks repeat is due once',
      times: { schedule: '30 2 * * *', timeZone: BERLIN },
      after: '2026-10-24T12:00:00Z',
      want: ['2026-10-25T00:30:00Z', '2026-10-26T01:30:00Z'],
    },
    {
      why: '29 February is due in leap years only',
      times: { schedule: '0 0 29 2 *' },
      after: '2026-01-01T00:00:00Z',
      want: ['2028-02-29T00:00:00Z', '2032-02-29T00:00:00Z'],
    },
    {
      why: 'L is the last day of the month',
      times: { schedule: '0 6 L * *' },
      after: '2026-01-01T00:00:00Z',
      want: ['2026-01-31T06:00:00Z', '2026-02-28T06:00:00Z'],
    },
    {
      why: 'MON#2 is the second Monday of the month',
      times: { schedule: '0 6 * * MON#2' },
      after: '2026-01-01T00:00:00Z',
      want: ['2026-01-12T06:00:00Z', '2026-02-09T06:00:00Z'],
    },
    {
      why: 'the moment itself does not count',
      times: { schedule: '@hourly' },
      after: '2026-01-01T00:00:00Z',
      want: ['2026-01-01T01:00:00Z', '2026-01-01T02:00:00Z'],
    },
  ])('$why', ({ times, after, want }) =>
    expect(listTimes(times, { after: new Date(after), count: 2 })).toEqual(
      want.map(time => new Date(time)),
    ),
  );

  it('refuses an unknown time zone', () =>
    expect(() =>
      listTimes(
        { schedule: '@daily', timeZone: 'Mars/Base' },
        { after: new Date(0), count: 1 },
      ),
    ).toThrow('Mars/Base'));
});

describe('lastTime', () => {
  it.each([
    ['the moment itself', '2026-03-02T06:00:00Z', '2026-03-02T06:00:00Z'],
    [
      'a moment within its second',
      '2026-03-02T06:00:00.5Z',
      '2026-03-02T06:00:00Z',
    ],
    ['just before it', '2026-03-02T05:59:59.999Z', '2026-02-27T06:00:00Z'],
  ])('looks back from %s', (_, until, want) =>
    expect(lastTime({ schedule: '0 6 * * 1-5' }, new Date(until))).toEqual(
      new Date(want),
    ),
  );
});

describe('on a day when clocks change, a daily time is due once', () => {
  const STEP_MS = 10 * 60_000;
  const YORK = 'America/New_York';

  it.each([
    ['skipped', BERLIN, '30 2 * * *', '2026-03-29', '01:00'],
    ['repeated', BERLIN, '30 2 * * *', '2026-10-25', '00:30'],
    ['skipped', YORK, '30 2 * * *', '2026-03-08', '07:00'],
    ['repeated', YORK, '30 1 * * *', '2026-11-01', '05:30'],
  ])(
    'in an hour that is %s in %s, whenever the portal looks',
    (_, timeZone, schedule, day, time) => {
      const start = Date.parse(`${day}T00:00:00Z`);
      const moments = Array.from(
        { length: 12 * 6 },
        (__, i) => new Date(start + i * STEP_MS),
      );
      const want = Date.parse(`${day}T${time}:00Z`);
      const seen = moments.map(now => lastTime({ schedule, timeZone }, now));
      expect(seen.map(at => Number(at) === want)).toEqual(
        moments.map(now => now.getTime() >= want),
      );
    },
  );
});
