import {
  getListPrice,
  problemOf,
  usageSchema,
  withoutNulls,
  type UsageEntry,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../../domain/isRecord';
import { truncate } from '../../domain/text';
import type { FileReadFailure } from '../../storage/runFiles/readFile';
import { addUp, type StepUsage } from '../../storage/usage/usage';

export const MAX_USAGE_BYTES = 256 * 1024;
const MAX_ENTRIES = 100;
const entrySchema = usageSchema.shape.models.element;

export const withoutAmounts = (problem: string): StepUsage => ({
  ...addUp([]),
  problem,
});

/** Reads and prices a step's `usage.json`. The money is spent, so one wrong entry must not hide the others. */
export function parseUsage(
  file: string | FileReadFailure,
  { step, hasFailed, day }: { step: string; hasFailed: boolean; day: string },
): StepUsage {
  const unreadable = (why: string) =>
    `The usage file of step ${step} can't be read: ${truncate(why, 200)}.`;
  if (typeof file !== 'string')
    return withoutAmounts(unreadable(describeFailure(file)));
  let value: unknown;
  try {
    value = withoutNulls(JSON.parse(file));
  } catch {
    return withoutAmounts(unreadable("it isn't valid JSON"));
  }
  const { error } = usageSchema.safeParse(value);
  const { models, complete, limitReached } = isRecord(value) ? value : {};
  const entries = (Array.isArray(models) ? models : [])
    .slice(0, MAX_ENTRIES)
    .flatMap(entry => entrySchema.safeParse(entry).data ?? [])
    .map(entry => ({ entry, costUsd: getPrice(entry, day) }));
  const problem = [
    error && unreadable(problemOf(error)),
    !(complete ?? !hasFailed) &&
      `Step ${step} may have made more calls than it reported.`,
    entries
      .map(({ entry, costUsd }) => findPriceProblem(entry, costUsd))
      .find(Boolean),
  ]
    .filter(Boolean)
    .join(' ');
  return {
    ...addUp(
      entries.map(({ entry, costUsd = 0 }) => ({
        calls: entry.calls ?? 1,
        inputTokens: entry['gen_ai.usage.input_tokens'] ?? 0,
        outputTokens: entry['gen_ai.usage.output_tokens'] ?? 0,
        costUsd,
      })),
    ),
    ...(Boolean(limitReached) && { limitReached: true }),
    ...(problem && { problem }),
  };
}

function findPriceProblem(
  entry: UsageEntry,
  costUsd: number | undefined,
): string | undefined {
  const model =
    entry['gen_ai.response.model'] ||
    entry['gen_ai.request.model'] ||
    'an unnamed model';
  if (costUsd === undefined)
    return hasTokens(entry)
      ? `There is no list price for ${model}.`
      : `The usage of some calls to ${model} is unknown.`;
  return (
    entry.unpriced &&
    `The cost of calls to ${model} leaves out ${entry.unpriced}.`
  );
}

function hasTokens(entry: UsageEntry): boolean {
  return Boolean(
    entry['gen_ai.usage.input_tokens'] || entry['gen_ai.usage.output_tokens'],
  );
}

function getPrice(entry: UsageEntry, day: string): number | undefined {
  if (entry.costUsd !== undefined) return entry.costUsd;
  if (!hasTokens(entry)) return entry.calls === 0 ? 0 : undefined;
  return getListPrice(entry, { at: new Date(day) })?.usd;
}

function describeFailure(file: FileReadFailure): string {
  if ('problem' in file) return file.problem;
  if ('tooLarge' in file)
    return `it is larger than ${MAX_USAGE_BYTES / 1024} KiB`;
  return 'missing' in file
    ? 'it is missing from the S3 bucket'
    : 'it is packed. Add "archive: { none: {} }" to the output artifact';
}
