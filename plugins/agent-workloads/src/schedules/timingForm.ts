import {
  listTimes,
  type ScheduleTiming,
  validateCronExpression,
  validateScheduleName,
  validateTimeZone,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { FieldProblem } from '../form/fieldProblem';
import { toCronExpression, parseRecurrence } from './recurrence';

export const FREQUENCIES = ['day', 'weekday', 'week', 'month', 'cron'] as const;
export const WHEN_RUNNING = ['Forbid', 'Allow', 'Replace'] as const;

/** Input about the times of a schedule. All values are strings until the form is sent. */
export type TimingForm = {
  every: (typeof FREQUENCIES)[number];
  /** HH:MM. Empty while the user types. */
  time: string;
  /** Sunday is 0. */
  weekday: string;
  dayOfMonth: string;
  /** The user's own expression. */
  cron: string;
  timeZone: string;
  whenRunning: (typeof WHEN_RUNNING)[number];
};

const SHOWN = 5;

/** Every morning, by default in the browser's time zone. */
export const getDefaultTiming = (
  {
    timeZone,
  }: { timeZone: string } = new Intl.DateTimeFormat().resolvedOptions(),
): TimingForm => ({
  every: 'day',
  time: '06:00',
  weekday: '1',
  dayOfMonth: '1',
  cron: '0 6 * * *',
  timeZone,
  whenRunning: 'Forbid',
});

/** The form of an existing schedule. */
export function toTimingForm(timing: ScheduleTiming): TimingForm {
  const { schedule, timeZone = 'Etc/UTC', concurrencyPolicy } = timing;
  const recurrence = parseRecurrence(schedule);
  return {
    ...getDefaultTiming({ timeZone }),
    every: recurrence?.every ?? 'cron',
    ...(recurrence && { time: recurrence.time }),
    ...(recurrence?.every === 'week' && {
      weekday: String(recurrence.weekday),
    }),
    ...(recurrence?.every === 'month' && {
      dayOfMonth: String(recurrence.day),
    }),
    cron: schedule,
    whenRunning: concurrencyPolicy ?? 'Allow',
  };
}

/** Changes the frequency, and prefills the cron field from the previous setting. */
export function withFrequency(
  form: TimingForm,
  every: TimingForm['every'],
): TimingForm {
  const { schedule } = toScheduleTiming(form);
  return { ...form, every, ...(form.time && { cron: schedule }) };
}

/** Converts the form to the API's format. */
export function toScheduleTiming(
  form: TimingForm,
): Pick<ScheduleTiming, 'schedule' | 'timeZone' | 'concurrencyPolicy'> {
  const { every, time } = form;
  const recurrence = {
    time,
    weekday: Number(form.weekday),
    day: Number(form.dayOfMonth),
  };
  return {
    schedule:
      every === 'cron'
        ? form.cron.trim()
        : toCronExpression({ every, ...recurrence }),
    timeZone: form.timeZone,
    concurrencyPolicy: form.whenRunning,
  };
}

type Problems = Partial<
  Record<'time' | 'cron' | 'timeZone' | 'name', FieldProblem>
>;

/** Problems by field. */
export function getTimingProblems(form: TimingForm): Problems {
  if (form.every !== 'cron' && !form.time) return { time: { key: 'required' } };
  const cron = validateCronExpression(toScheduleTiming(form).schedule);
  const timeZone = validateTimeZone(form.timeZone);
  return {
    ...(cron && { cron: { key: 'said', text: cron } }),
    ...(timeZone && { timeZone: { key: 'said', text: timeZone } }),
  };
}

/** Problems of a launch that repeats. Its runs get longer names than the schedule. */
export function getRepeatProblems(
  repeat: TimingForm | undefined,
  name: string,
): Problems {
  if (!repeat) return {};
  const nameProblem = name && validateScheduleName(name);
  return {
    ...getTimingProblems(repeat),
    ...(nameProblem && { name: { key: 'said', text: nameProblem } }),
  };
}

/** The next times. None while the form has problems. */
export function listNextTimes(form: TimingForm, now: number): string[] {
  if (Object.keys(getTimingProblems(form)).length > 0) return [];
  const options = { after: new Date(now), count: SHOWN };
  return listTimes(toScheduleTiming(form), options).map(at => at.toISOString());
}
