import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { BudgetStatus } from './monthlyBudget';

export const BUDGET_USED_UP = 'BudgetUsedUp';

const MAX_RUNNING = 5;

/** The runs of one pipeline. */
export interface BudgetQueue {
  /** The uids of those that the budget holds, oldest first. */
  waiting: string[];
  /** How many may be spending money that isn't counted yet. */
  running: number;
}

export const findHoldMessage = ({ status }: AgentWorkload) =>
  status?.conditions?.find(({ reason }) => reason === BUDGET_USED_UP)?.message;

export function toBudgetQueue(
  workloads: readonly AgentWorkload[],
  pipeline: string,
): BudgetQueue {
  const own = workloads.filter(
    ({ spec }) => spec.orchestration.workflowTemplateRef.name === pipeline,
  );
  const getAge = ({ metadata }: AgentWorkload) =>
    `${metadata.creationTimestamp} ${metadata.name}`;
  return {
    waiting: own
      .filter(findHoldMessage)
      .sort((a, b) => (getAge(a) < getAge(b) ? -1 : 1))
      .map(({ metadata }) => metadata.uid),
    running: own.filter(
      ({ status }) =>
        status?.phase === 'Running' ||
        (status?.phase === 'Pending' && status.argoWorkflow),
    ).length,
  };
}

/**
 * A run's cost is known only afterwards, so as many run at a time as the rest of the budget surely pays for, and at
 * least one. Without `runUsd`, no run of this month has cost more than all of them together.
 */
export function hasTurn(
  uid: string,
  { waiting, running }: BudgetQueue,
  { limitUsd, spent }: BudgetStatus,
  runUsd: number = spent.costUsd,
): boolean {
  const affordable = Math.floor((limitUsd - spent.costUsd) / runUsd);
  const slots = Math.min(MAX_RUNNING, Math.max(1, affordable));
  return running + waiting.indexOf(uid) < slots;
}
