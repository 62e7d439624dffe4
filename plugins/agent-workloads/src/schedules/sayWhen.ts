import cronstrue from 'cronstrue';
import { rhythmOf } from './rhythm';
import type { TimeWords } from '../shared/format/time';
import type { Text } from '../shared/hooks/useText';

/** When a schedule launches, in words. */
export function sayWhen(t: Text, say: TimeWords, schedule: string): string {
  const rhythm = rhythmOf(schedule);
  if (!rhythm) return sayExpression(t, say, schedule);
  const time = say.clock(rhythm.time);
  switch (rhythm.every) {
    case 'week':
      return t('schedule.when.week', {
        weekday: say.weekday(rhythm.weekday),
        time,
      });
    case 'month':
      return t('schedule.when.month', { day: String(rhythm.day), time });
    default:
      return t(`schedule.when.${rhythm.every}`, { time });
  }
}

/** The library speaks English. In other languages, and for what it can't read, the expression stays. */
function sayExpression(t: Text, say: TimeWords, schedule: string): string {
  if (!t('common.locale').startsWith('en')) return schedule;
  try {
    return cronstrue.toString(schedule, {
      use24HourTimeFormat: say.clock('23:00').includes('23'),
    });
  } catch {
    return schedule;
  }
}
