import type { ModelUsage } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export interface PipelineScope {
  cluster: string;
  namespace: string;
  pipeline: string;
}

export interface Amounts {
  calls: number;
  inputTokens: number;
  outputTokens: number;
  /** Of the calls that have a price. */
  costUsd: number;
}

export interface UsageSum extends Amounts {
  isLowerBound: boolean;
}

/** What one pod reported. */
export interface StepUsage extends Amounts {
  limitReached?: boolean;
  /** Why the amounts are a lower bound. */
  problem?: string;
}

export function addUp(items: readonly Amounts[]): Amounts {
  const sum = (name: keyof Amounts) =>
    items.reduce((total, item) => total + item[name], 0);
  return {
    calls: sum('calls'),
    inputTokens: sum('inputTokens'),
    outputTokens: sum('outputTokens'),
    // Without rounding, 0.1 + 0.2 would exceed a limit of 0.3.
    costUsd: Number(sum('costUsd').toFixed(9)),
  };
}

export function toModelUsage(steps: readonly StepUsage[]): ModelUsage {
  const { costUsd, ...counts } = addUp(steps);
  const problems = [...new Set(steps.flatMap(step => step.problem ?? []))];
  const isLowerBound = problems.length > 0;
  const more = problems.length > 3 ? [`And ${problems.length - 3} more.`] : [];
  return {
    ...counts,
    ...((costUsd > 0 || !isLowerBound) && { costUsd }),
    isLowerBound,
    ...(steps.some(step => step.limitReached) && { limitReached: true }),
    ...(isLowerBound && {
      problem: [...problems.slice(0, 3), ...more].join(' '),
    }),
  };
}
