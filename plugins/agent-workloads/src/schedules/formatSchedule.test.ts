import type { TimeFormat } from '../shared/format/time';
import type { Text } from '../shared/hooks/useText';
import { formatSchedule } from './formatSchedule';

const inEnglish = (() => 'en') as unknown as Text;
const clock = { clock: (time: string) => time } as TimeFormat;

it.each([
  ['0 0 22-28 * 2', 'between day 22 and 28 of the month, or on Tuesday'],
  ['0 0 1 * 1-5', 'on day 1 of the month, or Monday through Friday'],
  ['0 0 1,15 * *', 'on day 1 and 15 of the month'],
])('says on which days %s runs', (schedule, days) => {
  expect(formatSchedule(inEnglish, clock, schedule)).toBe(`At 00:00, ${days}`);
});
