import {
  problemOf,
  usageSchema,
  withoutNulls,
  type UsageEntry,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { calcPrice } from '@pydantic/genai-prices';
import { isRecord } from '../../domain/run/nodeShape';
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
  const unpriced = entries.find(({ costUsd }) => costUsd === undefined);
  const problem = [
    error && unreadable(problemOf(error)),
    !(complete ?? !hasFailed) &&
      `Step ${step} may have made more calls than it reported.`,
    unpriced &&
      `No price is known for calls to ${
        getModel(unpriced.entry) ?? 'an unnamed model'
      }.`,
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

function getModel(entry: UsageEntry): string | undefined {
  return entry['gen_ai.response.model'] || entry['gen_ai.request.model'];
}

function getPrice(entry: UsageEntry, day: string): number | undefined {
  const input = entry['gen_ai.usage.input_tokens'] ?? 0;
  const output = entry['gen_ai.usage.output_tokens'] ?? 0;
  if (entry.costUsd !== undefined) return entry.costUsd;
  if (input + output === 0) return entry.calls === 0 ? 0 : undefined;
  // Long prompts cost more per token, so price the average call, not the sum.
  const calls = entry.calls || 1;
  const average = {
    input_tokens: input / calls,
    output_tokens: output / calls,
    cache_read_tokens:
      (entry['gen_ai.usage.cache_read.input_tokens'] ?? 0) / calls,
    cache_write_tokens:
      (entry['gen_ai.usage.cache_creation.input_tokens'] ?? 0) / calls,
  };
  // Clients say "openai" for every compatible gateway. With "litellm", the model's name selects the provider.
  const provider = entry['gen_ai.provider.name'] || 'openai';
  try {
    const price = calcPrice(average, getModel(entry) ?? '', {
      providerId: provider === 'openai' ? 'litellm' : provider,
      timestamp: new Date(day),
    })?.total_price;
    // The data has models without prices, for which the library returns 0.
    return price ? price * calls : undefined;
  } catch {
    // The counts contradict each other, e.g. more cached tokens than input tokens.
    return undefined;
  }
}

function describeFailure(file: FileReadFailure): string {
  if ('problem' in file) return file.problem;
  if ('tooLarge' in file)
    return `it is larger than ${MAX_USAGE_BYTES / 1024} KiB`;
  return 'missing' in file
    ? 'it is missing from the S3 bucket'
    : 'it is packed. Add "archive: { none: {} }" to the output artifact';
}
