import {
  type Approval,
  type ApprovalRequest,
  PHRASES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { addDays } from '../../core/domain/rules/days';
import type { PipelineScope, UsageSum } from '../../core/storage/usage/usage';

export type BudgetKey = PipelineScope & { month: string };

export interface BudgetRecord {
  version: number;
  /** What people have added for this month. */
  approvedUsd: number;
  isWarned?: boolean;
  /** The last restore after which the spending was counted again, and the owner was told. */
  restoredAt?: string;
  /** Stored before it is sent, so that a retry sends the same one. It has no `id` until then. */
  request?: { key: string; body: ApprovalRequest; id?: string; url?: string };
  /** Why the request couldn't be sent. */
  problem?: string;
  /** The first day for another request, if the last one wasn't approved. */
  askAgainOn?: string;
}

export interface BudgetStatus {
  limitUsd: number;
  spent: UsageSum;
}

const formatUsd = new Intl.NumberFormat('en-US', {
  style: 'currency',
  currency: 'USD',
  maximumFractionDigits: 4,
}).format;

/** Allows for the rounding errors of a sum of floats. */
export function hasUsed({ spent, limitUsd }: BudgetStatus, share = 1): boolean {
  return spent.costUsd + 1e-9 >= limitUsd * share;
}

export function formatSpending({ spent, limitUsd }: BudgetStatus): string {
  const used = `${formatUsd(spent.costUsd)} of ${formatUsd(limitUsd)}`;
  return spent.isLowerBound
    ? `at least ${used} this month (some costs are unknown)`
    : `${used} this month`;
}

export function formatHold(status: BudgetStatus, record: BudgetRecord): string {
  const { request, problem, askAgainOn } = record;
  const why = `Waiting for budget: the pipeline has used ${formatSpending(
    status,
  )}. The run starts when the budget is raised or the month ends`;
  if (request?.url)
    return `${why}. Its owner was ${PHRASES.budgetRequested}: ${request.url}`;
  if (problem) return `${why}. Its owner can't be asked for more: ${problem}`;
  return askAgainOn
    ? `${why}. The last request for more wasn't approved. The next one goes out on ${askAgainOn}`
    : why;
}

/** Proposes a quarter of the budget, on top of what was overspent. */
export function buildRequest(
  { namespace, pipeline, month }: BudgetKey,
  status: BudgetStatus & { waiting: number },
  approvers: string[],
): ApprovalRequest {
  const { spent, limitUsd, waiting } = status;
  const runs = waiting === 1 ? '1 run is' : `${waiting || 'no'} runs are`;
  const amount = Math.max(1, Math.ceil(spent.costUsd - limitUsd * 0.75));
  const field = { title: 'Amount to add', type: 'number', minimum: 0.01 };
  return {
    title: `Raise the budget of ${pipeline} for ${month}`,
    description: `The pipeline ${pipeline} in ${namespace} has used ${formatSpending(
      status,
    )}. New runs wait until the budget is raised or the month ends. At the time of this request, ${runs} waiting. After a raise, waiting runs start a few at a time until it is used up.`,
    mode: 'Manual',
    approvers,
    actions: [
      {
        id: 'raise',
        title: "Add to this month's budget",
        destructive: true,
        parameters: { amount, currency: 'USD' },
        schema: {
          type: 'object',
          properties: { amount: field },
          required: ['amount'],
        },
      },
    ],
  };
}

/** Closes the request. `answer` is undefined if its workload is gone. */
export function applyAnswer(
  { request: _, askAgainOn: __, ...record }: BudgetRecord,
  answer: Approval | undefined,
  today: string,
): BudgetRecord {
  const { state, by = [], actions = [] } = answer ?? {};
  const amount = Number(actions[0]?.parameters?.amount);
  const isByPerson = by.some(ref => ref.startsWith('user:'));
  if (state === 'Approved' && isByPerson && amount > 0)
    return { ...record, approvedUsd: record.approvedUsd + amount };
  return {
    ...record,
    askAgainOn: addDays(today, state === 'Rejected' ? 7 : 1),
  };
}
