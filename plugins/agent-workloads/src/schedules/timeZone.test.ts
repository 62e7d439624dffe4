import { parseTimeZone } from './timeZone';

it.each([
  ['Europe/Berlin', 'Europe/Berlin'],
  ['europe/berlin', 'Europe/Berlin'],
  [' Europe/Berlin ', 'Europe/Berlin'],
  ['America/New York', 'America/New_York'],
  ['New York', 'America/New_York'],
  ['berlin', 'Europe/Berlin'],
  ['São Paulo', 'America/Sao_Paulo'],
  ['St. John’s', 'America/St_Johns'],
  ['buenos aires', 'America/Buenos_Aires'],
  ['Kyiv', 'Europe/Kyiv'],
  ['europe/kyiv', 'Europe/Kyiv'],
  ['Europe/Kiev', 'Europe/Kiev'],
  ['kolkata', 'Asia/Kolkata'],
  ['utc', 'UTC'],
  ['CET', 'CET'],
  ['cet', 'CET'],
])('reads %s as %s', (typed, zone) => {
  expect(parseTimeZone(typed)).toBe(zone);
});

it.each(['', 'UTC+1', '+01:00', 'GMT-5', 'Atlantis', 'Europe'])(
  'does not guess what %j means',
  typed => expect(parseTimeZone(typed)).toBeUndefined(),
);
