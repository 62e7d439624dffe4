import {
  problemOf,
  withoutNulls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { fit, messageOf } from '../text';
import { isRecord } from '../run/nodeShape';

/** The output artifact with what a step did. */
export const RESULT = 'result';

const MAX_MESSAGE = 1024;
const MAX_TITLE = 200;
const MAX_TEXT = 2000;

/** What became of one action. */
export const doneSchema = z.object({
  id: z.string().min(1).max(128),
  ok: z.boolean(),
  recorded: z
    .boolean()
    .optional()
    .describe(
      'The step has only written the action down, e.g. in a report or a dry run.',
    ),
  message: z.string().max(MAX_MESSAGE).optional(),
});

const notificationSchema = z.strictObject({
  title: z.string().min(1).max(MAX_TITLE),
  text: z.string().max(MAX_TEXT).optional(),
});

/** Reads a notification leniently: long texts are cut, and unknown fields are ignored. */
const lenientNotificationSchema = z.object({
  notification: z.object({
    title: z
      .string()
      .trim()
      .min(1, 'it is empty')
      .transform(title => fit(title, MAX_TITLE)),
    text: z
      .string()
      .nullish()
      .transform(text => (text ? fit(text, MAX_TEXT) : undefined)),
  }),
});

/** The content of `out/result.json`. */
export const resultSchema = z.strictObject({
  done: z.array(doneSchema.strict()).max(1000),
  notification: notificationSchema
    .optional()
    .describe(
      'Plain text for the owner of the workload, sent when the run has ended. Only from a step after an approved gate.',
    ),
});

/** What a step has done. `problem` says why the file, or a part of it, is not readable. */
export type ResultReading = z.infer<typeof resultSchema> & {
  problem?: string;
  /** Why `notification` is invalid. It is no `problem`, because it leaves no doubt about what the step did. */
  notificationProblem?: string;
};

/**
 * Reads the file `out/result.json` of a step. The step has acted already, so one wrong entry must not hide the others. A
 * message that is too long, e.g. a traceback, keeps its end, because the cause stands there.
 */
export function parseResult(text: string): ResultReading {
  let value: unknown;
  try {
    value = withoutNulls(JSON.parse(text));
  } catch (error) {
    return {
      done: [],
      problem: `it is not valid JSON: ${messageOf(error)}`,
    };
  }
  if (!isRecord(value) || value.notification === undefined)
    return readDone(value);
  const { notification, ...rest } = value;
  const parsed = lenientNotificationSchema.safeParse({ notification });
  return {
    ...readDone(rest),
    ...(parsed.success
      ? parsed.data
      : { notificationProblem: problemOf(parsed.error) }),
  };
}

function readDone(value: unknown): ResultReading {
  const whole = resultSchema.safeParse(value);
  if (whole.success) return whole.data;
  const list = isRecord(value) && Array.isArray(value.done) ? value.done : [];
  const read = list
    .slice(0, 1000)
    .map(entry => doneSchema.safeParse(withShortMessage(entry)));
  const isWhole =
    read.length > 0 &&
    read.length === list.length &&
    read.every(({ success }) => success);
  return {
    done: read.flatMap(({ data }) => data ?? []),
    ...(!isWhole && { problem: problemOf(whole.error) }),
  };
}

function withShortMessage(entry: unknown): unknown {
  return isRecord(entry) &&
    typeof entry.message === 'string' &&
    entry.message.length > MAX_MESSAGE
    ? { ...entry, message: `…${entry.message.slice(1 - MAX_MESSAGE)}` }
    : entry;
}
