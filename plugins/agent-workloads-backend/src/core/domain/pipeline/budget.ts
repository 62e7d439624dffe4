import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { z } from 'zod';
import { parseJson } from '../parseJson';

const USD = 'must be a number of US dollars above 0';
const TOKENS = 'must be an integer above 0';
const usd = z.number(USD).positive(USD).optional();
/** Strict, because a misspelt key would set no limit. */
const budgetSchema = z.strictObject(
  {
    runUsd: usd,
    runTokens: z.int(TOKENS).positive(TOKENS).optional(),
    monthUsd: usd,
  },
  'must be a JSON object with only the keys runUsd, runTokens and monthUsd',
);

export type Budget = z.infer<typeof budgetSchema>;
type Annotated = { metadata: { annotations?: Record<string, string> } };

/** Reads a pipeline's limits. A `problem` blocks every launch. */
export function readBudget(pipeline?: Annotated): {
  budget: Budget;
  problem?: string;
} {
  const value = parseJson(
    pipeline?.metadata.annotations?.[ANNOTATIONS.budget] ?? '{}',
  );
  if (value === undefined) return { budget: {}, problem: 'it is not JSON' };
  const { data = {}, error } = budgetSchema.safeParse(value);
  const problem = error?.issues
    .map(({ path, message }) => `${path.join('.') || 'it'} ${message}`)
    .join('; ');
  return { budget: data, problem };
}

/** True if a limit rises or goes, or if a monthly budget gets another owner, who could approve more. */
export function loosensBudget(before: Annotated, after?: Annotated): boolean {
  const [old, next] = [readBudget(before), readBudget(after)];
  const changes = (name: string) =>
    before.metadata.annotations?.[name] !== after?.metadata.annotations?.[name];
  // An unreadable budget allows no run at all.
  if (old.problem) return changes(ANNOTATIONS.budget);
  return (
    (changes(ANNOTATIONS.owner) && old.budget.monthUsd !== undefined) ||
    budgetSchema
      .keyof()
      .options.some(
        key => (next.budget[key] ?? Infinity) > (old.budget[key] ?? Infinity),
      )
  );
}

/** The lower of each limit. */
export function combineBudgets(first: Budget, second: Budget): Budget {
  return Object.fromEntries(
    budgetSchema.keyof().options.flatMap(key => {
      const limit = Math.min(first[key] ?? Infinity, second[key] ?? Infinity);
      return limit === Infinity ? [] : [[key, limit]];
    }),
  );
}
