import {
  getListPrice,
  type UsageEntry,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';

/** `budget` of request.json. */
export const budgetSchema = z
  .object({ usd: z.number().min(0), tokens: z.number().min(0) })
  .partial()
  .default({});
export type Budget = z.infer<typeof budgetSchema>;

/** Why the model may not be called again. */
export const limitSchema = z.enum(['usd', 'tokens', 'no-price', 'no-usage']);
export type Limit = z.infer<typeof limitSchema>;

/** One aborted stream must not end a run, but a gateway that never reports usage must. */
const MAX_BLIND_CALLS = 3;

export const hasLimit = ({ usd, tokens }: Budget): boolean =>
  usd !== undefined || tokens !== undefined;

export const isMeasured = (entry: UsageEntry): boolean =>
  entry['gen_ai.usage.input_tokens'] !== undefined;

export function findLimit(
  budget: Budget,
  entries: UsageEntry[],
): Limit | undefined {
  if (!hasLimit(budget)) return undefined;
  if (lacksPrice(budget, entries)) return 'no-price';
  const measured = entries.filter(isMeasured);
  const calls = sum(entries.map(entry => entry.calls ?? 1));
  const measuredCalls = sum(measured.map(entry => entry.calls ?? 1));
  if (measuredCalls === 0 && calls >= MAX_BLIND_CALLS) return 'no-usage';
  // A call without usage counts as an average one.
  const factor = measuredCalls ? calls / measuredCalls : 1;
  const tokens = measured.flatMap(entry => [
    entry['gen_ai.usage.input_tokens'],
    entry['gen_ai.usage.output_tokens'],
  ]);
  if (sum(tokens) * factor >= (budget.tokens ?? Infinity)) return 'tokens';
  const usd = sum(measured.map(getCost)) * factor;
  return usd >= (budget.usd ?? Infinity) ? 'usd' : undefined;
}

/** True if a budget in dollars can't count a call. */
export function lacksPrice(budget: Budget, entries: UsageEntry[]): boolean {
  // A gateway names the price at the end of a stream, so the tokens of an aborted one have none.
  const isAborted = (entry: UsageEntry) =>
    entry.calls === 0 &&
    entries.some(
      other =>
        !isMeasured(other) &&
        other['gen_ai.request.model'] === entry['gen_ai.request.model'],
    );
  return (
    budget.usd !== undefined &&
    entries.some(
      entry =>
        isMeasured(entry) && getCost(entry) === undefined && !isAborted(entry),
    )
  );
}

function getCost(entry: UsageEntry): number | undefined {
  return entry.costUsd ?? getListPrice(entry)?.usd;
}

export function describeLimit(limit: Limit, budget: Budget): string {
  const tokens = budget.tokens?.toLocaleString('en-US');
  return {
    usd: `The run reached its budget of $${budget.usd}.`,
    tokens: `The run reached its budget of ${tokens} tokens.`,
    'no-price': `The model's price is unknown, so the budget of $${budget.usd} can't be enforced. Set a price in the gateway, or replace runUsd and monthUsd with runTokens in the pipeline's budget.`,
    'no-usage':
      "The model reports no usage, so the budget can't be enforced. Use a gateway that reports it.",
  }[limit];
}

function sum(values: (number | undefined)[]): number {
  return values.reduce<number>((total, value) => total + (value ?? 0), 0);
}
