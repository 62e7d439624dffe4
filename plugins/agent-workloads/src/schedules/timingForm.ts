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
export const startTiming = (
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
export function formOfTiming(timing: ScheduleTiming): TimingForm {
  const { schedule, timeZone = 'Etc/UTC', concurrencyPolicy } = timing;
  const recurrence = parseRecurrence(schedule);
  return {
    ...startTiming({ timeZone }),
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

/** Another recurrence. An own expression starts with that of the last recurrence. */
export function withFrequency(
  form: TimingForm,
  every: TimingForm['every'],
): TimingForm {
  const { schedule } = timingOf(form);
  return { ...form, every, ...(form.time && { cron: schedule }) };
}

/** What the API gets. */
export function timingOf(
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
export function timingProblems(form: TimingForm): Problems {
  if (form.every !== 'cron' && !form.time) return { time: { key: 'required' } };
  const cron = validateCronExpression(timingOf(form).schedule);
  const timeZone = validateTimeZone(form.timeZone);
  return {
    ...(cron && { cron: { key: 'said', text: cron } }),
    ...(timeZone && { timeZone: { key: 'said', text: timeZone } }),
  };
}

/** Problems of a launch that repeats. Its runs get longer names than the schedule. */
export function repeatProblems(
  repeat: TimingForm | undefined,
  name: string,
): Problems {
  if (!repeat) return {};
  const wrong = name && validateScheduleName(name);
  return {
    ...timingProblems(repeat),
    ...(wrong && { name: { key: 'said', text: wrong } }),
  };
}

/** The next times. None while the form has problems. */
export function nextTimes(form: TimingForm, now: number): string[] {
  if (Object.keys(timingProblems(form)).length > 0) return [];
  const options = { after: new Date(now), count: SHOWN };
  return listTimes(timingOf(form), options).map(at => at.toISOString());
}
