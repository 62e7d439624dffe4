import {
  getDuration,
  resolveLocale,
  getTimeLeft,
  createTimeFormat,
} from './time';

const timeFormat = createTimeFormat('en');

const NOW = Date.parse('2026-11-23T12:00:00Z');
const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;

describe('a duration', () => {
  it.each([
    [0, '0 sec', 'nothing yet is zero, not empty'],
    [999, '0 sec', 'less than a second is zero'],
    [12 * SECOND, '12 sec', 'seconds alone'],
    [MINUTE + 4 * SECOND, '1 min 4 sec', 'the two largest units'],
    [2 * HOUR, '2 hr', 'a zero second unit is left out'],
    [26 * HOUR + 61 * SECOND, '1 day 2 hr', 'small units are dropped'],
    [-5 * SECOND, '0 sec', 'a clock that is behind never shows less than zero'],
  ])('says %d ms as %s: %s', (ms, words) => {
    expect(timeFormat.duration(ms)).toBe(words);
  });
});

describe('what is left', () => {
  it.each([
    [12 * MINUTE + 40 * SECOND, '12 minutes'],
    [40 * SECOND, '40 seconds'],
    [HOUR + 59 * MINUTE, '1 hour'],
    [72 * HOUR - SECOND, '3 days'],
    [50 * HOUR, '2 days'],
    [48 * HOUR - SECOND, '47 hours'],
  ])('says %d ms as %s', (ms, words) => {
    expect(timeFormat.left(ms)).toBe(words);
  });
});

describe('getDuration', () => {
  it('is not known before the start', () => {
    expect(getDuration(undefined, undefined, NOW)).toBeUndefined();
  });
  it('runs to now while there is no end', () => {
    const start = new Date(NOW - 5 * SECOND).toISOString();
    expect(getDuration(start, undefined, NOW)).toBe(5 * SECOND);
  });
  it('stands still after the end', () => {
    const start = new Date(NOW - 9 * SECOND).toISOString();
    const end = new Date(NOW - 7 * SECOND).toISOString();
    expect(getDuration(start, end, NOW)).toBe(2 * SECOND);
  });
});

describe('a moment', () => {
  it.each([
    [-3 * MINUTE, '3 minutes ago'],
    [2 * HOUR, 'in 2 hours'],
    [0, 'now'],
  ])('says %d ms from now as %s', (ms, words) => {
    expect(timeFormat.relative(new Date(NOW + ms).toISOString(), NOW)).toBe(
      words,
    );
  });
});

describe('days from now', () => {
  const BERLIN = 'Europe/Berlin';
  const now = Date.parse('2026-12-23T07:47+01:00');
  it.each([
    ['2026-12-24T06:00+01:00', BERLIN, 'in 22 hours'],
    ['2026-12-24T08:00+01:00', BERLIN, 'tomorrow'],
    ['2026-12-25T06:00+01:00', BERLIN, 'in 2 days'],
    ['2026-12-26T06:00+01:00', BERLIN, 'in 3 days'],
    ['2026-12-22T07:00+01:00', BERLIN, 'yesterday'],
    ['2026-12-21T23:00+01:00', BERLIN, '2 days ago'],
    // In Tokyo it is the next day already.
    ['2026-12-21T23:00+01:00', 'Asia/Tokyo', 'yesterday'],
  ])('%s in %s is %s', (at, timeZone, words) => {
    expect(timeFormat.relative(at, now, 'long', timeZone)).toBe(words);
  });
  it('counts hours within the long day when summer time ends', () => {
    const start = Date.parse('2026-10-25T00:10+02:00');
    const end = '2026-10-25T23:30+01:00';
    expect(timeFormat.relative(end, start, 'long', BERLIN)).toBe('in 24 hours');
  });
  it('counts local days if the browser does not know the zone', () => {
    const at = new Date(now + 72 * HOUR).toISOString();
    expect(timeFormat.relative(at, now, 'long', 'Mars/Phobos')).toBe(
      'in 3 days',
    );
  });
});

it('names the day of a moment unless it is today', () => {
  const at = new Date(2026, 11, 22, 14, 2);
  const next = new Date(2026, 11, 23, 0, 1).getTime();
  expect(timeFormat.moment(at.toISOString(), at.getTime())).toMatch(
    /^2:02\sPM$/,
  );
  expect(timeFormat.moment(at.toISOString(), next)).toMatch(
    /^Dec 22, 2026, 2:02/,
  );
});

describe('a time in a time zone', () => {
  const at = '2026-12-21T05:00:00Z';
  it('is the time of its clocks', () => {
    expect(timeFormat.inZone(at, 'Asia/Tokyo')).toMatch(/Mon.*Dec 21.*02:00/);
  });
  it('is the local time if the browser does not know the zone', () => {
    expect(timeFormat.inZone(at, 'Mars/Phobos')).toBe(timeFormat.exact(at));
  });
});

describe('getTimeLeft', () => {
  it('ends at the deadline', () => {
    const deadline = new Date(NOW).toISOString();
    expect(getTimeLeft(deadline, NOW)).toBeUndefined();
    expect(getTimeLeft(deadline, NOW - 1)).toBe(1);
  });
});

describe('times in another language', () => {
  it('come in its words', () => {
    const german = createTimeFormat('de');
    expect(german.duration(64 * SECOND)).toBe('1 Min. 4 Sek.');
    expect(german.relative(new Date(NOW - HOUR).toISOString(), NOW)).toBe(
      'vor 1 Stunde',
    );
  });
});

describe('resolveLocale', () => {
  it.each([
    ['en', ['de-DE', 'en-GB', 'en-US'], 'en-GB', 'as the person writes it'],
    ['en', ['de-DE'], 'en', 'the language of the texts, not the browser’s'],
    ['en', ['en-US@posix'], 'en', 'what Intl refuses is passed over'],
    ['zh-TW', ['zh-CN'], 'zh-TW', 'another script would mix'],
  ])('%s for a browser in %j is %s: %s', (language, browser, locale) => {
    expect(resolveLocale(language, browser)).toBe(locale);
  });
});
