import {
  problemOf,
  withoutNulls,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { truncate, getErrorMessage } from '../text';
import { isRecord } from '../isRecord';

/** The output artifact with what a step did. */
export const RESULT_ARTIFACT = 'result';

const MAX_MESSAGE_LENGTH = 1024;
const MAX_TITLE_LENGTH = 200;
const MAX_TEXT_LENGTH = 2000;

const urlSchema = z
  .string()
  .max(2048)
  .regex(/^https?:\/\/[^\s/]\S*$/)
  .optional()
  .describe('An http or https link to what the action created.');

/** The result of one action. */
export const resultEntrySchema = z.object({
  id: z
    .string()
    .min(1)
    .max(128)
    .describe('The ID of the action in the proposal.'),
  ok: z
    .boolean()
    .describe('True if the action succeeded, and false if it failed.'),
  recorded: z
    .boolean()
    .optional()
    .describe(
      'True if the step only recorded the action instead of running it, for example in a report or a dry run.',
    ),
  message: z
    .string()
    .max(MAX_MESSAGE_LENGTH)
    .optional()
    .describe(
      'What happened, or why the action failed. A message that is too long is truncated, not refused.',
    ),
  url: urlSchema,
});

/** Leaves out any other link, such as `javascript:`, but keeps what the step did. */
const lenientEntrySchema = resultEntrySchema.extend({
  url: urlSchema.catch(undefined),
});

const notificationSchema = z.strictObject({
  title: z.string().min(1).max(MAX_TITLE_LENGTH),
  text: z.string().max(MAX_TEXT_LENGTH).optional(),
});

/** Reads a notification leniently: long texts are cut, and unknown fields are ignored. */
const lenientNotificationSchema = z.object({
  notification: z.object({
    title: z
      .string()
      .trim()
      .min(1, 'it is empty')
      .transform(title => truncate(title, MAX_TITLE_LENGTH)),
    text: z
      .string()
      .nullish()
      .transform(text => (text ? truncate(text, MAX_TEXT_LENGTH) : undefined)),
  }),
});

/** The content of `out/result.json`. */
export const resultSchema = z.strictObject({
  done: z.array(resultEntrySchema.strict()).max(1000),
  notification: notificationSchema
    .optional()
    .describe(
      'Plain text for the owner of the workload, sent when the run has ended. Only from a step after an approved gate.',
    ),
});

/** What a step has done. `problem` says why the file, or a part of it, is not readable. */
export type ParsedStepResult = z.infer<typeof resultSchema> & {
  problem?: string;
  /** Why `notification` is invalid. It is not a `problem`, because it leaves no doubt about what the step did. */
  notificationProblem?: string;
};

/**
 * Reads the file `out/result.json` of a step. The step has acted already, so one wrong entry must not hide the others.
 * A message that is too long, e.g. a traceback, keeps its end, where the cause is.
 */
export function parseResult(text: string): ParsedStepResult {
  let value: unknown;
  try {
    value = withoutNulls(JSON.parse(text));
  } catch (error) {
    return {
      done: [],
      problem: `it is not valid JSON: ${getErrorMessage(error)}`,
    };
  }
  if (!isRecord(value) || value.notification === undefined)
    return parseResultEntries(value);
  const { notification, ...rest } = value;
  const parsed = lenientNotificationSchema.safeParse({ notification });
  return {
    ...parseResultEntries(rest),
    ...(parsed.success
      ? parsed.data
      : { notificationProblem: problemOf(parsed.error) }),
  };
}

function parseResultEntries(value: unknown): ParsedStepResult {
  const parsed = resultSchema.safeParse(value);
  if (parsed.success) return parsed.data;
  const list = isRecord(value) && Array.isArray(value.done) ? value.done : [];
  const entries = list
    .slice(0, 1000)
    .map(entry => lenientEntrySchema.safeParse(truncateEntryMessage(entry)));
  const allValid =
    entries.length > 0 &&
    entries.length === list.length &&
    entries.every(({ success }) => success);
  return {
    done: entries.flatMap(({ data }) => data ?? []),
    ...(!allValid && { problem: problemOf(parsed.error) }),
  };
}

function truncateEntryMessage(entry: unknown): unknown {
  return isRecord(entry) &&
    typeof entry.message === 'string' &&
    entry.message.length > MAX_MESSAGE_LENGTH
    ? { ...entry, message: `…${entry.message.slice(1 - MAX_MESSAGE_LENGTH)}` }
    : entry;
}

/** The content of a step's `result.json`. */
export interface StepReport {
  nodeId: string;
  step: string;
  result: ParsedStepResult;
  /** Only in the action runner's own report: ids of actions whose outcome is unknown. */
  perhapsDone?: string[];
}
